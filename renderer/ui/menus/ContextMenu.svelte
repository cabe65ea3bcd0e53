<!-- A menu at a point of the window. It closes at a choice, at Escape, and when it loses the focus. -->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { menuItems, moveInMenu, placeMenu } from './menu-keys.ts';

  interface Props {
    label: string;
    /** Pixels in the window. */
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
    placeMenu(menu, x, y);
    menuItems(menu)[0]?.focus();
  });

  function keydown(event: KeyboardEvent): void {
    if (event.key !== 'Escape' && event.key !== 'Tab') return moveInMenu(event, menu);
    event.preventDefault();
    onclose();
  }
</script>

<svelte:window onresize={onclose} />

<!-- An automatic popover would close when the mouse button that opened it comes up. -->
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
