<!-- The dialog for a note's closed threads. -->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import { tick } from 'svelte';
  import type { ClosedThreadLine } from '../../src/api/contract.ts';
  import { readComment } from '../../src/notes/text/critic-marks.ts';
  import { readRewording } from '../../src/text/suggestions.ts';
  import { reopenThread } from '../editor/comments/reopen-thread.ts';
  import { runOnSharedText } from '../editor/suggesting/mode-commands.ts';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import { closeDialog } from '../ui/dialogs/close-dialog.ts';
  import Dialog from '../ui/dialogs/Dialog.svelte';
  import { Query } from '../ui/query.svelte.ts';
  import Failure from '../ui/feedback/Failure.svelte';
  import { watch } from '../ui/watch.svelte.ts';
  import { displayName } from './author-name.ts';
  import { useCommentHost } from './comment-host.ts';
  import CommentByline from './CommentByline.svelte';
  import CommentText from './CommentText.svelte';
  import { plainPreview } from './plain-preview.ts';
  import SuggestedWords from './SuggestedWords.svelte';

  let { view, openCount, mayReopen }: { view: EditorView; openCount: number; mayReopen: boolean } = $props();

  const pageLength = 50;
  const host = useCommentHost();
  const t = $derived(i18n.messages.comments.closed);
  const query = new Query(() => host.closedThreads.list());
  const hash = $derived(host.closedThreads.hash);
  const threads = $derived(hash === undefined ? [] : (query.answer ?? []));
  let isOpen = $state(false);
  let limit = $state(pageLength);
  /** The thread opened from “For me”, which is listed first. */
  let requested = $state<string | null>(null);
  const shown = $derived(
    [...threads].sort((a, b) => Number(b.thread === requested) - Number(a.thread === requested)).slice(0, limit),
  );

  // Reopening a thread changes the text, but not the hash.
  watch(
    () => [hash, openCount, isOpen],
    () => {
      if (hash !== undefined) void query.load();
    },
  );

  $effect(() => {
    const thread = host.closedThreads.takeRequest();
    if (thread !== null) open(thread);
  });

  export function hasAny(): boolean {
    return threads.length > 0 || query.failure !== null;
  }

  export function open(first: string | null): void {
    requested = first;
    isOpen = true;
  }

  async function reopen(thread: ClosedThreadLine): Promise<void> {
    isOpen = false;
    await tick();
    view.focus();
    runOnSharedText(view, () => reopenThread(view, thread));
  }
</script>

{#if isOpen}
  <Dialog title={t.title} data-testid="closed-threads" onclose={() => (isOpen = false)}>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (the keyboard must be able to scroll the list) -->
    <section tabindex="0" aria-label={t.title} aria-busy={query.answer === null && query.failure === null}>
      {#if query.failure !== null}
        <Failure of={query} />
        <button type="button" class="button" onclick={() => void query.load()}>{i18n.messages.app.tryAgain}</button>
      {:else if query.answer?.length === 0}
        <p class="hint">{t.none}</p>
      {/if}
      {#each shown as thread (thread.thread)}
        {const { outcome, by, atMs, passage, comments } = $derived(thread)}
        {const rewording = $derived(readRewording(comments[0]))}
        <article data-testid="closed-thread">
          {#if rewording === null && passage !== ''}
            <blockquote class="one-line" dir="auto">{plainPreview(passage) || passage}</blockquote>
          {/if}
          {#each comments as { source, text }, index (index)}
            {const { signature } = $derived(readComment(source))}
            <header><CommentByline {signature} /></header>
            {#if index === 0 && rewording !== null}
              <SuggestedWords {rewording} by={signature?.name} />
            {:else}
              <CommentText {text} isShortened={false} />
            {/if}
          {/each}
          <footer>
            <span class="hint">
              {t.by[outcome](displayName(host.names.presentName(by)))} ·
              <time title={i18n.time(atMs)}>{i18n.shortTime(atMs)}</time>
            </span>
            {#if mayReopen && outcome !== 'accepted'}
              <button type="button" class="button soft" data-testid="reopen-thread" onclick={() => void reopen(thread)}>
                {t.reopen}
              </button>
            {/if}
          </footer>
        </article>
      {/each}
      {#if threads.length > limit}
        <button type="button" class="button quiet" onclick={() => (limit += pageLength)}>
          {i18n.messages.forMe.more(i18n.number(threads.length - limit))}
        </button>
      {/if}
    </section>
    <div class="actions">
      <button type="button" class="button" data-testid="close-dialog" onclick={closeDialog}>
        {i18n.messages.app.close}
      </button>
    </div>
  </Dialog>
{/if}

<style>
  section,
  article {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 6px;
  }
  section {
    max-height: min(560px, 100dvh - 200px);
    margin-block: 12px;
    overflow-y: auto;
    border-radius: 10px;
    white-space: normal;
  }
  article {
    padding: 10px 12px;
    border: 1px solid var(--line);
    border-radius: 10px;
  }
  blockquote {
    margin: 0;
    padding-inline-start: 8px;
    border-inline-start: 3px solid var(--gold);
    color: var(--ink-2);
  }
  header,
  footer {
    display: flex;
    align-items: center;
    gap: 6px;
  }
  footer {
    justify-content: space-between;
  }
  footer span {
    overflow-wrap: anywhere;
  }
</style>
