<!-- Confirms "Erase now…", after naming the other people who wrote in the notes. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import NeedsMajority from '../shared/NeedsMajority.svelte';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import RemainingCopies from './RemainingCopies.svelte';

  let props: { notes: readonly string[] } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.bin.erasing);
  const notes = untrack(() => [...props.notes]);
  const [first = ''] = notes;
  const title = (app.notes.find(first) ?? app.bin.find(first))?.title || i18n.messages.notes.untitled;
  const erasing = new Action();
  const settleLimitMs = 5_000;
  /** Null until they are known. */
  let writers = $state.raw<readonly string[] | null>(null);

  onMount(() => void erasing.run(loadWriters));

  async function loadWriters(): Promise<readonly string[]> {
    return (writers = (await app.connection.call('bin.previewErase', { notes })).writers);
  }

  async function erase(): Promise<void> {
    // Typing that reached the member after the erasure would become recovered text.
    await app.openNotes.settled(settleLimitMs);
    const named = writers ?? [];
    // If someone else has started writing since the dialog opened, name them and ask again.
    if ((await loadWriters()).some((name) => !named.includes(name))) return;
    await app.connection.call('bin.erase', { notes });
    for (const note of notes) app.panes.close(note);
    app.bin.erasing = null;
    app.toast.show(t.done(notes.length));
  }
</script>

<ConfirmDialog
  title={notes.length === 1 ? t.title(title) : t.titleForSeveral(notes.length)}
  confirmLabel={t.action}
  action={erasing}
  disabled={!app.member.hasMajority}
  onconfirm={() => void erasing.run(erase)}
  onclose={() => (app.bin.erasing = null)}
>
  {#if writers !== null && writers.length > 0}
    <p class="writers" role="alert" data-testid="other-writers">{t.writers(writers, notes.length)}</p>
  {/if}
  <p>{app.groups.isPrivate ? t.privateText(notes.length) : t.text(notes.length)}</p>
  <RemainingCopies />
  <NeedsMajority />
</ConfirmDialog>

<style>
  .writers {
    color: var(--ink);
    font-weight: 600;
  }
</style>
