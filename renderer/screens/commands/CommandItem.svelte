<!-- A command in a menu. Without `note`, it applies to the edited note. -->
<script lang="ts">
  import type { HTMLButtonAttributes } from 'svelte/elements';
  import type { AppCommandId } from '../../../src/api/shell/app-commands.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import { command } from './commands.ts';

  let { id, note, children, ...attributes }: { id: AppCommandId; note?: string } & HTMLButtonAttributes = $props();
  const app = useApp();
  const { icon, label, shortcut, run } = $derived(command(app, id, note));
</script>

<button type="button" role="menuitem" onclick={run} {...attributes}
  ><Icon name={icon} />{label}{#if shortcut !== null && (note ?? app.edited?.note) === app.edited?.note}<kbd
      >{shortcut}</kbd
    >{/if}{@render children?.()}</button
>
