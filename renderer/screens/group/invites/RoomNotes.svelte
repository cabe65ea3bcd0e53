<!-- The group's notes, each with a checkbox. -->
<script lang="ts">
  import type { SvelteSet } from 'svelte/reactivity';
  import type { NoteLine } from '../../../../src/api/contract.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { previewBelowTitle } from '../../../review/plain-preview.ts';
  import { TitleOrder } from '../../../state/notes/title-order.ts';
  import { gridKeys } from '../../../ui/input/grid-keys.ts';
  import { leadsToResults } from '../../../ui/input/list-keys.ts';
  import { VirtualList } from '../../../ui/virtual-list.svelte.ts';

  let { notes, ticked }: { notes: readonly NoteLine[]; ticked: SvelteSet<string> } = $props();
  const t = $derived(i18n.messages);
  const words = $derived(t.backup.list);
  /** A shorter list fits on the screen. */
  const filteredFrom = 6;
  let filter = $state('');
  let list = $state.raw<HTMLElement | null>(null);

  const byTitle = $derived(new TitleOrder(new Intl.Collator(i18n.language, { numeric: true })));
  // By title, because a list by time would move under the pointer while colleagues type.
  const sorted = $derived(byTitle.sorted(notes));
  const shown = $derived(sorted.filter(({ title }) => title.toLowerCase().includes(filter.trim().toLowerCase())));
  const countTicked = (lines: readonly NoteLine[]): number => lines.filter(({ note }) => ticked.has(note)).length;
  const tickedShown = $derived(countTicked(shown));
  const virtual = new VirtualList({ items: () => shown, keyOf: ({ note }) => note, estimatedRowPx: 32 });

  function tick(lines: readonly NoteLine[], isTicked: boolean): void {
    for (const { note } of lines) {
      if (isTicked) ticked.add(note);
      else ticked.delete(note);
    }
  }
</script>

<div class="tools">
  <label>
    <input
      type="checkbox"
      class="tick-box"
      checked={tickedShown > 0}
      indeterminate={tickedShown > 0 && tickedShown < shown.length}
      data-testid="tick-all"
      onchange={({ currentTarget }) => tick(shown, currentTarget.checked)}
    />
    {words.picked(countTicked(notes), notes.length)}
  </label>
  {#if notes.length >= filteredFrom}
    <input
      type="search"
      class="input"
      aria-label={words.filter}
      placeholder={words.filter}
      bind:value={filter}
      onkeydown={(event) => event.key === 'Enter' && event.preventDefault()}
      {@attach leadsToResults(() => list)}
    />
  {/if}
</div>
<ul aria-label={t.invite.room.newGroup.notes} bind:this={list} {@attach gridKeys}>
  {#each virtual.rows as { item: line, attributes } (line.note)}
    <li {...attributes} data-testid="room-note">
      <label>
        <input
          type="checkbox"
          class="tick-box"
          checked={ticked.has(line.note)}
          onchange={({ currentTarget }) => tick([line], currentTarget.checked)}
        />
        <bdi class="one-line">{line.title || t.notes.untitled}</bdi>
        <bdi class="hint one-line">{previewBelowTitle(line)}</bdi>
      </label>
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
    margin-bottom: 4px;
  }
  .tools .input {
    width: 50%;
  }
  label {
    min-height: 32px;
    cursor: pointer;
  }
  label .hint {
    flex: 1 1 0;
  }
  ul {
    max-height: max(112px, min(240px, 100vh - 600px));
    /* Leaves room for the focus ring. */
    margin: 0 -6px;
    padding: 0 6px;
    overflow-y: auto;
    border-block: 1px solid var(--hair);
    list-style: none;
  }
  li.hint {
    padding-block: 8px;
  }
</style>
