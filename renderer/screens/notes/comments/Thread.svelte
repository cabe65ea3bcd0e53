<!-- One thread: its comments, a button that resolves it, and the field for a reply. -->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import { on } from 'svelte/events';
  import { editorKeys } from '../../../editor/marks/editor-keys.ts';
  import { editDraft, resolveThread, sendDraft } from '../../../editor/comments/commands.ts';
  import { activate, dropDraft, type CommentCard } from '../../../editor/comments/threads.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import Face from '../../../ui/people/Face.svelte';
  import Icon from '../../../ui/Icon.svelte';
  import { shortcutName } from '../../../ui/input/shortcuts.ts';

  interface Props {
    view: EditorView;
    card: CommentCard;
    isActive: boolean;
    isReadOnly: boolean;
  }
  let { view, card, isActive, isReadOnly }: Props = $props();

  const app = useApp();
  const t = $derived(i18n.messages.comments);
  const isNew = $derived(card.status === 'new');

  /** The active card moves to its passage. So a button does not activate it: the button would leave the pointer. */
  function turnTo(): void {
    if (!isActive) view.dispatch({ effects: activate.of({ key: card.key, wantsFocus: false }) });
  }

  function send(): void {
    const name = app.member.nameOf(app.member.self ?? '');
    const time = new Date().toISOString().replace(/\.\d+/, '');
    const { doc } = view.state;
    view.dispatch(sendDraft(view.state, card.key, { name, time }));
    // The editor refuses a change that makes the note too long.
    if (view.state.doc !== doc) close();
  }

  function close(): void {
    view.dispatch({ effects: dropDraft.of(card.key) });
    view.focus();
  }

  function resolve(): void {
    view.dispatch(resolveThread(view.state, card.key));
    view.focus();
    app.toast.show(t.resolved(shortcutName(editorKeys.undo)));
  }

  function keydown(event: KeyboardEvent): void {
    const sends = event.key === 'Enter' && !event.shiftKey;
    if (event.isComposing || (!sends && event.key !== 'Escape')) return;
    event.preventDefault();
    if (sends) send();
    // Only the button discards written words.
    else if (card.draft === '') close();
    else view.focus();
  }

  /** An empty field for a new comment closes when the person turns away, but not when the window loses the focus. */
  function left({ currentTarget, relatedTarget }: FocusEvent & { currentTarget: HTMLElement }): void {
    const staysInside = relatedTarget instanceof Node && currentTarget.contains(relatedTarget);
    const { key, draft, status } = card;
    if (status !== 'open' && draft === '' && !staysInside && document.hasFocus())
      queueMicrotask(() => view.dispatch({ effects: dropDraft.of(key) }));
  }
</script>

<div
  class="thread"
  class:active={isActive}
  role="group"
  aria-label={t.thread}
  data-testid="comment-thread"
  onfocusout={left}
>
  {#each card.comments as { source, signature, text } (source)}
    <div class="comment" data-testid="comment" {@attach (element) => on(element, 'click', turnTo)}>
      <header>
        {#if signature === null}
          <span class="hint">{t.unsigned}</span>
        {:else}
          {@const atMs = Date.parse(signature.time)}
          {@const person = app.member.people.find(({ name }) => name === signature.name)}
          <Face name={signature.name} color={person?.color ?? 8} initials={person?.initials} size={20} />
          <b class="one-line" dir="auto">{signature.name}</b>
          {#if atMs > 0}
            <time class="hint" datetime={signature.time} title={i18n.time(atMs)}>{i18n.shortTime(atMs)}</time>
          {/if}
        {/if}
      </header>
      <p dir="auto">{text}</p>
    </div>
  {/each}
  {#if card.status === 'resolved'}<p class="hint" role="status">{t.resolvedMeanwhile}</p>{/if}
  {#if !isReadOnly}
    <textarea
      class="input"
      rows={Math.min(8, card.draft.split('\n').length + Math.floor(card.draft.length / 40))}
      dir="auto"
      maxlength="10000"
      aria-label={isNew ? t.write : t.reply}
      placeholder={isNew ? t.write : t.reply}
      data-testid="comment-field"
      value={card.draft}
      oninput={({ currentTarget }) => view.dispatch(editDraft(card, currentTarget.value))}
      onfocus={turnTo}
      onkeydown={keydown}></textarea>
    {#if card.draft !== '' || card.status !== 'open'}
      <div class="actions">
        <button type="button" class="button quiet" onclick={close}>{i18n.messages.app.cancel}</button>
        <button
          type="button"
          class="button primary"
          disabled={card.draft.trim() === ''}
          data-testid="send-comment"
          onclick={send}>{isNew ? t.send : t.reply}</button
        >
      </div>
    {/if}
    {#if card.status === 'open'}
      <button
        type="button"
        class="button quiet square resolve"
        aria-label={t.resolve}
        title={t.resolve}
        data-testid="resolve-comment"
        onclick={resolve}><Icon name="check" /></button
      >
    {/if}
  {/if}
</div>

<style>
  .thread {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    padding: 10px 12px;
    border-radius: 10px;
    background: var(--raised);
    box-shadow: 0 0 0 1px var(--line);
  }
  .active {
    box-shadow:
      0 0 0 1px var(--gold),
      var(--float);
  }
  header {
    display: flex;
    align-items: center;
    gap: 6px;
    padding-inline-end: 24px;
  }
  b {
    font-weight: 600;
  }
  time {
    flex: none;
  }
  .comment p {
    margin-top: 4px;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
    user-select: text;
  }
  textarea {
    min-height: 32px;
    padding-inline: 8px;
    border-radius: var(--radius-small);
    font: inherit;
    resize: none;
  }
  .thread:not(.active) textarea {
    box-shadow: inset 0 0 0 1px var(--line);
  }
  .actions {
    display: flex;
    justify-content: end;
    gap: 4px;
  }
  .resolve {
    position: absolute;
    top: 3px;
    inset-inline-end: 3px;
  }
</style>
