<!-- An icon button for a command. Its tooltip shows the name and shortcut. -->
<script lang="ts">
  import type { HTMLButtonAttributes } from 'svelte/elements';
  import type { AppCommandId } from '../../../src/api/shell/app-commands.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import { command } from './commands.ts';

  let { id, ...attributes }: { id: AppCommandId } & HTMLButtonAttributes = $props();
  const app = useApp();
  const { icon, label, shortcut, run } = $derived(command(app, id));
</script>

<button
  type="button"
  class="button quiet square"
  aria-label={label}
  title={shortcut === null ? label : `${label} (${shortcut})`}
  onclick={run}
  {...attributes}
>
  <Icon name={icon} />
</button>
