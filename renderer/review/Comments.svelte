<!--
  The open note's threads and review buttons. If the margin is wide enough, each thread is a card there. Otherwise it
  is a bubble, and the open thread's card appears in a sheet below the text, so that cards never cover text. Conflicts
  and merge warnings are laid out among the threads in the same way.
-->
<script lang="ts">
  import { EditorView, type ViewUpdate } from '@codemirror/view';
  import { onMount, tick, untrack, type Snippet } from 'svelte';
  import { on } from 'svelte/events';
  import type { WarningCard } from '../editor/comments/merge-warnings.ts';
  import { activateCard } from '../editor/comments/commands.ts';
  import { cardAnchorSelector, watchCards } from '../editor/comments/decorations.ts';
  import { questionAt } from '../editor/comments/questions.ts';
  import { showReviewers } from '../editor/comments/reviewer-looks.ts';
  import {
    setActiveThread,
    activeField,
    isQuestion,
    marginCardsOf,
    mayHaveCards,
    type CardFocus,
    type MarginCard,
  } from '../editor/comments/threads.ts';
  import { revealedPosition, setRevealedRange } from '../editor/revealed-range-highlight.ts';
  import { isSuggesting } from '../editor/suggesting/mode-state.ts';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import Icon from '../ui/Icon.svelte';
  import { watch, watchBeforeRender } from '../ui/watch.svelte.ts';
  import Bubble from './Bubble.svelte';
  import { cardNearCursor, layOutCards } from './card-layout.ts';
  import { provideCommentHost, type CommentHost } from './comment-host.ts';
  import { InputPauses } from './input-pauses.ts';
  import ModeSwitch from './ModeSwitch.svelte';
  import { openCardsAmong } from './open-cards.ts';
  import { provideReviewers, Reviewers } from './reviewers.ts';
  import { ReviewFlow } from './review-flow.ts';
  import ReviewMenu from './ReviewMenu.svelte';
  import Thread from './Thread.svelte';
  import ThreadBubble from './ThreadBubble.svelte';
  import VersionSides from './VersionSides.svelte';

  interface Props {
    view: EditorView;
    isReadOnly: boolean;
    /** Whether the editor is still showing the text from the last visit, which may lack comments. */
    isOpening: boolean;
    host: CommentHost;
    /** Renders a merge warning's card. The visitor page has none. */
    warningCard?: Snippet<[card: WarningCard, isActive: boolean]>;
    /** Whether merge warnings are about to be added to the editor. */
    awaitsWarnings?: boolean;
    /** Reports the number of conflicts and merge warnings that have a card. */
    onquestions?: (count: number) => void;
    /** Reports whether a card is open in the sheet below the text. */
    onsheet?: (isOpen: boolean) => void;
  }
  let {
    view,
    isReadOnly,
    isOpening,
    host,
    warningCard,
    awaitsWarnings = false,
    onquestions,
    onsheet,
  }: Props = $props();
  provideCommentHost(untrack(() => host));
  const reviewers = provideReviewers(new Reviewers(untrack(() => host)));

  /** The width in pixels at which cards fit if the text moves aside. The default window size is wide enough. */
  const leastWidthForMargin = 860;
  /** The width at which cards fit beside the centred text. */
  const widthWithFreeMargin = 1300;
  const leastWidthForLabels = 720;
  /** The message about a decision appears just above the sheet, where it must not hide the next passage. */
  const roomForToast = 64;
  /** How long the user must have left the keyboard and the mouse buttons alone before the text moves aside. */
  const pauseMs = 1_000;

  let suggests = $state(false);
  let open = $state.raw(openCardsAmong([]));
  const hasCards = $derived(open.suggestions.length + open.comments.length + open.merges.length > 0);
  /** Only cards near the viewport are rendered. */
  let cards = $state.raw<readonly MarginCard[]>([]);
  let active = $state<string | null>(null);
  /** The active thread, if the user opened it. Moving the cursor activates a thread without opening it. */
  let opened = $state<string | null>(null);
  let width = $state(untrack(() => view.dom.clientWidth));
  /**
   * The text moves aside for the first card, and stays there. If that card is a colleague's, it waits for a pause, so that
   * no word moves while the user is typing or selecting it.
   */
  let mayMoveText = $state(false);
  const hasMargin = $derived(width >= (mayMoveText ? leastWidthForMargin : widthWithFreeMargin));
  const inSheet = $derived(hasMargin ? undefined : cards.find(({ key }) => key === opened));
  const isCompact = $derived(width < leastWidthForLabels);
  const mayEdit = $derived(!isReadOnly && host.mayDecide);
  const pauses = new InputPauses(pauseMs);
  const flow = new ReviewFlow(untrack(() => view));
  let hasOpenedFound = false;
  let layer: HTMLElement;
  let sheet: HTMLElement;

  const measure = { key: 'comments', read: readLayout, write: applyLayout };
  const sizes = new ResizeObserver(() => {
    width = view.dom.clientWidth;
    view.requestMeasure(measure);
  });

  watchBeforeRender(
    () => isOpening,
    () => (mayMoveText ||= awaitsWarnings || mayHaveCards(view.state)),
  );

  $effect(() => (hasCards && !mayMoveText ? pauses.atNext(() => (mayMoveText = true)) : undefined));

  watch(
    () => inSheet !== undefined,
    (isOpen) => onsheet?.(isOpen),
  );

  const people = $derived(
    JSON.stringify([i18n.language, host.people.map(({ name, color, initials }) => [name, color, initials])]),
  );
  watch(
    () => people,
    () => view.dispatch({ effects: showReviewers.of(reviewers.forEditor()) }),
  );

  onMount(() => {
    view.scrollDOM.append(layer);
    view.scrollDOM.after(sheet);
    sizes.observe(view.dom);
    // Deferred, because the editor may update while Svelte is rendering.
    const stopWatching = watchCards(view, (update) => queueMicrotask(() => void refresh(update)));
    const stopClicks = on(window, 'mouseup', openClickedPassage);
    void refresh();
    return () => {
      stopWatching();
      stopClicks();
      pauses.stop();
      sizes.disconnect();
      // Both were moved into the editor, out of Svelte's reach.
      for (const element of [layer, sheet]) element.remove();
    };
  });

  /**
   * Handles `mouseup`, because text that moves while the button is down gets selected. No `click` fires, because
   * `mousedown` replaces the passage's element.
   */
  function openClickedPassage(event: MouseEvent): void {
    // After a tap, the target has already been replaced, but the event's path still has its ancestors.
    const path = event.composedPath();
    const isPassage =
      path.includes(view.dom) && path.some((each) => each instanceof Element && each.matches(cardAnchorSelector));
    if (event.button === 0 && isPassage && view.state.selection.main.empty)
      turnTo(view.state.field(activeField), false);
  }

  function turnTo(key: string | null, wantsFocus: boolean): void {
    view.dispatch({ effects: setActiveThread.of({ key, wantsFocus }) });
  }

  function closeSheet(): void {
    turnTo(null, false);
    view.focus();
  }

  async function refresh(update?: ViewUpdate): Promise<void> {
    const { state, visibleRanges } = view;
    const all = marginCardsOf(state);
    const isNear = ({ from, to }: MarginCard): boolean =>
      visibleRanges.some((range) => range.from <= to && from <= range.to) ||
      // The marks of an empty passage are not part of any visible range.
      (from === to && view.viewport.from <= from && from <= view.viewport.to);
    const effects = update?.transactions.flatMap((transaction) => transaction.effects) ?? [];
    const request = effects.find((effect) => effect.is(setActiveThread))?.value;
    const found = effects.find((effect) => effect.is(setRevealedRange))?.value;
    // “Show in note” also opens the card with each side's text.
    const foundQuestion = found && questionAt(state, found);
    if (foundQuestion) return turnTo(foundQuestion.key, false);
    // “For me” jumps to the end of a passage. Its card may only appear later, for example in a long note.
    if (found !== undefined) hasOpenedFound = false;
    const foundCard = hasOpenedFound ? undefined : all.find(({ to }) => to === revealedPosition(state));
    hasOpenedFound ||= foundCard !== undefined;
    if (foundCard !== undefined) return turnTo(foundCard.key, false);
    const next = flow.takeNext(all);
    if (next !== undefined) return void activateCard(view, next, 'card');
    open = openCardsAmong(all);
    onquestions?.(open.merges.length);
    active = state.field(activeField);
    opened = request !== undefined || opened === active ? active : null;
    suggests = isSuggesting(state);
    mayMoveText ||= opened !== null || suggests;
    cards = all.filter((card) => card.key === active || isNear(card));
    await tick();
    if (request !== undefined) reveal(request.wantsFocus);
    view.requestMeasure(measure);
  }

  function reveal(wantsFocus: CardFocus): void {
    const card = hasMargin ? layer.querySelector('[data-active=true]') : sheet;
    const whole = card?.querySelector<HTMLElement>('[role=group]');
    // A question's card has no field, so the card itself takes focus.
    const field = wantsFocus === true ? (card?.querySelector('textarea') ?? whole) : whole;
    if (wantsFocus === false) return showCard(card);
    // The sheet may still be scrolled for the previous card.
    sheet.scrollTop = 0;
    field?.focus({ preventScroll: hasMargin || field === whole });
    if (field instanceof HTMLTextAreaElement) field.setSelectionRange(field.value.length, field.value.length);
    showCard(card);
  }

  function showCard(card: Element | null): void {
    const yMargin = Math.min(roomForToast, view.scrollDOM.clientHeight / 3);
    // The sheet may have pushed the passage out of view.
    if (inSheet !== undefined) view.dispatch({ effects: EditorView.scrollIntoView(inSheet.to, { yMargin }) });
    // A margin card is only positioned after the next measurement.
    else requestAnimationFrame(() => requestAnimationFrame(() => card?.scrollIntoView({ block: 'nearest' })));
  }

  function readLayout(): { element: HTMLElement; top: number }[] {
    const elements = [...layer.querySelectorAll<HTMLElement>(':scope > *')];
    const measured = elements.flatMap((element, i) => {
      const card = cards[i];
      const isCurrent = card !== undefined && card.to <= view.state.doc.length;
      return isCurrent ? { element, card, height: element.offsetHeight } : [];
    });
    const beingTyped = suggests ? cardNearCursor(view.state, cards) : null;
    const tops = layOutCards(view, measured, (hasMargin ? active : null) ?? beingTyped);
    return measured.map(({ element }, i) => ({ element, top: tops[i] ?? 0 }));
  }

  function applyLayout(layout: ReturnType<typeof readLayout>): void {
    for (const { element, top } of layout) element.style.top = `${top}px`;
  }

  function observed(element: HTMLElement): () => void {
    sizes.observe(element);
    return () => sizes.unobserve(element);
  }
