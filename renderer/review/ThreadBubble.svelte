<!-- The bubble of a thread, with its suggestion, its last comment or the unsent one. -->
<script lang="ts">
  import { readableComment } from '../../src/markdown/readable-comments.ts';
  import { isSuggestion, type CommentCard } from '../editor/comments/threads.ts';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import Icon from '../ui/Icon.svelte';
  import Bubble from './Bubble.svelte';
  import CommentAuthor from './CommentAuthor.svelte';
  import { useReviewers } from './reviewers.ts';

  let { card, isOpen, onclick }: { card: CommentCard; isOpen: boolean; onclick: () => void } = $props();
  const reviewers = useReviewers();
  const t = $derived(i18n.messages.comments);
  const suggests = $derived(isSuggestion(card));
  const shown = $derived(card.comments.at(suggests ? 0 : -1));
  const unsent = $derived(card.edit?.text ?? card.draft);
  const isWriting = $derived(shown === undefined || unsent !== '');
  const shownText = $derived(shown?.text ?? '');
  const sent = $derived(readableComment(shownText));
  const words = $derived(isWriting ? t.unsent(unsent) : sent);
  const signed = $derived(isWriting ? undefined : shown?.signature?.name);
  const author = $derived(signed === undefined ? '' : reviewers.of(signed).name);
  const kind = $derived(suggests ? t.suggestions.card : t.open(card.comments.length));
</script>

<Bubble
  label={isWriting ? words : `${kind}: ${author} ${words}`}
  {author}
  {words}
  color={suggests && signed !== undefined ? reviewers.colorOf(signed) : undefined}
  {isOpen}
  testId="comment-bubble"
  {onclick}
>
  {#if signed === undefined}
    <Icon name={isWriting ? 'pen' : suggests ? 'suggest' : 'comment'} />
  {:else}
    <CommentAuthor name={signed} />
  {/if}
</Bubble>
