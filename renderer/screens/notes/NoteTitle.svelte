<!-- The title field. Enter or blur renames the note, and Escape cancels. -->
<script lang="ts">
  import { titleKey } from '../../../src/notes/text/tags-and-links.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import Failure from '../../ui/feedback/Failure.svelte';
  import { watch } from '../../ui/watch.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { titleKeyOf } from '../../state/notes/note-list.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';

  interface Props {
    note: string;
    title: string;
    disabled: boolean;
    ondone: () => void;
  }
  let { note, title, disabled, ondone }: Props = $props();

  const app = useApp();
  const t = $derived(i18n.messages);
  const renaming = new Action();
  /** The title being typed, or null if it is not being edited. */
  const draft = $derived(app.unsent.typedTitle(note));
  let hasFocus = $state(false);
  /** The title that the field had when it got the focus. A rename by someone else must not replace it under the cursor. */
  let held = $state<string | null>(null);
  const shown = $derived(draft ?? held ?? title);
  /** Whether a typed title is left over, because the app quit during typing or the rename failed. */
  const isLeftOver = $derived(draft !== null && !hasFocus && !renaming.busy && !disabled);
  let input: HTMLTextAreaElement;
  const isFresh = $derived(app.notes.fresh === note);
  const key = $derived(titleKey(shown));
  const otherKeys = $derived(new Set(app.notes.order?.filter((line) => line.note !== note).map(titleKeyOf)));
  /** Do not warn about “Untitled”, which all new notes share. */
  const hasNamesake = $derived(key !== '' && key !== titleKey(t.notes.untitled) && otherKeys.has(key));
  /** The note that links to this title resolve to, or null until it is known. */
  let owner = $state.raw<{ readonly key: string; readonly note: string | undefined } | null>(null);
  const isTaken = $derived(hasNamesake && owner?.key === key && owner.note !== note);

  watch(
    () => hasNamesake && [key, title],
    () => {
      if (!hasNamesake) return;
      const asked = key;
      app.connection.call('links.targets', { title: asked }).then(
        ({ targets }) => (owner = { key: asked, note: targets[0]?.note }),
        () => (owner = null),
      );
    },
  );
  watch(
    () => isFresh,
    () => {
      if (isFresh && app.notes.selected === note) input.focus();
    },
  );
  // A new note's title arrives just after its field appears. Select it, so that typing replaces it.
  watch(
    () => [shown, isFresh],
    () => {
      if (isFresh && draft === null && document.activeElement === input) input.select();
    },
  );
  $effect(() => {
    if (hasFocus && title !== '') held ??= title;
  });
  // The previous page may have closed before its rename was acknowledged.
  watch(
    () => isLeftOver && wantedTitle() === title,
    (isSaved) => {
      if (isSaved) cancel();
    },
  );

  const wantedTitle = (): string => draft?.replace(/\s+/g, ' ').trim() ?? '';

  async function rename(): Promise<void> {
    const wanted = wantedTitle();
    if (wanted === '' || wanted === title) return app.unsent.keepTitle(note, null);
    // Keep the typed title if the rename fails, or if the user has typed more since.
    const sent = draft;
    const isRenamed = await renaming.run(() => app.notes.rename(note, wanted));
    // `draft` is no longer updated if the user has opened another note.
    if (!isRenamed || app.unsent.typedTitle(note) !== sent) return;
    app.unsent.keepTitle(note, null);
    if (held !== null) held = wanted;
  }

  function cancel(): void {
    app.unsent.keepTitle(note, null);
    held = null;
    renaming.clear();
  }

  function blurred(): void {
    hasFocus = false;
    held = null;
    if (!disabled) void rename();
  }

  function keydown(event: KeyboardEvent): void {
    if (event.isComposing) return;
    if (event.key === 'Enter') {
      event.preventDefault();
      // Renames the note even if its text is not open yet.
      input.blur();
      ondone();
    } else if (event.key === 'Escape') cancel();
  }
</script>

<!-- The copy in `data-value` makes the field grow to fit its text. -->
<div class="field" data-value="{shown} ">
  <textarea
    bind:this={input}
    rows="1"
    dir="auto"
    maxlength="200"
    aria-label={t.notes.title}
    placeholder={t.notes.untitled}
    autocomplete="off"
    spellcheck="false"
    {disabled}
    data-testid="note-title"
    value={shown}
    oninput={(event) => app.unsent.keepTitle(note, event.currentTarget.value)}
    onfocus={() => (hasFocus = true)}
    onblur={blurred}
    onkeydown={keydown}
  ></textarea>
</div>
<div role="status">
  {#if isLeftOver}
    <p class="remark" data-testid="unsent-title">
      {t.notes.unsentTitle(title || t.notes.untitled)}
      <button type="button" class="link" data-testid="save-title" onclick={() => void rename().then(ondone)}>
        {t.comments.save}
      </button>
      <button
        type="button"
        class="link"
        data-testid="discard-title"
        onclick={() => {
          cancel();
          ondone();
        }}
      >
        {t.notes.discardUnsent}
      </button>
    </p>
  {:else if isTaken}
    <p class="remark" data-testid="title-taken">{t.organizing.titleTaken}</p>
  {/if}
</div>
<Failure of={renaming} />

<style>
  .field {
    display: grid;
    margin-bottom: 22px;
  }
  .field::after {
    content: attr(data-value);
    visibility: hidden;
    white-space: pre-wrap;
  }
  .field::after,
  textarea {
    grid-area: 1 / 1;
    padding: 0;
    font: 700 var(--text-title) / 1.2 var(--sans);
    letter-spacing: -0.022em;
    overflow-wrap: anywhere;
  }
  textarea {
    border: 0;
    outline: 0;
    background: none;
    color: var(--ink);
    overflow: hidden;
    resize: none;
  }
  .remark {
    margin: -16px 0 18px;
    color: var(--ink-2);
    font-size: 13px;
  }
  .remark button {
    margin-inline-start: 8px;
  }
  textarea::placeholder {
    color: var(--ink-3);
    opacity: 1;
  }
</style>
