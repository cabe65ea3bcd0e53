<!-- The notes that this laptop kept from a group that it is no longer in. -->
<script lang="ts">
  import type { CopyLine, CopyState } from '../../../../src/api/notes/copies.ts';
  import { onMount } from 'svelte';
  import BackupActions from '../../backups/BackupActions.svelte';
  import Details from '../../../ui/Details.svelte';
  import SoloScreen from '../../shared/SoloScreen.svelte';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import { Action } from '../../../ui/action.svelte.ts';
  import Failure from '../../../ui/feedback/Failure.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import NoteRows from '../read-only/NoteRows.svelte';
  import ReadOnlySection from '../read-only/ReadOnlySection.svelte';
  import type { ReadOnlyNote } from '../read-only/read-only-note.ts';
  import { originOf } from './copy-words.ts';
  import DeleteCopy from './DeleteCopy.svelte';

  interface Props {
    /** Never changes, because each copy gets its own component instance. */
    line: CopyLine;
  }
  let { line }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const words = $derived(t.copies);
  const copy = $derived(line.copy);
  const reading = new Action();
  const asking = new Action();
  const restoring = new Action();
  let opened = $state.raw<CopyState | null>(null);

  const waiting = $derived((opened?.notes ?? []).filter((each) => each.waiting).length);
  const isMember = $derived(app.member.cluster !== null);
  const wasRemoved = $derived(line.by !== null && !line.cameOver);
  const phase = $derived(app.member.status?.phase);
  const hasJustMoved = $derived(phase?.type === 'copied' && phase.copy === copy);
  const nearby = $derived(app.member.nearby?.clusters.find(({ id }) => id === line.clusterId) ?? null);
  const read: ReadOnlyNote = (note) => app.connection.call('copies.read', { copy, note });

  onMount(() => {
    load();
    // The group may erase one of these notes.
    return app.connection.on('bin', load);
  });

  function load(): void {
    void reading.run(async () => {
      opened = await app.connection.call('copies.open', { copy });
    });
  }

  function askAgain(): void {
    if (nearby === null) return;
    const { id: clusterId, epoch } = nearby;
    void asking.run(async () => {
      await app.connection.call('requestJoin', { clusterId, epoch });
      app.copies.show(null);
    });
  }

  function startNewGroup(): void {
    void restoring.run(() => app.connection.call('backup.restoreCopied', { clusterName: line.clusterName }));
  }
</script>

<SoloScreen title={words.screen} top="24px" onback={() => app.copies.putAway(copy)}>
  <ReadOnlySection testId={wasRemoved ? 'removed' : 'left-copy'}>
    <h1 class="title">{wasRemoved ? words.removedTitle(line.clusterName) : line.clusterName}</h1>
    <p class="lead">{originOf(words, line, i18n.shortTime(line.atMs))} {words.readOnly}</p>
    {#if waiting > 0}<p class="warn" data-testid="copy-waiting">{words.waiting(waiting)}</p>{/if}
    {#if opened !== null && opened.completeUpTo < opened.reached}
      <p class="warn" data-testid="copy-damaged">{t.readOnly.someMissing}</p>
    {/if}
    {#if hasJustMoved}
      <p data-testid="moved">{nearby === null ? words.moved.away(line.clusterName) : words.moved.nearby}</p>
    {/if}
    {#if !isMember && (wasRemoved || line.copied)}
      <div class="actions">
        {#if nearby !== null}
          <button
            type="button"
            class="button primary large"
            disabled={asking.busy}
            data-testid="ask-again"
            onclick={askAgain}
          >
            {asking.busy ? words.asking : words.askAgain}
          </button>
        {/if}
        <button type="button" class="button large" data-testid="put-away" onclick={() => app.copies.putAway(copy)}>
          {line.copied ? words.moved.otherWays : words.elsewhere}
        </button>
        {#if hasJustMoved && nearby === null}
          <button
            type="button"
            class="button large"
            disabled={restoring.busy}
            data-testid="restore-copied"
            onclick={startNewGroup}
          >
            {words.moved.startNew}
          </button>
        {/if}
      </div>
    {/if}
    <Failure of={asking} />
    <Failure of={restoring} />
    {#if reading.failure !== null}
      <p class="error" role="alert" data-testid="copy-failed">
        {reading.failure === 'copy-unreadable' ? words.unreadable : words.failed}
      </p>
      <button type="button" class="button" disabled={reading.busy} onclick={load}>{t.app.tryAgain}</button>
    {:else if opened === null}
      <Spinner label={t.app.loadingShort} />
    {:else}
      <NoteRows notes={opened.notes} none={words.noNotes} {read} />
    {/if}
    <div class="actions">
      {#if opened !== null}<BackupActions clusterName={line.clusterName} canImport={false} {copy} />{/if}
      {#if phase?.type !== 'rejoining'}<DeleteCopy {line} {opened} {waiting} disabled={reading.busy} />{/if}
    </div>
    <Details>
      <dl class="facts">
        <dt>{words.keptIn}</dt>
        <dd>{line.keptIn}</dd>
        {#if opened !== null && opened.missing.length > 0}
          <dt>{words.damaged}</dt>
          <dd lang="en">{opened.missing.join('\n')}</dd>
        {/if}
      </dl>
    </Details>
  </ReadOnlySection>
</SoloScreen>

<style>
  .actions {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
  }
  /* The result of a backup. */
  .actions > :global([role='status']) {
    order: 1;
    flex-basis: 100%;
  }
  dd {
    white-space: pre-line;
  }
</style>
