<!-- Shows who is about to get access to a note. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { DelayedFlag } from '../../ui/delayed-flag.svelte.ts';
  import Audience from '../shared/Audience.svelte';
  import SharingCard from './SharingCard.svelte';

  /** `title` is set if the note is not visible. */
  let { note, title, ondone }: { note: string; title: string | undefined; ondone: () => void } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.sharing.waiting);
  const links = $derived(app.shares.linksAwaiting(note));
  const tags = $derived([...new Set(links.flatMap(({ scope }) => (scope.type === 'tag' ? scope.tag : [])))]);
  const isHeld = $derived(links.every(({ held }) => held?.includes(note)));
  // Debounced, because while typing `#workshop`, the note briefly has the tag `#work`.
  const waits = new DelayedFlag(() => links.length > 0, 600);

  function shareNow(): void {
    void app.toast.catching(() => app.connection.call('visits.shareNow', { notes: [note] }));
    ondone();
  }

  function removeTags(): void {
    for (const tag of tags) void app.tags.removeFrom(tag, [note]);
    ondone();
  }
</script>

{#if waits.holds && links.length > 0}
  <SharingCard testId="waiting-share">
    {#if title !== undefined}<p class="caption one-line" dir="auto">{title}</p>{/if}
    <b>{isHeld ? t.heldTitle : t.title}</b>
    <Audience {links} />
    <p class="hint">{isHeld ? t.heldHint(tags.length > 0) : t.hint}</p>
    {#snippet buttons()}
      {#if tags.length > 0}
        <button type="button" class="button" data-testid="remove-shared-tag" onclick={removeTags}>{t.remove}</button>
      {/if}
      <button type="button" class="button soft" data-testid="share-now" onclick={shareNow}>{t.shareNow}</button>
    {/snippet}
  </SharingCard>
{/if}
