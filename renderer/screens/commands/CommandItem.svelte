<!-- A command in a menu. Without `notes`, it applies to the edited note. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { HTMLButtonAttributes } from 'svelte/elements';
  import type { AppCommandId } from '../../../src/api/shell/app-commands.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import { command, isOn } from './commands.ts';

  interface Props extends HTMLButtonAttributes {
    id: AppCommandId;
    notes?: readonly string[];
    /** Freezes a toggle while the menu is open, so that a colleague's change cannot invert its meaning. */
    isHeld?: boolean;
  }
  let { id, notes, isHeld = false, children, ...attributes }: Props = $props();
  const app = useApp();
  const isOnNow = $derived(isOn(app, id, notes));
  const isShownOn = $derived(isHeld ? untrack(() => isOnNow) : isOnNow);
  const { icon, label, shortcut, run } = $derived(command(app, id, { notes, isShownOn }));
  const isForEdited = $derived(notes?.every((note) => note === app.panes.edited?.note) ?? true);
</script>

<button type="button" role="menuitem" onclick={run} {...attributes}>
  <Icon name={icon} />{label}{#if shortcut !== null && isForEdited}<kbd>{shortcut}</kbd>{/if}{@render children?.()}
</button>
