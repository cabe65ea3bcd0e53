<!-- Shows who last changed each line: in the gutter, and as a sentence for the cursor's line. -->
<script module lang="ts">
  import { Compartment, StateEffect } from '@codemirror/state';

  /** The state of an editor outlives this component. */
  const margin = new Compartment();
  /** The minimum interval between requests to the member. */
  const askMs = 150;
</script>

<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import { onMount } from 'svelte';
  import { authorAt, authorMargin, showAuthors, type AuthorMark } from '../../../editor/people/author-margin.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { authorName } from '../../../review/author-name.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import type { DocumentSession } from '../../../session/document-session.ts';
  import Face from '../../../ui/people/Face.svelte';
  import { authorsToggle } from '../../../state/notes/authors-toggle.svelte.ts';

  let { note, view, session }: { note: string; view: EditorView; session: DocumentSession } = $props();

  const app = useApp();
  const t = $derived(i18n.messages.authors);
  let author = $state.raw<AuthorMark | null>(null);
  let isRecorded = $state(true);
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isShown = true;

  const sentence = $derived.by(() => {
    if (!isRecorded) return t.needsUpdate;
    if (author?.isKnown === false && author.from === author.to) return t.empty;
    if (author === null) return t.hint;
    return author.isKnown ? t.changedBy(author.name) : t.fromBefore;
  });

  onMount(() => {
    const extension = authorMargin((needsMarks) => {
      if (needsMarks) askSoon();
      // Deferred, because the editor may update while Svelte is rendering.
      queueMicrotask(() => (author = authorAt(view.state, view.state.selection.main.head)));
    });
    const isNew = margin.get(view.state) === undefined;
    view.dispatch({
      effects: isNew ? StateEffect.appendConfig.of(margin.of(extension)) : margin.reconfigure(extension),
    });
    void ask();
    return () => {
      isShown = false;
      clearTimeout(timer);
      view.dispatch({ effects: margin.reconfigure([]) });
    };
  });

  // Names, colours, the feature level and the language can change independently of the text.
  const appearance = $derived(JSON.stringify([app.member.people, app.member.cluster?.featureLevel, t.unknown]));
  $effect(() => {
    if (appearance !== '') askSoon();
  });

  function askSoon(delayMs = askMs): void {
    if (isShown) timer ??= setTimeout(() => void ask(), delayMs);
  }

  async function ask(): Promise<void> {
    clearTimeout(timer);
    timer = undefined;
    // Prefetch one screen above and below, so that the marks are ready when scrolling.
    const { from, to } = view.viewport;
    const range = { from: Math.max(0, 2 * from - to), to: 2 * to - from };
    const answer = await app.connection.call('history.authors', { note, ...range }).catch(() => null);
    if (!isShown) return;
    if (answer === null) return askSoon(2_000);
    session.catchUp();
    const marks: AuthorMark[] = [];
    for (const { from: anchor, to: head, by } of answer.ranges) {
      const shown = session.toEditor({ epoch: answer.epoch, version: answer.version, anchor, head });
      if (shown === null) return askSoon(); // the editor is at a different version
      const isVisitor = by?.visitor !== undefined;
      const member = isVisitor ? null : by;
      const look = { color: member?.color ?? null, initials: app.member.initialsOf(member?.member ?? '') };
      const name = by === null ? t.unknown : authorName(by);
      marks.push({ from: shown.anchor, to: shown.head, name, ...look, isKnown: by !== null, isVisitor });
    }
    isRecorded = answer.isRecorded;
    view.dispatch({ effects: showAuthors.of(marks) });
  }
</script>

<div class="place">
  <p role="status" data-testid="cursor-author">
    {#if author !== null && author.color !== null}
      <span aria-hidden="true">
        <Face name={author.name} color={author.color} initials={author.initials} size={20} />
      </span>
    {/if}
    {sentence}
  </p>
  <button
    type="button"
    class="link"
    data-testid="hide-authors"
    onclick={() => {
      authorsToggle.isOn = false;
      view.focus();
    }}
  >
    {t.hide}
  </button>
</div>

<style>
  .place {
    position: absolute;
    grid-row: 2 / 3;
    z-index: 3;
    right: 24px;
    bottom: 16px;
    display: flex;
    align-items: center;
    gap: 12px;
    max-width: calc(100% - 48px);
    min-height: 36px;
    padding: 2px 14px;
    border-radius: 18px;
    background: var(--raised);
    box-shadow: var(--float);
    color: var(--ink-2);
  }
  p,
  span {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  button {
    flex: none;
  }
</style>
