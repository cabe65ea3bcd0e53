<!-- The bubble of a thread, with its last comment or the unsent one. -->
<script lang="ts">
  import { readableComment } from '../../../../src/markdown/readable-comments.ts';
  import { isSuggestion, type CommentCard } from '../../../editor/comments/threads.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import Icon from '../../../ui/Icon.svelte';
  import Bubble from './Bubble.svelte';
  import CommentAuthor from './CommentAuthor.svelte';

  let { card, isOpen, onclick }: { card: CommentCard; isOpen: boolean; onclick: () => void } = $props();
  const t = $derived(i18n.messages.comments);
  const last = $derived(card.comments.at(-1));
  const unsent = $derived(card.edit?.text ?? card.draft);
  const isWriting = $derived(last === undefined || unsent !== '');
  const lastText = $derived(last?.text ?? '');
  const sent = $derived(readableComment(lastText));
  const words = $derived(isWriting ? t.unsent(unsent) : sent);
</script>

<Bubble
  label={isWriting ? words : `${isSuggestion(card) ? t.suggestions.card : t.open(card.comments.length)}: ${words}`}
  {words}
  {isOpen}
  testId="comment-bubble"
  {onclick}
>
  {#if isWriting}
    <Icon name="pen" />
  {:else if isSuggestion(card)}
    <Icon name="suggest" />
  {:else if last?.signature}
    <CommentAuthor name={last.signature.name} />
  {:else}
    <Icon name="comment" />
  {/if}
</Bubble>
