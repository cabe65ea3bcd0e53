<!-- Names the notes that a link withholds because of their remarks, and says how to resume them. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import type { AnyLink } from '../../state/notes/shares-state.svelte.ts';

  let { link }: { link: AnyLink } = $props();
  const { notes } = useApp();
  const t = $derived(i18n.messages);
  const pauses = $derived(link.pauses ?? []);
  const reasons = $derived([...new Set(pauses.map(({ reason }) => reason))]);
  const titleOf = (note: string): string => notes.find(note)?.title || t.notes.untitled;
</script>

{#each reasons as reason (reason)}
  {const titles = $derived(pauses.filter((pause) => pause.reason === reason).map(({ note }) => titleOf(note)))}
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
