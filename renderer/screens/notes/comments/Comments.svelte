<!-- The threads of the open note as cards that scroll with the text, and a button that leads from one to the next. -->
<script lang="ts">
  import type { EditorView, ViewUpdate } from '@codemirror/view';
  import { onMount, tick } from 'svelte';
  import { cardHeights, setCardHeights, watchCards } from '../../../editor/comments/look.ts';
  import { activate, activeField, cardsOf, type CommentCard } from '../../../editor/comments/threads.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import Icon from '../../../ui/Icon.svelte';
  import { command } from '../../commands/commands.ts';
  import { topsBelowPassages, topsInMargin } from './card-layout.ts';
  import Thread from './Thread.svelte';

  let { view, isReadOnly }: { view: EditorView; isReadOnly: boolean } = $props();

  /** In pixels. The window has room for the margin at its first size. */
  const leastWidthForMargin = 900;

  const app = useApp();
  const t = $derived(i18n.messages.comments);
  const next = $derived(command(app, 'next-comment'));
  let count = $state(0);
  /** Only the cards near the screen exist. */
  let cards = $state.raw<readonly CommentCard[]>([]);
  let active = $state<string | null>(null);
  let isWide = $state(true);
  let layer: HTMLElement;

  const measure = { key: 'comments', read: readLayout, write: applyLayout };
  const sizes = new ResizeObserver(() => {
    isWide = view.dom.clientWidth >= leastWidthForMargin;
    view.requestMeasure(measure);
  });

  onMount(() => {
    view.scrollDOM.append(layer);
    sizes.observe(view.dom);
    // An editor may be updated while Svelte renders.
    const stop = watchCards(view, (update) => queueMicrotask(() => void refresh(update)));
    void refresh();
    return () => {
      stop();
      sizes.disconnect();
      // eslint-disable-next-line svelte/no-dom-manipulating -- the layer was moved into the editor, out of Svelte's reach
      layer.remove();
    };
  });

  async function refresh(update?: ViewUpdate): Promise<void> {
    const { state, visibleRanges } = view;
    const all = cardsOf(state);
    const isNear = ({ from, to }: CommentCard): boolean =>
      visibleRanges.some((range) => range.from <= to && from <= range.to) ||
      // The marks of a passage without text are no visible range.
      (from === to && view.viewport.from <= from && from <= view.viewport.to);
    count = all.filter(({ status }) => status === 'open').length;
    active = state.field(activeField);
    cards = all.filter((card) => card.key === active || isNear(card));
    await tick();
    const effects = update?.transactions.flatMap((each) => each.effects) ?? [];
    if (effects.some((effect) => effect.is(activate) && effect.value.wantsFocus)) focusActive();
    view.requestMeasure(measure);
  }

  function focusActive(): void {
    const card = layer.querySelector('[data-active=true]');
    card?.querySelector('textarea')?.focus({ preventScroll: true });
    // The card has its place after the next measurement, and its room after one more.
    requestAnimationFrame(() => requestAnimationFrame(() => card?.scrollIntoView({ block: 'nearest' })));
  }

  function readLayout(): { element: HTMLElement; key: string; height: number; top: number }[] {
    const elements = [...layer.querySelectorAll<HTMLElement>(':scope > *')];
    const measured = elements.flatMap((element, i) => {
      const card = cards[i];
      const isCurrent = card !== undefined && card.to <= view.state.doc.length;
      return isCurrent ? { element, card, key: card.key, height: element.offsetHeight } : [];
    });
    const tops = isWide ? topsInMargin(view, measured, active) : topsBelowPassages(view, measured);
    return measured.map((each, i) => ({ ...each, top: tops[i] ?? 0 }));
  }

  function applyLayout(layout: ReturnType<typeof readLayout>): void {
    for (const { element, top } of layout) element.style.top = `${top}px`;
    queueMicrotask(() => {
      const known = view.state.field(cardHeights);
      const isKnown = isWide ? known === null : layout.every(({ key, height }) => known?.get(key) === height);
      const heights = layout.map(({ key, height }) => [key, height] as const);
      if (!isKnown)
        view.dispatch({ effects: setCardHeights.of(isWide ? null : new Map([...(known ?? []), ...heights])) });
    });
  }

  function observed(element: HTMLElement): () => void {
    sizes.observe(element);
    return () => sizes.unobserve(element);
  }
</script>

{#if count > 0}
  <button
    type="button"
    class="button quiet"
    aria-label="{t.count(count)} {next.label}"
    title="{next.label} ({next.shortcut})"
    data-testid="next-comment"
    onclick={next.run}><Icon name="comment" />{i18n.number(count)}</button
  >
{/if}

<!-- Svelte removes the elements between the first and the last one of a component, so the moved one needs a parent. -->
<div hidden>
  <div class="cards" class:comment-margin={isWide && (count > 0 || cards.length > 0)} bind:this={layer}>
    {#each cards as card (card.key)}
      <div class="place" data-active={card.key === active} {@attach observed}>
        <Thread {view} {card} {isReadOnly} isActive={card.key === active} />
      </div>
    {/each}
  </div>
</div>

<style>
  button {
    padding-inline: 8px;
  }
  .cards {
    position: absolute;
    z-index: 2;
    top: 0;
    inset-inline: var(--start) var(--end);
    font: var(--text-ui) / 1.45 var(--sans);
    white-space: normal;
  }
  .comment-margin {
    inset-inline: calc(100% - var(--end) + 24px) auto;
    width: 256px;
  }
  .place {
    position: absolute;
    width: 100%;
    padding-block: 4px;
    scroll-margin-block: 16px;
  }
</style>
