<!-- The rows of the bin, with their filter and selection. Actions only apply to the selected notes that the filter shows. -->
<script lang="ts">
  import type { BinLine } from '../../../src/api/contract.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { previewBelowTitle } from '../../review/plain-preview.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { changeEach } from '../../state/organizing/note-actions.ts';
  import { NoteSelection } from '../../state/organizing/note-selection.svelte.ts';
  import { gridKeys } from '../../ui/input/grid-keys.ts';
  import Face from '../../ui/people/Face.svelte';
  import { leadsToResults } from '../../ui/input/list-keys.ts';
  import { VirtualList } from '../../ui/virtual-list.svelte.ts';
  import { command } from '../commands/commands.ts';
  import { deletionSentence } from './deletion-sentence.ts';

  let { notes }: { notes: readonly BinLine[] } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  /** Ignores case, accents and character width. */
  const fold = (text: string): string => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
  let filter = $state('');
  const words = $derived(fold(filter).split(/\s+/).filter(Boolean));
  const searched = $derived(
    notes.map((line) => ({ line, text: fold(`${line.title} ${line.preview} ${line.deletedBy}`) })),
  );
  const shown = $derived(
    words.length === 0
      ? notes
      : searched.filter(({ text }) => words.every((word) => text.includes(word))).map(({ line }) => line),
  );
  const ids = $derived(shown.map(({ note }) => note));
  const selection = new NoteSelection();
  const selected = $derived(selection.among(() => ids));
  const isAllSelected = $derived(selected.length > 0 && selected.length === ids.length);
  const virtual = new VirtualList({
    items: () => shown,
    keyOf: ({ note }) => note,
    estimatedRowPx: 70,
  });
  let list = $state.raw<HTMLElement | null>(null);

  function tick(event: MouseEvent & { currentTarget: HTMLInputElement }, note: string): void {
    if (event.shiftKey) selection.extendTo(note, null, ids);
    else selection.toggle(note, null);
    // A range can include a box that the click has just cleared.
    event.currentTarget.checked = selection.has(note);
  }

  async function restoreSelected(): Promise<void> {
    const chosen = [...selected];
    if (!(await app.shares.allows({ type: 'restore-notes', notes: chosen }))) return;
    const restored = await changeEach(chosen, (note) => app.connection.call('bin.restore', { note }));
    selection.set(chosen.filter((note) => !restored.includes(note)));
    app.toast.show(t.bin.restored(restored.length));
  }
</script>

<div class="tools">
  <label>
    <input
      type="checkbox"
      class="tick-box"
      aria-label={t.bin.selectAll}
      title={t.bin.selectAll}
      checked={isAllSelected}
      indeterminate={selected.length > 0 && !isAllSelected}
      disabled={ids.length === 0}
      data-testid="bin-select-all"
      onchange={() => selection.set(isAllSelected ? [] : ids)}
    />
  </label>
  <input
    class="input"
    type="search"
    maxlength="200"
    aria-label={t.bin.filter}
    placeholder={t.bin.filter}
    data-testid="bin-filter"
    bind:value={filter}
    {@attach leadsToResults(() => list)}
  />
  {#if selected.length > 0}
    {const erase = $derived(command(app, 'erase', { notes: selected }))}
    <div class="selected" data-testid="bin-selection">
      <span role="status">{t.list.selected(selected.length)}</span>
      <button
        type="button"
        class="button soft"
        data-testid="restore-selected"
        onclick={() => void app.toast.catching(restoreSelected)}
      >
        {t.bin.restore}
      </button>
      {#if app.deletion.canErase}
        <button type="button" class="button danger" data-testid="erase-selected" onclick={erase.run}>
          {erase.label}
        </button>
      {/if}
    </div>
  {/if}
</div>
{#if shown.length === 0}
  <p class="none" role="status">{t.bin.noMatch}</p>
{:else}
  <ul bind:this={list} {@attach gridKeys}>
    {#each virtual.rows as { item: line, index, attributes } (line.note)}
      {const title = $derived(line.title === '' ? t.notes.untitled : line.title)}
      <li data-testid="bin-item" aria-posinset={index + 1} aria-setsize={shown.length} {...attributes}>
        <label>
          <input
            type="checkbox"
            class="tick-box"
            aria-label={t.bin.select(title)}
            checked={selection.has(line.note)}
            data-testid="bin-select"
            onclick={(event) => tick(event, line.note)}
          />
        </label>
        <button
          type="button"
          class="open"
          aria-haspopup="dialog"
          data-testid="preview-note"
          onclick={() => (app.bin.previewed = line.note)}
        >
          <Face
            name={line.deletedBy}
            color={app.member.colorOf(line.deletedByMember, line.deletedBy)}
            initials={app.member.initialsOf(line.deletedByMember, line.deletedBy)}
            size={30}
          />
          <span class="words">
            <strong dir="auto">{title}</strong>
            <small>{deletionSentence(line, app.member)}</small>
            <span class="start">{previewBelowTitle(line) || t.notes.noText}</span>
          </span>
        </button>
        <button
          type="button"
          class="button"
          aria-label={t.bin.restoreNamed(title)}
          data-testid="restore-note"
          onclick={() => void app.deletion.restoreAndOpen(line.note)}
        >
          {t.bin.restore}
        </button>
      </li>
    {/each}
  </ul>
{/if}

<style>
  .tools {
    position: sticky;
    top: -20px;
    z-index: 1;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 6px;
    padding: 8px 0;
    background: var(--paper);
  }
  .input {
    flex: 1 1 160px;
    width: auto;
    min-width: 0;
  }
  .selected {
    display: flex;
    align-items: center;
    gap: 8px;
    margin-inline-start: auto;
    padding-inline-start: 8px;
    color: var(--ink-2);
  }
  label {
    display: grid;
    place-items: center;
    width: 32px;
    height: 36px;
  }
  label input {
    cursor: pointer;
  }
  .none {
    padding: 14px 0 22px;
    color: var(--ink-3);
  }
  ul {
    margin-bottom: 14px;
    border-bottom: 1px solid var(--hair);
  }
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    gap: 6px;
    padding: 5px 0;
    border-top: 1px solid var(--hair);
  }
  /* Keeps a focused control clear of the sticky tools. */
  li,
  li :is(input, button) {
    scroll-margin-top: 110px;
  }
  .open {
    display: grid;
    grid-template-columns: 30px minmax(0, 1fr);
    align-items: center;
    gap: 14px;
    padding: 8px;
    border: 0;
    border-radius: var(--radius-small);
    background: none;
    text-align: start;
  }
  .open:hover {
    --ink-3: var(--ink-2);
    background: var(--hover);
  }
  .words {
    overflow-wrap: anywhere;
  }
  strong {
    font-size: 15px;
    font-weight: 600;
  }
  small {
    margin-inline-start: 8px;
    color: var(--ink-3);
    font-size: 12.5px;
  }
  .start {
    display: block;
    overflow: hidden;
    color: var(--ink-3);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
