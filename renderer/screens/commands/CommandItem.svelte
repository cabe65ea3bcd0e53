<!-- A command in a menu. Without `notes`, it applies to the edited note. -->
<script lang="ts">
  import type { HTMLButtonAttributes } from 'svelte/elements';
  import type { AppCommandId } from '../../../src/api/shell/app-commands.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import { command } from './commands.ts';

  let { id, notes, children, ...attributes }: { id: AppCommandId; notes?: readonly string[] } & HTMLButtonAttributes =
    $props();
  const app = useApp();
  const { icon, label, shortcut, run } = $derived(command(app, id, notes));
  const isForEdited = $derived(notes?.every((note) => note === app.edited?.note) ?? true);
</script>

<button type="button" role="menuitem" onclick={run} {...attributes}
  ><Icon name={icon} />{label}{#if shortcut !== null && isForEdited}<kbd>{shortcut}</kbd
    >{/if}{@render children?.()}</button
>
