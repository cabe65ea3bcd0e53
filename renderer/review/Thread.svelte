<!-- A thread's comments, its resolve or accept and reject buttons, and a reply field while it is active. -->
<script lang="ts">
  import type { EditorState, TransactionSpec } from '@codemirror/state';
  import type { EditorView } from '@codemirror/view';
  import { on } from 'svelte/events';
  import type { NoteComment } from '../../src/notes/text/critic-marks.ts';
  import { readRewording } from '../../src/text/suggestions.ts';
  import {
    applyStep,
    deleteComment,
    editDraft,
    resolveThread,
    saveEdit,
    sendDraft,
  } from '../editor/comments/commands.ts';
  import { decisionOf } from '../editor/comments/decisions.ts';
  import { sendPendingReplies } from '../editor/comments/send-pending-replies.ts';
  import { setActiveThread, dropDraft, type CommentCard, type CommentEdit } from '../editor/comments/threads.ts';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import Icon from '../ui/Icon.svelte';
  import type { IconName } from '../ui/icons.ts';
  import { useCommentHost } from './comment-host.ts';
  import CommentByline from './CommentByline.svelte';
  import CommentField from './CommentField.svelte';
  import CommentText from './CommentText.svelte';
  import { useReviewers } from './reviewers.ts';
  import SuggestedWords from './SuggestedWords.svelte';
  import SuggestionButtons from './SuggestionButtons.svelte';

  interface Props {
    view: EditorView;
    card: CommentCard;
    isActive: boolean;
    isReadOnly: boolean;
  }
  let { view, card, isActive, isReadOnly }: Props = $props();

  const host = useCommentHost();
  const reviewers = useReviewers();
  const t = $derived(i18n.messages.comments);
  const hasField = $derived(isActive && !isReadOnly);
  const unsent = $derived(card.edit?.text ?? card.draft);
  const firstText = $derived(card.comments[0]?.text ?? '');
  const rewording = $derived(readRewording({ text: firstText }));
  const reviewer = $derived(rewording === null ? undefined : card.comments[0]?.signature?.name);
  const isSavedSuggestion = $derived(card.replaces !== '');
  const decision = $derived(rewording && decisionOf(view.state, card.key));
  const isOutdated = $derived(decision?.isOutdated === true);
  const hasOtherHalf = $derived((decision?.keys.length ?? 0) > 1);
  const hasButtons = $derived(!isReadOnly && card.status === 'open' && card.edit === null);
  /** Keeps showing a comment that is being edited, even if someone else changes or deletes it. */
  const comments = $derived.by(() => {
    const edited = card.edit?.comment;
    const isGone = edited !== undefined && card.comments.every(({ source }) => source !== edited.source);
    return isGone ? [...card.comments, edited] : card.comments;
  });

  /** Clicking a button or link does not activate the card, because it would then move out from under the pointer. */
  function turnTo({ target }: Event): void {
    if (isActive || (target instanceof Element && target.closest('button, a') !== null)) return;
    const isSelecting = document.getSelection()?.isCollapsed === false;
    view.dispatch({ effects: setActiveThread.of({ key: card.key, wantsFocus: !isSelecting }) });
  }

  function send(): void {
    const time = new Date().toISOString().replace(/\.\d+/, '');
    if (applyStep(view, (state) => sendDraft(state, card.key, host.sign(time)))) discard();
  }

  function discard(): void {
    view.dispatch({ effects: dropDraft.of(card.key) });
    view.focus();
  }

  /** Keeps any draft text, which only the Cancel button discards. */
  function leave(): void {
    if (card.draft === '') discard();
    view.dispatch({ effects: setActiveThread.of({ key: null, wantsFocus: false }) });
    view.focus();
  }

  /** A field handles Escape itself. */
  function leaveOnEscape(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || event.target instanceof HTMLTextAreaElement) return;
    event.preventDefault();
    if (card.edit === null) leave();
    else view.focus();
  }

  function beginEdit(comment: NoteComment): void {
    const focus = setActiveThread.of({ key: card.key, wantsFocus: true });
    view.dispatch(editDraft(card, { edit: { comment, text: comment.text } }), { effects: focus });
  }

  function save({ comment, text }: CommentEdit): void {
    if ([text, text.trim()].includes(comment.text) || applyStep(view, (state) => saveEdit(state, card.key))) endEdit();
  }

  function endEdit(): void {
    view.dispatch(editDraft(card, { edit: null }));
    view.focus();
  }

  function resolve(): void {
    sendPendingReplies(view, [card.key], host);
    remove((state) => resolveThread(state, card.key), 'resolved');
  }

  function remove(step: (state: EditorState) => TransactionSpec, removal: 'deleted' | 'resolved'): void {
    applyStep(view, step);
    view.focus();
    host.announce(removal);
  }

  /** Closes an empty new comment when focus moves elsewhere, but not when the whole window loses focus. */
  function left({ currentTarget, relatedTarget }: FocusEvent & { currentTarget: HTMLElement }): void {
    const staysInside = relatedTarget instanceof Node && currentTarget.contains(relatedTarget);
    const { key, status } = card;
    if (status !== 'open' && unsent === card.replaces && !staysInside && document.hasFocus())
      queueMicrotask(() => view.dispatch({ effects: dropDraft.of(key) }));
  }
</script>

