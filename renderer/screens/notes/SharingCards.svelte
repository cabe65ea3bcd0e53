<!-- Says why visitors cannot see a note yet. It appears below the text, so that the text does not move. -->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import PausedShare from './PausedShare.svelte';
  import WaitingShare from './WaitingShare.svelte';

  /** `title` is set instead of `view` if the note is not visible. */
  let { note, title, view, ondone }: { note: string; title?: string; view?: EditorView | null; ondone: () => void } =
    $props();
</script>

<div class="place" role="status">
  <WaitingShare {note} {title} {ondone} />
  {#if view}<PausedShare {note} {view} />{/if}
</div>

<style>
  .place {
    /* A row below the text, so that the card covers no field. */
    grid-row: 4;
    justify-self: center;
    width: min(720px, 100% - 32px);
  }
</style>
