<!-- The card for a conflict or merge warning. Shows what each side wrote, and lets the user choose. -->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import { on } from 'svelte/events';
  import { setActiveThread } from '../editor/comments/threads.ts';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import Icon from '../ui/Icon.svelte';
  import CommentAuthor from './CommentAuthor.svelte';
  import { markUniqueWords } from './mark-unique-words.ts';

  interface Answer {
    readonly testId: string;
    readonly choose: () => void;
  }

  interface Side {
    readonly name: string;
    /** Replaces the name if both sides are the user's. The time then gets its own line, because it matters more. */
    readonly label?: string | undefined;
    /** 0 if unknown. */
    readonly atMs: number;
    /** Null if this side had no such text. */
    readonly text: string | null;
    readonly answer: Answer | null;
  }

  interface Props {
    view: EditorView;
    key: string;
    isActive: boolean;
    title: string;
    hints: readonly string[];
    sides: readonly Side[];
    /** The placeholder for a side without text. */
    absence?: string;
    /** The answer that prefers neither side. */
    neither: (Answer & { readonly label: string }) | null;
    testId: string;
  }
  let { view, key, isActive, title, hints, sides, absence = '', neither, testId }: Props = $props();
  const t = $derived(i18n.messages.warnings);

  /** Clicking a button does not activate the card, because it would then move out from under the pointer. */
  function turnTo({ target }: Event): void {
    if (isActive || (target instanceof Element && target.closest('button') !== null)) return;
    view.dispatch({ effects: setActiveThread.of({ key, wantsFocus: false }) });
  }

  function leaveOnEscape(event: KeyboardEvent): void {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    view.dispatch({ effects: setActiveThread.of({ key: null, wantsFocus: false }) });
    view.focus();
  }
</script>

<!-- The card itself takes focus, so that typing a space cannot press a button. -->
<div
  class={['question', { active: isActive }]}
  role="group"
  aria-label={title}
  tabindex="-1"
  data-testid={testId}
  {@attach (element) => on(element, 'click', turnTo)}
  {@attach (element) => on(element, 'keydown', leaveOnEscape)}
>
  <header class="heading"><Icon name="warning" size={16} /><b>{title}</b></header>
  {#each hints as hint (hint)}<p class="hint">{hint}</p>{/each}
  {#each sides as { name, label, atMs, text, answer }, side (side)}
    {const other = $derived(sides[1 - side]?.text ?? null)}
    <div class="side" data-testid="question-side">
      <header>
        <CommentAuthor {name} />
        <div class={['who', { stacked: label !== undefined }]}>
          <b class="one-line" dir="auto">{label ?? name}</b>
          {#if atMs > 0}<time class="hint one-line" title={i18n.time(atMs)}>{i18n.shortTime(atMs)}</time>{/if}
        </div>
        {#if answer !== null}
          <button
            type="button"
            class="button soft"
            aria-label={text === null ? undefined : t.takeOf(label ?? name)}
            data-decides
            data-testid={answer.testId}
            onclick={answer.choose}
          >
            {text === null ? t.remove : t.take}
          </button>
        {/if}
      </header>
      {#if text === null}
        <p class="hint">{absence}</p>
      {:else}
        <p class="written" dir="auto">
          {#each markUniqueWords(text, other) as part, i (i)}
            {#if part.isOwn}<strong>{part.text}</strong>{:else}{part.text}{/if}
          {/each}
        </p>
      {/if}
    </div>
  {/each}
  {#if neither !== null}
    <button type="button" class="button" data-decides data-testid={neither.testId} onclick={neither.choose}>
      {neither.label}
    </button>
  {/if}
</div>

<style>
  .question,
  .side {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 4px;
  }
  .question {
    gap: 6px;
    padding: 10px 12px 12px;
    border-radius: 10px;
    background: var(--raised);
    box-shadow: 0 0 0 1px var(--line);
  }
  .active {
    box-shadow:
      0 0 0 1px var(--candidate),
      var(--float);
  }
  header {
    display: flex;
    align-items: center;
    gap: 6px;
  }
  .heading {
    color: var(--candidate);
  }
  .side {
    padding-block: 8px 2px;
    border-top: 1px solid var(--hair);
  }
  b,
  strong {
    font-weight: 600;
  }
  strong {
    background: var(--candidate-soft);
  }
  .who {
    flex: 1;
    display: flex;
    align-items: center;
    gap: 0 6px;
    min-width: 0;
  }
  .stacked {
    display: grid;
    line-height: 1.3;
  }
  /* The time only gets the space that the name leaves. */
  time {
    flex: 1 1 0;
    max-width: max-content;
  }
  .side .button {
    flex: none;
    min-height: 32px;
    margin-inline-start: auto;
    padding-inline: 10px;
  }
  .written {
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
  .question:not(.active) .written {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
    line-clamp: 3;
  }
</style>
