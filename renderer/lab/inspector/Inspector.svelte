<!-- Shows the details and actions of a member, link or message. Escape closes it and returns focus to the object. -->
<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import Icon from '../../ui/Icon.svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { menuItems, moveInMenu } from '../../ui/menus/menu-keys.ts';
  import { placePopup } from '../../ui/menus/place-popup.ts';
  import { watch } from '../../ui/watch.svelte.ts';
  import type { FaultItem, FaultPage, FaultTarget } from './fault-items.ts';
  import { placeBeside, type Box } from './place-beside.ts';

  interface Props {
    target: FaultTarget;
    page: FaultPage;
    /** The parts of the page that should stay visible, from the largest to the object itself. */
    spared: readonly Box[];
    /** Puts the menu below the facts, so that both fit beside the stage. */
    isNarrow: boolean;
    startsWithActions: boolean;
    facts: Snippet | undefined;
    onturn: (target: FaultTarget) => void;
    onclose: () => void;
  }
  let { target, page, spared, isNarrow, startsWithActions, facts, onturn, onclose }: Props = $props();
  let popover: HTMLDivElement;
  /** The styles use the same query. */
  const isSheet = new MediaQuery('(max-width: 700px), (max-height: 500px)');

  $effect(() => popover.showPopover());

  // Runs again when the menu switches to another page.
  watch(
    () => target,
    async () => {
      await tick();
      place();
      (menuItems(popover)[0] ?? popover).focus({ preventScroll: true });
    },
  );

  function place(): void {
    // A point below the screen keeps the sheet at the bottom while the address bar moves.
    if (isSheet.current) return placePopup(popover, 0, 2 * innerHeight);
    const size = { width: popover.offsetWidth, height: popover.offsetHeight };
    const { left = 0, top = 0 } = placeBeside(spared, size, { width: innerWidth, height: innerHeight }) ?? {};
    placePopup(popover, left, top);
  }

  function choose({ leadsTo }: FaultItem): void {
    if (typeof leadsTo !== 'function') return onturn(leadsTo);
    leadsTo();
    popover.hidePopover();
  }

  /** Only the width matters: a phone's viewport height changes whenever its address bar moves. */
  const widthAtOpening = innerWidth;
</script>

{#snippet contents()}
  {#if facts !== undefined}<div class="contents">{@render facts()}</div>{/if}
{/snippet}

<svelte:window onresize={() => innerWidth !== widthAtOpening && popover.hidePopover()} />

<div
  bind:this={popover}
  class="menu inspector"
  role="dialog"
  aria-label={page.title}
  tabindex="-1"
  popover="auto"
  data-testid="fault-menu"
  ontoggle={({ newState }) => newState === 'closed' && onclose()}
  onkeydown={(event) => moveInMenu(event, popover)}
>
  <div class="heading">
    <h2>{page.title}</h2>
    <button
      type="button"
      class="button quiet square"
      aria-label={i18n.messages.app.close}
      data-testid="inspector-close"
      onclick={() => popover.hidePopover()}
    >
      <Icon name="close" size={16} />
    </button>
  </div>
  <!-- A disclosure among the facts changes the size. -->
  <div class={['columns', { narrow: isNarrow }]} ontogglecapture={place}>
    {#if !startsWithActions}{@render contents()}{/if}
    {#if page.items.length > 0}
      <div class="menu items" role="menu" aria-label={page.title}>
        {#each page.items as item, position (position)}
          <button type="button" role="menuitem" data-testid="fault-{item.id}" onclick={() => choose(item)}>
            <Icon name={item.icon} />{item.label}
            {#if typeof item.leadsTo !== 'function' && !item.label.endsWith('…')}
              <small><Icon name="turn" size={14} /></small>
            {/if}
          </button>
        {/each}
      </div>
    {/if}
    {#if startsWithActions}{@render contents()}{/if}
  </div>
</div>

<style>
  .inspector {
    width: max-content;
    overflow-y: auto;
  }
  .heading {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    padding-inline-start: 8px;
  }
  h2 {
    font-size: 13.5px;
    font-weight: 650;
  }
  .columns {
    display: flex;
  }
  .contents {
    display: grid;
    align-content: start;
    gap: 8px;
    width: 280px;
    padding: 4px 12px 8px 8px;
    font-size: 13px;
  }
  .items {
    position: static;
    flex: 1;
    width: max-content;
    min-width: 190px;
    padding: 0;
    border-radius: 0;
    box-shadow: none;
  }
  .contents + .items {
    padding-inline-start: 6px;
    border-inline-start: 1px solid var(--hair);
  }
  .items + .contents {
    margin-inline-start: 6px;
    padding-inline-start: 14px;
    border-inline-start: 1px solid var(--hair);
  }
  @media (min-width: 701px) and (min-height: 501px) {
    .narrow {
      display: block;
      max-width: 350px;
    }
    .narrow > .contents {
      width: 350px;
    }
    .narrow > .contents + .items {
      width: auto;
      padding: 4px 0 0;
      border: 0;
      border-top: 1px solid var(--hair);
    }
  }
  /* On a phone, use a bottom sheet, so that the menu is within thumb's reach. */
  @media (max-width: 700px), (max-height: 500px) {
    .menu.inspector {
      --tallest: 72dvh;
      width: 100vw;
    }
    .columns {
      display: block;
    }
    .contents {
      width: auto;
    }
    .items {
      display: grid;
      grid-template-columns: repeat(auto-fit, minmax(140px, 1fr));
      width: auto;
      line-height: 1.25;
    }
    .contents + .items {
      position: sticky;
      bottom: -6px;
      padding: 4px 0;
      border: 0;
      border-top: 1px solid var(--hair);
    }
    .items + .contents {
      margin: 4px 0 0;
      padding: 8px 8px 0;
      border: 0;
      border-top: 1px solid var(--hair);
    }
    .items > button {
      min-height: 44px;
    }
  }
</style>
