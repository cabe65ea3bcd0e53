<!-- A list of read-only notes. Each row expands to show its text. -->
<script lang="ts">
  import type { NoteLine } from '../../../../src/api/contract.ts';
  import { rovingTabIndex } from '../../../ui/input/list-keys.ts';
  import { VirtualList } from '../../../ui/virtual-list.svelte.ts';
  import NoteRow from './NoteRow.svelte';
  import type { ReadOnlyNote } from './read-only-note.ts';

  interface Props {
    notes: readonly NoteLine[];
    /** Shown if there are no notes. */
    none: string;
    read: ReadOnlyNote;
  }
  let { notes, none, read }: Props = $props();
  const virtual = new VirtualList({ items: () => notes, keyOf: ({ note }) => note, estimatedRowPx: 66 });
  /** Kept here, because a row is destroyed when it scrolls out of view. */
  const isOpen = $state<Record<string, boolean>>({});
</script>

{#if notes.length === 0}
  <p class="hint">{none}</p>
{:else}
  <ul {@attach rovingTabIndex}>
    {#each virtual.rows as { item: line, index, attributes } (line.note)}
      <li aria-posinset={index + 1} aria-setsize={notes.length} {...attributes}>
        <NoteRow {line} {read} bind:isOpen={isOpen[line.note]} />
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    border-bottom: 1px solid var(--hair);
  }
  li {
    border-top: 1px solid var(--hair);
  }
</style>
