<!-- Names the notes that a link withholds because of their remarks, and says how to resume them. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import type { AnyLink } from '../../state/notes/shares-state.svelte.ts';

  let { link }: { link: AnyLink } = $props();
  const { notes } = useApp();
  const t = $derived(i18n.messages);
  const byReason = $derived(Map.groupBy(link.pauses ?? [], ({ reason }) => reason));
</script>

{#each byReason as [reason, pauses] (reason)}
  {@const titles = pauses.map(({ note }) => notes.find(note)?.title || t.notes.untitled)}
  <p role="status" data-testid="paused-notes">{t.sharing.paused.notes[reason](titles)}</p>
{/each}

<style>
  p {
    padding: 8px 12px;
    border-radius: 8px;
    background: var(--warn-soft);
    color: var(--ink);
  }
</style>
