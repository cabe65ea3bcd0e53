<!-- The Review button. It lists everything in a note that needs attention, and leads to the closed threads. -->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import { activateCard, nextCard } from '../editor/comments/commands.ts';
  import { nextSuggestion } from '../editor/comments/decisions.ts';
  import type { MarginCard } from '../editor/comments/threads.ts';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import Icon from '../ui/Icon.svelte';
  import Menu from '../ui/menus/Menu.svelte';
  import ClosedThreads from './ClosedThreads.svelte';
  import { useCommentHost } from './comment-host.ts';
  import { acceptAllIn, rejectAllIn } from './decide-all.ts';
  import type { OpenCards } from './open-cards.ts';
  import ReviewItem from './ReviewItem.svelte';

  interface Props {
    view: EditorView;
    open: OpenCards;
    isCompact: boolean;
    mayDecide: boolean;
  }
  let { view, open, isCompact, mayDecide }: Props = $props();

  const pageLength = 20;
  const host = useCommentHost();
  const t = $derived(i18n.messages);
  const changes = $derived(host.unseenChanges);
  const merges = $derived(open.merges.length);
  const suggestions = $derived(open.suggestions.length);
  const comments = $derived(open.comments.length);
  const total = $derived(merges + suggestions + comments);
  const text = $derived([isCompact ? '' : t.comments.review, total === 0 ? '' : i18n.number(total)].join(' ').trim());
  const summary = $derived(
    t.comments.reviewOf(
      total,
      [
        merges > 0 && t.warnings.count(merges),
        suggestions > 0 && t.forMe.review.suggestion(suggestions),
        comments > 0 && t.forMe.review.comment(comments),
        changes !== undefined && t.comments.changesByOthers,
      ].filter((part) => part !== false),
    ),
  );
  let closed = $state.raw<{ hasAny(): boolean; open(first: null): void } | null>(null);
  /** A closed thread's record arrives just after the edit that removed it. An open menu must outlast that gap. */
  let isMenuOpen = $state(false);
  let limit = $state(pageLength);

  function toggled({ newState }: ToggleEvent): void {
    isMenuOpen = newState === 'open';
    limit = pageLength;
  }

  function showClosed(): void {
    closed?.open(null);
  }

  function showMore(event: MouseEvent): void {
    // Any other click closes the menu.
    event.stopPropagation();
    limit *= 5;
  }
</script>

{#snippet section(
  cards: readonly MarginCard[],
  title: string,
  id: string,
  key: string | null | undefined,
  next: () => void,
)}
  {#if cards.length > 0}
    <hr />
    <button type="button" role="menuitem" class="next" data-testid="next-{id}" onclick={next}>
      {title}{#if key}<kbd>{key}</kbd>{/if}
    </button>
    {#each isMenuOpen ? cards.slice(0, limit) : [] as card (card.key)}
      <ReviewItem {card} onclick={() => activateCard(view, card, cards === open.suggestions ? 'card' : true)} />
    {/each}
    {#if cards.length > limit}
      <button type="button" role="menuitem" class="more" data-testid="more-review-items" onclick={showMore}>
        {t.forMe.more(i18n.number(cards.length - limit))}
      </button>
    {/if}
  {/if}
{/snippet}

{#if isMenuOpen || total > 0 || changes !== undefined || closed?.hasAny()}
  <div class={{ merges: merges > 0 }} onbeforetogglecapture={toggled}>
    <Menu label={t.comments.review} {summary} icon={merges > 0 ? 'warning' : 'comment'} {text} testId="review-button">
      {#if changes !== undefined}
        <button type="button" role="menuitem" data-testid="since-seen" onclick={() => changes.show()}>
          <Icon name="follow" />{t.history.sinceSeen}<span class="dot"></span>
        </button>
        <button type="button" role="menuitem" data-testid="dismiss-since-seen" onclick={() => changes.dismiss()}>
          <Icon name="check" />{t.history.dismissChanges}
        </button>
      {/if}
      {@render section(open.merges, t.comments.nextMerge(merges), 'question', host.keys?.nextComment, () =>
        nextCard(view, open.merges),
      )}
      {@render section(open.suggestions, t.comments.suggestions.next(suggestions), 'suggestion', host.keys?.next, () =>
        nextSuggestion(view),
      )}
      {#if mayDecide && suggestions > 1}
        <button type="button" role="menuitem" data-testid="accept-all-listed" onclick={() => acceptAllIn(view, host)}>
          <Icon name="check" />{t.comments.suggestions.acceptAll}
        </button>
        <button type="button" role="menuitem" data-testid="reject-all-listed" onclick={() => rejectAllIn(view, host)}>
          <Icon name="close" />{t.comments.suggestions.rejectAll}
        </button>
      {/if}
      {@render section(open.comments, t.comments.next(comments), 'comment', host.keys?.nextComment, () =>
        nextCard(view, open.comments),
      )}
      {#if closed?.hasAny()}
        <hr />
        <button type="button" role="menuitem" data-testid="show-closed-threads" onclick={showClosed}>
          <Icon name="resolved" />{t.comments.closed.title}
        </button>
      {/if}
    </Menu>
    {#if changes !== undefined}<span class="dot" data-testid="unseen-changes"></span>{/if}
  </div>
{/if}
<ClosedThreads bind:this={closed} {view} openCount={suggestions + comments} mayReopen={mayDecide} />

<style>
  div {
    position: relative;
    display: flex;
  }
  div > :global(.button) {
    padding-inline: 8px;
  }
  div.merges > :global(.button) {
    color: var(--candidate);
  }
  div > :global(.menu) {
    width: 360px;
    white-space: normal;
  }
  hr:first-child {
    display: none;
  }
  .next {
    color: var(--ink-2);
    font-size: var(--text-hint);
    font-weight: 600;
  }
  button.more[role] {
    padding-inline-start: 36px;
    color: var(--accent);
  }
  .dot {
    width: 8px;
    height: 8px;
    margin-inline-start: auto;
    border-radius: 50%;
    background: var(--accent);
  }
  div > .dot {
    position: absolute;
    top: 4px;
    inset-inline-start: 19px;
    outline: 2px solid var(--paper);
    pointer-events: none;
  }
</style>
