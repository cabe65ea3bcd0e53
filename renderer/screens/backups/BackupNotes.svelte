<!-- The notes that a backup could add, each with a checkbox and a preview. -->
<script lang="ts">
  import type { SvelteSet } from 'svelte/reactivity';
  import type { BackupNoteLine } from '../../../src/api/import-export/backups.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { gridKeys } from '../../ui/input/grid-keys.ts';
  import { leadsToResults } from '../../ui/input/list-keys.ts';
  import { VirtualList } from '../../ui/virtual-list.svelte.ts';
  import BackupPreview from './BackupPreview.svelte';

  interface Props {
    ticket: string;
    notes: readonly BackupNoteLine[];
    picked: SvelteSet<string>;
  }
  let { ticket, notes, picked }: Props = $props();
  const t = $derived(i18n.messages);
  const words = $derived(t.backup.list);
  /** A shorter list fits on the screen. */
  const filteredFrom = 6;
  let filter = $state('');
  let previewed = $state<string | null>(null);

  const shown = $derived.by(() => {
    const wanted = filter.trim().toLowerCase();
    const matching = notes.filter(({ title, preview }) => `${title}\n${preview}`.toLowerCase().includes(wanted));
    return matching.toSorted((a, b) => Number(a.differsFrom !== null) - Number(b.differsFrom !== null));
  });
  const pickedShown = $derived(shown.filter(({ note }) => picked.has(note)).length);
  const virtual = new VirtualList({ items: () => shown, keyOf: ({ note }) => note, estimatedRowPx: 52 });
  let list = $state.raw<HTMLElement | null>(null);

  function pick(lines: readonly BackupNoteLine[], isPicked: boolean): void {
    for (const { note } of lines) {
      if (isPicked) picked.add(note);
      else picked.delete(note);
    }
  }
</script>

<div class="tools">
  <label>
    <input
      type="checkbox"
      class="tick-box"
      checked={pickedShown > 0}
      indeterminate={pickedShown > 0 && pickedShown < shown.length}
      data-testid="pick-all"
      onchange={({ currentTarget }) => pick(shown, currentTarget.checked)}
    />
    {words.picked(picked.size, notes.length)}
  </label>
  {#if notes.length >= filteredFrom}
    <input
      type="search"
      class="input"
      aria-label={words.filter}
      placeholder={words.filter}
      data-testid="backup-filter"
      bind:value={filter}
      onkeydown={(event) => event.key === 'Enter' && event.preventDefault()}
      {@attach leadsToResults(() => list)}
    />
  {/if}
</div>
<ul aria-label={words.label} bind:this={list} {@attach gridKeys}>
  {#each virtual.rows as { item: line, attributes } (line.note)}
    {const title = $derived(line.title || t.notes.untitled)}
    <li {...attributes} data-testid="backup-note">
      <label>
        <input
          type="checkbox"
          class="tick-box"
          checked={picked.has(line.note)}
          onchange={({ currentTarget }) => pick([line], currentTarget.checked)}
        />
        <span class="names">
          <b class="one-line">{title}</b>
          <span class="hint one-line">
            {line.isErased ? words.erased : line.differsFrom === null ? words.missing : words.different}
            {#if line.changedAtMs > 0}· {i18n.time(line.changedAtMs)}{/if}
          </span>
        </span>
      </label>
      <button
        type="button"
        class="button"
        aria-label={words.previewOf(title)}
        aria-expanded={previewed === line.note}
        data-testid="preview-note"
        onclick={() => (previewed = previewed === line.note ? null : line.note)}
      >
        {words.preview}
      </button>
      {#if previewed === line.note}<BackupPreview {ticket} {line} {title} />{/if}
    </li>
  {:else}
    <li class="hint">{words.noMatch}</li>
  {/each}
</ul>

<style>
  .tools,
  label {
    display: flex;
    align-items: center;
    gap: 10px;
  }
  .tools {
    justify-content: space-between;
    color: var(--ink);
  }
  .tools .input {
    width: 50%;
  }
  label {
    min-width: 0;
    min-height: 32px;
    cursor: pointer;
  }
  ul {
    max-height: max(160px, 100vh - 420px);
    /* Leaves room for the focus ring. */
    margin: 0 -6px;
    padding: 0 6px;
    overflow-y: auto;
    border-block: 1px solid var(--hair);
    color: var(--ink);
    list-style: none;
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 6px 10px;
    padding: 6px 0;
  }
  .names {
    display: grid;
    min-width: 0;
  }
  b {
    font-weight: 600;
  }
</style>
