<!-- Notes that can be read, but not changed. Each row unfolds its text. -->
<script lang="ts">
  import type { NoteLine } from '../../../../src/api/contract.ts';
  import NoteRow from './NoteRow.svelte';
  import type { ReadNote } from './read-note.ts';

  interface Props {
    notes: readonly NoteLine[];
    /** Shown if there are no notes. */
    none: string;
    read: ReadNote;
  }
  let { notes, none, read }: Props = $props();
</script>

{#if notes.length === 0}
  <p class="hint">{none}</p>
{:else}
  <ul>
    {#each notes as line (line.note)}<NoteRow {line} {read} />{/each}
  </ul>
{/if}

<style>
  ul {
    border-bottom: 1px solid var(--hair);
  }
</style>
