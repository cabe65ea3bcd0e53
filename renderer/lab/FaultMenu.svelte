<!-- The menu of a member, a link or a message. Escape closes it, and the focus returns to the object. -->
<script lang="ts">
  import { tick } from 'svelte';
  import Icon from '../components/Icon.svelte';
  import { menuItems, moveInMenu } from '../components/menu-keys.ts';
  import type { FaultItem, FaultPage, FaultTarget } from './fault-items.ts';

  interface Props {
    /** Only for menus with several pages. */
    target?: FaultTarget;
    page: FaultPage;
    /** Pixels in the window. */
    x: number;
    y: number;
    onturn?: (target: FaultTarget) => void;
    onclose: () => void;
  }
  let { target, page, x, y, onturn, onclose }: Props = $props();
  let menu: HTMLDivElement;

  $effect(() => menu.showPopover());

  // Also after the page was turned.
  $effect(() => {
    void target;
    void tick().then(() => {
      const { clientWidth, clientHeight } = document.documentElement;
      menu.style.left = `${Math.min(x, clientWidth - menu.offsetWidth - 12)}px`;
      menu.style.top = `${Math.max(12, Math.min(y, clientHeight - menu.offsetHeight - 12))}px`;
      menuItems(menu)[0]?.focus();
    });
  });

  function choose({ leadsTo }: FaultItem): void {
    if (typeof leadsTo !== 'function') return onturn?.(leadsTo);
    leadsTo();
    menu.hidePopover();
  }
</script>

<svelte:window onresize={() => menu.hidePopover()} />

<!-- svelte-ignore a11y_interactive_supports_focus -->
<div
  bind:this={menu}
  class="menu"
  role="menu"
  aria-label={page.title}
  popover="auto"
  data-testid="fault-menu"
  ontoggle={({ newState }) => newState === 'closed' && onclose()}
  onkeydown={(event) => moveInMenu(event, menu)}
>
  <h3 role="presentation">{page.title}</h3>
  {#each page.items as item, position (position)}
    <button type="button" role="menuitem" data-testid="fault-{item.id}" onclick={() => choose(item)}>
      <Icon name={item.icon} />{item.label}
      {#if typeof item.leadsTo !== 'function' && !item.label.endsWith('…')}<small><Icon name="turn" size={14} /></small
        >{/if}
    </button>
  {/each}
</div>

<style>
  .menu {
    position: fixed;
    inset: auto;
    width: max-content;
    min-width: 224px;
    max-width: calc(100vw - 24px);
    max-height: calc(100vh - 24px);
    margin: 0;
    border: 0;
    overflow-y: auto;
    color: var(--ink);
  }
  h3 {
    padding: 5px 8px 4px;
    color: var(--ink-3);
    font-size: 12.5px;
    font-weight: 600;
  }
</style>
