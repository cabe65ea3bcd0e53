<!-- The author and time of a comment, as items of a flex row. -->
<script lang="ts">
  import type { CommentSignature } from '../../src/notes/text/critic-marks.ts';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import PersonName from '../ui/people/PersonName.svelte';
  import CommentAuthor from './CommentAuthor.svelte';
  import { useReviewers } from './reviewers.ts';

  let { signature }: { signature: CommentSignature | null } = $props();
  const reviewers = useReviewers();
</script>

{#if signature === null}
  <span class="hint">{i18n.messages.comments.unsigned}</span>
{:else}
  {const atMs = $derived(Date.parse(signature.time))}
  <CommentAuthor name={signature.name} />
  <b><PersonName name={reviewers.of(signature.name).name} /></b>
  {#if atMs > 0}
    <time class="hint one-line" datetime={signature.time} title={i18n.time(atMs)}>{i18n.shortTime(atMs)}</time>
  {/if}
{/if}

<style>
  b {
    font-weight: 600;
  }
  /* The time only gets leftover space, because shrinking the name by even a fraction of a pixel would truncate it. */
  time {
    flex: 1 1 0;
    max-width: max-content;
  }
</style>
