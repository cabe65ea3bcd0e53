<!-- The card of a doubt: what each side had written, and the choice between these texts and the result. -->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import { on } from 'svelte/events';
  import { withoutCriticMarks } from '../../../../src/notes/text/critic-marks.ts';
  import type { DoubtCard } from '../../../editor/comments/doubts.ts';
  import { activate } from '../../../editor/comments/threads.ts';
  import { editorKeys } from '../../../editor/marks/editor-keys.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import Icon from '../../../ui/Icon.svelte';
  import { shortcutName } from '../../../ui/input/shortcuts.ts';
  import CommentAuthor from '../comments/CommentAuthor.svelte';
  import { explanationOf } from './explanation.ts';
  import { ownWords } from './own-words.ts';

  interface Props {
    view: EditorView;
    card: DoubtCard;
    isActive: boolean;
  }
  let { view, card, isActive }: Props = $props();

  const app = useApp();
  const t = $derived(i18n.messages.doubts);
  const doubt = $derived(card.doubt);
  const result = $derived(withoutCriticMarks(doubt.text));
  const explanation = $derived(explanationOf(doubt, result, t));
  let isSettling = false;

  /** A taken text is one step of the editor's undo history. */
  async function settle(take?: 0 | 1): Promise<void> {
    if (isSettling) return;
    isSettling = true;
    // The card is gone before the call ends.
    const [words, { note, doubt: id }] = [t, doubt];
    const call = (): Promise<unknown> => app.connection.call('doubts.settle', { note, doubt: id, take });
    view.focus();
    await app.toasting(async () => {
      const isReplaced = await app.openNotes.sessionOf(note)?.undoable(call, () => undefined);
      app.toast.show(isReplaced === true ? words.taken(shortcutName(editorKeys.undo)) : words.kept);
    });
    isSettling = false;
  }

  /** The active card moves to its place. So a button does not activate it: it would leave the pointer. */
  function turnTo({ target }: Event): void {
    if (isActive || (target instanceof Element && target.closest('button') !== null)) return;
    view.dispatch({ effects: activate.of({ key: card.key, wantsFocus: false }) });
  }

  function leaveOnEscape(event: KeyboardEvent): void {
    if (event.key !== 'Escape') return;
    event.stopPropagation();
    view.dispatch({ effects: activate.of({ key: null, wantsFocus: false }) });
    view.focus();
  }
</script>

<!-- The card takes the focus itself, so that a typed space chooses nothing. -->
<div
  class="doubt"
  class:active={isActive}
  role="group"
  aria-label={t.title}
  tabindex="-1"
  data-testid="doubt"
  {@attach (element) => on(element, 'click', turnTo)}
  {@attach (element) => on(element, 'keydown', leaveOnEscape)}
>
  <header class="heading"><Icon name="warning" size={16} /><b>{t.title}</b></header>
  <p class="hint">{explanation.summary}</p>
  {#if doubt.isCut}<p class="hint">{t.isCut}</p>{/if}
  {#each [0, 1] as const as side (side)}
    {@const { by, atMs, text } = doubt.sides[side]}
    {@const name = by?.name ?? t.unknown}
    <div class="side" data-testid="doubt-side">
      <header>
        <CommentAuthor {name} />
        <b class="one-line" dir="auto">{name}</b>
        {#if atMs > 0}<time class="hint one-line" title={i18n.time(atMs)}>{i18n.shortTime(atMs)}</time>{/if}
        {#if !doubt.isCut && text !== result}
          <button
            type="button"
            class="button soft"
            aria-label={text === null ? undefined : t.takeOf(name)}
            data-testid="take-side"
            onclick={() => void settle(side)}>{text === null ? t.remove : t.take}</button
          >
        {/if}
      </header>
      {#if text === null}
        <p class="hint">{explanation.absence}</p>
      {:else}
        <p class="written" dir="auto">
          {#each ownWords(text, doubt.sides[side === 0 ? 1 : 0].text) as part, i (i)}
            {#if part.isOwn}<strong>{part.text}</strong>{:else}{part.text}{/if}
          {/each}
        </p>
      {/if}
    </div>
  {/each}
  <button type="button" class="button" data-testid="keep-result" onclick={() => void settle()}>{t.keep}</button>
</div>

<style>
  .doubt,
  .side {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 4px;
  }
  .doubt {
    gap: 6px;
    padding: 10px 12px 12px;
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
  }
  .heading {
    color: var(--warn);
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
    background: var(--warn-soft);
  }
  /* The time gives way before the name. */
  time {
    flex-shrink: 100;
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
  .doubt:not(.active) .written {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
    line-clamp: 3;
  }
</style>