</script>

{#snippet wholeCard(card: MarginCard, isActive: boolean)}
  {#if 'warning' in card}
    {@render warningCard?.(card, isActive)}
  {:else if 'versions' in card}
    <VersionSides {view} {card} {isActive} mayChoose={mayEdit} />
  {:else}
    <Thread {view} {card} {isReadOnly} {isActive} />
  {/if}
{/snippet}

<ReviewMenu {view} {open} {isCompact} mayDecide={mayEdit} />
{#if mayEdit}<ModeSwitch {view} isOn={suggests} {isCompact} />{/if}

<!-- Svelte unmounts a component by removing everything between its first and last node, so moved elements need a wrapper. -->
<div hidden>
  <div class={['cards', { 'comment-margin': hasMargin }]} bind:this={layer}>
    {#each cards as card (card.key)}
      {const isOnlyBubble = $derived(!hasMargin && card.key !== opened && !isQuestion(card))}
      {const key = $derived(card.key)}
      <div
        class="place"
        data-active={card.key === active}
        data-testid={isOnlyBubble ? 'comment-thread' : undefined}
        {@attach observed}
        {@attach (element: HTMLElement) => flow.watch(element, key, false)}
      >
        {#if hasMargin}
          {@render wholeCard(card, card.key === active)}
        {:else}
          {const isOpen = $derived(card.key === opened)}
          {const onclick = $derived(() => (isOpen ? closeSheet() : turnTo(card.key, true)))}
          {#if isQuestion(card)}
            {const title = $derived('warning' in card ? i18n.messages.warnings.title : i18n.messages.versions.choice)}
            <Bubble label={title} words={title} {isOpen} testId="question-bubble" {onclick}>
              <Icon name="warning" />
            </Bubble>
          {:else}
            <ThreadBubble {card} {isOpen} {onclick} />
          {/if}
        {/if}
      </div>
    {/each}
  </div>
  <div
    class={['sheet', { open: inSheet !== undefined }]}
    data-keep-clear={inSheet === undefined ? undefined : ''}
    data-testid="comment-sheet"
    bind:this={sheet}
    {@attach (element: HTMLElement) => flow.watch(element, opened ?? '', true)}
  >
    {#each inSheet === undefined ? [] : [inSheet] as card (card.key)}
      {@render wholeCard(card, true)}
      <button
        type="button"
        class="button quiet square close"
        aria-label={i18n.messages.app.close}
        title={i18n.messages.app.close}
        data-testid="close-comments"
        onclick={closeSheet}
      >
        <Icon name="close" />
      </button>
    {/each}
  </div>
</div>

<style>
  .cards,
  .sheet {
    font: var(--text-ui) / 1.45 var(--sans);
    white-space: normal;
  }
  .cards {
    position: absolute;
    z-index: 2;
    top: 0;
    inset-inline: calc(100% - var(--end) + 2px) 2px;
    container-type: inline-size;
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
  /* Centres a bubble vertically on its line. */
  .cards:not(.comment-margin) .place {
    margin-top: 5px;
  }
  .sheet.open {
    display: grid;
    flex: none;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: start;
    gap: 3px;
    max-height: 45%;
    padding-block: 12px;
    padding-inline: var(--start) calc(var(--end) - 27px);
    overflow-y: auto;
    border-top: 1px solid var(--line);
    background: var(--paper-2);
    scroll-padding-block: 12px 56px;
  }
  .close {
    position: sticky;
    top: 0;
  }
</style>
