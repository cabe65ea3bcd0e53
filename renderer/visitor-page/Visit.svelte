<!-- Shows one link's note list or note, or explains why it can't. -->
<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import type { LinkKeys } from '../../src/visitor-channel/link-keys.ts';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import { openDialogs } from '../ui/dialogs/open-dialogs.ts';
  import Spinner from '../ui/feedback/Spinner.svelte';
  import Toast from '../ui/feedback/Toast.svelte';
  import { watch } from '../ui/watch.svelte.ts';
  import Obstacle from './frame/Obstacle.svelte';
  import PhotoWarnings from './frame/PhotoWarnings.svelte';
  import TextsToCopy from './frame/TextsToCopy.svelte';
  import NoteScreen from './note/NoteScreen.svelte';
  import SharedNotes from './SharedNotes.svelte';
  import { VisitState } from './state/visit-state.svelte.ts';
  import type { TextToCopy } from './state/visitor-notes.svelte.ts';

  interface Props {
    keys: LinkKeys;
    name: string;
    /** The text that this tab could not store before it restarted. */
    unstored: readonly TextToCopy[];
    onrestart: (unstored: readonly TextToCopy[]) => void;
  }
  let { keys, name, unstored, onrestart }: Props = $props();

  const visit = new VisitState(untrack(() => keys));
  visit.text.offer(untrack(() => unstored));
  const { link, notes, photos, unsent } = visit;
  const t = $derived(i18n.messages.visitorPage);
  const line = $derived(visit.shownNote === null ? null : notes.find(visit.shownNote));

  watch(
    () => name,
    (greeted) => link.connect(greeted),
  );
  watch(
    () => openDialogs.size,
    (count) => count > 0 && visit.history.letBackCloseDialog(),
  );
  watch(
    () => visit.isUploading,
    (isUploading) => (isUploading ? undefined : visit.waitingEditors.closeSoon()),
  );
  $effect(() => unsent.storeForNextPage());
  onDestroy(() => visit.stop());

  /** Prompts before closing a tab with a photo on its way, or text that the browser refused to store. */
  function beforeUnload(event: BeforeUnloadEvent): void {
    unsent.store();
    if (!unsent.isStored || visit.isUploading) event.preventDefault();
  }

  function onStorage(): void {
    link.yieldToNewerTab();
    if (link.standing === 'replaced') unsent.store();
    else unsent.takeHandedOver();
  }

  function continueHere(): void {
    onrestart(unsent.isStored ? [] : unsent.all);
  }
</script>

<svelte:window
  onpopstate={() => visit.history.follow()}
  onstorage={onStorage}
  onbeforeunload={beforeUnload}
  onblur={() => unsent.store()}
  onpagehide={() => unsent.store()}
/>
<svelte:document onvisibilitychange={() => unsent.store()} />

{#snippet leftOut(texts: readonly TextToCopy[], hint: string)}
  <PhotoWarnings {photos} />
  <TextsToCopy {texts} {hint} />
{/snippet}

{#if link.standing === 'replaced'}
  <Obstacle kind="replaced">
    <button type="button" class="button primary large" data-testid="continue-here" onclick={continueHere}>
      {t.continueHere}
    </button>
    {#if !unsent.isStored}<TextsToCopy texts={unsent.all} hint={t.unsent.unconfirmed} />{/if}
  </Obstacle>
{:else if link.standing === 'ended' || link.standing === 'overdue'}
  <Obstacle kind={link.standing}>{@render leftOut(unsent.all, t.unsent.copyIt)}</Obstacle>
{:else if notes.order === null && (link.standing === 'unreachable' || link.standing === 'full')}
  <Obstacle kind={link.standing}>{@render leftOut(unsent.all, t.unsent.kept)}</Obstacle>
{:else if notes.order === null}
  <div class="waiting">
    <h1 class="visually-hidden">Raftpad</h1>
    {#if notes.failure === null || notes.failure === 'disconnected'}
      <Spinner label={t.connecting} />
    {:else}
      <p role="alert">{i18n.messages.failures[notes.failure]}</p>
      <button type="button" class="button" onclick={() => void notes.load()}>{i18n.messages.app.tryAgain}</button>
    {/if}
  </div>
{:else if visit.shownNote === null}
  <SharedNotes {visit} />
{:else if line === null}
  <Obstacle kind="unshared">
    {#if visit.hasList}
      <button type="button" class="button primary large" data-testid="to-list" onclick={() => visit.show(null)}>
        {t.toList}
      </button>
    {/if}
    {@render leftOut(unsent.stranded, t.unsent.closed)}
  </Obstacle>
{:else}
  <!-- Keyed by language too, because an editor only reads its translations when it is created. -->
  {#key `${line.note} ${i18n.language}`}<NoteScreen {visit} note={line.note} />{/key}
{/if}
<Toast toast={visit.toast} />

<style>
  .waiting {
    display: grid;
    gap: 12px;
    justify-items: center;
    margin: auto;
    padding: 24px;
  }
</style>