{#snippet button(icon: IconName, label: string, testId: string, onclick: () => void, decides = false)}
  <button
    type="button"
    class="button quiet square"
    aria-label={label}
    title={label}
    data-decides={decides ? '' : undefined}
    data-testid={testId}
    {onclick}
  >
    <Icon name={icon} size={16} />
  </button>
{/snippet}

<div
  class={['thread', { active: isActive, suggestion: rewording !== null || isSavedSuggestion }]}
  role="group"
  aria-label={rewording !== null || isSavedSuggestion ? t.suggestions.card : t.thread}
  style:--ring={reviewer === undefined ? undefined : reviewers.colorOf(reviewer)}
  tabindex="-1"
  data-testid="comment-thread"
  onfocusout={left}
  {@attach (element) => on(element, 'click', turnTo)}
  {@attach (element) => on(element, 'keydown', leaveOnEscape)}
>
  {#each comments as comment, index (comment.source)}
    {const { signature } = $derived(comment)}
    {const edit = $derived(hasField && card.edit?.comment.source === comment.source ? card.edit : null)}
    <div class="comment" data-testid="comment">
      <header>
        <CommentByline {signature} />
        {#if hasButtons}
          <span class="buttons">
            {#if signature !== null && host.isOwn(signature)}
              <span class="own">
                {#if readRewording(comment) === null}
                  {@render button('pen', t.edit, 'edit-comment', () => beginEdit(comment))}
                {/if}
                {@render button('trash', t.delete, 'delete-comment', () =>
                  remove((state) => deleteComment(state, card.key, comment), 'deleted'),
                )}
              </span>
            {/if}
            {#if index === 0 && rewording === null && host.mayDecide}
              {@render button('check', t.resolve, 'resolve-comment', resolve, true)}
            {/if}
          </span>
        {/if}
      </header>
      {#if edit === null && index === 0 && rewording !== null}
        <div class="proposal">
          <SuggestedWords {rewording} by={signature?.name} />
          {#if hasOtherHalf}<p class="hint" data-testid="linked-suggestion">{t.suggestions.linked}</p>{/if}
          {#if isOutdated}<p class="hint" data-testid="outdated-suggestion">{t.suggestions.outdated}</p>{/if}
          {#if decision?.isUnsent}<p class="hint" data-testid="unsent-suggestion">{t.mode.unsent}</p>{/if}
          {#if hasButtons && host.mayDecide}
            <SuggestionButtons {view} key={card.key} {isOutdated} {isActive} />
          {/if}
        </div>
      {:else if edit === null}
        <CommentText text={comment.text} isShortened={!isActive} />
      {:else}
        <CommentField
          text={edit.text}
          label={t.edit}
          action={t.save}
          oninput={(text: string) => view.dispatch(editDraft(card, { edit: { comment, text } }))}
          onsend={() => save(edit)}
          oncancel={endEdit}
          onescape={() => (edit.text === comment.text ? endEdit() : view.focus())}
        />
      {/if}
    </div>
  {/each}
  {#if card.lostPassage !== undefined}
    <p class="hint" role="status" data-testid="passage-lost">{t.passageLost}</p>
  {:else if card.status === 'resolved'}
    <p class="hint" role="status">{t.resolvedMeanwhile}</p>
  {/if}
  {#if isSavedSuggestion}
    <p class="hint" data-testid="unsent-comment">{t.mode.unsent}</p>
    <SuggestedWords rewording={{ before: card.replaces, after: card.draft }} />
    <div class="actions">
      <button type="button" class="button quiet" onclick={discard}>{i18n.messages.app.cancel}</button>
      <button type="button" class="button primary" disabled={isReadOnly} data-testid="send-comment" onclick={send}>
        {t.suggestions.send}
      </button>
    </div>
  {:else if hasField && card.edit === null}
    {const isNew = $derived(card.status === 'new')}
    <CommentField
      text={card.draft}
      label={isNew ? t.write : t.reply}
      action={isNew ? t.send : card.draft === '' && card.status === 'open' ? null : t.reply}
      oninput={(draft: string) => view.dispatch(editDraft(card, { draft }))}
      onsend={send}
      oncancel={discard}
      onescape={leave}
    />
  {:else if !hasField && (unsent !== '' || card.status === 'new')}
    <p class={['hint unsent', { 'one-line': !isActive }]} dir="auto" data-testid="unsent-comment">{t.unsent(unsent)}</p>
  {/if}
</div>

<style>
  .thread,
  .comment {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 4px;
  }
  .thread {
    gap: 8px;
    padding: 10px 12px;
    border-radius: 10px;
    background: var(--raised);
    box-shadow: 0 0 0 1px var(--line);
    cursor: pointer;
  }
  .active {
    box-shadow:
      0 0 0 1px var(--ring, var(--gold)),
      var(--float);
    cursor: auto;
  }
  .suggestion {
    --ring: var(--accent);
  }
  header {
    display: flex;
    align-items: center;
    gap: 6px;
    height: 22px;
  }
  /* A short correction shares its row with the buttons, so that crowded cards stay close to their passages. */
  .proposal {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 8px;
  }
  .proposal > :global(p) {
    flex: auto;
    min-width: 0;
  }
  .proposal > :global(.hint) {
    width: 100%;
  }
  .active .unsent {
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
  .actions {
    display: flex;
    justify-content: end;
    gap: 4px;
  }
  .buttons,
  .own {
    display: flex;
  }
  .buttons {
    margin-inline: auto -8px;
  }
  .buttons .button {
    width: 28px;
    min-height: 32px;
  }
  .thread:not(.active, :hover, :focus-within) .own {
    width: 0;
    overflow: clip;
    opacity: 0;
  }
</style>
