<!-- A context menu. It closes when an item is chosen, on Escape, and when it loses focus. -->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { menuItems, moveInMenu } from './menu-keys.ts';
  import { placePopup } from './place-popup.ts';

  interface Props {
    label: string;
    /** In window coordinates. */
    x: number;
    y: number;
    onclose: () => void;
    /** Buttons with `role="menuitem"`. */
    children: Snippet;
  }
  let { label, x, y, onclose, children }: Props = $props();
  let menu: HTMLDivElement;

  onMount(() => {
    menu.showPopover();
    placePopup(menu, x, y);
    menuItems(menu)[0]?.focus();
  });

  function keydown(event: KeyboardEvent): void {
    if (event.key !== 'Escape' && event.key !== 'Tab') return moveInMenu(event, menu);
    event.preventDefault();
    onclose();
  }
</script>

<svelte:window onresize={onclose} />

<!-- An `auto` popover would close on the release of the mouse button that opened it. -->
<div
  bind:this={menu}
  class="menu"
  role="menu"
  tabindex="-1"
  aria-label={label}
  popover="manual"
  data-testid="context-menu"
  onkeydown={keydown}
  onclick={onclose}
  onfocusout={({ relatedTarget }) => (relatedTarget instanceof Node && menu.contains(relatedTarget)) || onclose()}
>
  {@render children()}
</div>

<style>
  .menu {
    width: 272px;
  }
</style>
