<!--
  Shown if a group's only laptop has corrupt files. Lists the readable notes, and offers to start a new group with
  them.
-->
<script lang="ts">
  import type { Phase } from '../../../../src/api/contract.ts';
  import BackupActions from '../../backups/BackupActions.svelte';
  import BackupProgress from '../../backups/BackupProgress.svelte';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import Details from '../../../ui/Details.svelte';
  import SoloScreen from '../../shared/SoloScreen.svelte';
  import { Action } from '../../../ui/action.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import NoteRows from './NoteRows.svelte';
  import ReadOnlySection from './ReadOnlySection.svelte';
  import type { ReadOnlyText } from './read-only-note.ts';

  let { phase }: { phase: Extract<Phase, { type: 'read-only' }> } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const words = $derived(t.readOnly);
  const { damage, completeUpTo, reached } = $derived(phase);
  const read = async (note: string): Promise<ReadOnlyText> => {
    const { text } = await app.connection.call('notes.read', { note });
    return { text, pending: [] };
  };
  const starting = new Action();
  let isAsked = $state(false);

  function ask(): void {
    starting.clear();
    isAsked = true;
  }

  async function startAnew(): Promise<void> {
    await starting.run(async () => {
      const { keptIn } = await app.connection.call('backup.startAnew', {});
      app.notices.add({ type: 'started-anew', keptIn });
      app.navigation.show('notes');
    });
  }
</script>

<SoloScreen top="24px">
  <ReadOnlySection testId="read-only">
    <h1 class="title">{words.title(phase.clusterName)}</h1>
    <p class="lead">{words.meanwhile}</p>
    <p class="warn">{completeUpTo >= reached ? words.allRead : words.someMissing}</p>
    <button type="button" class="button primary large" data-testid="start-anew" onclick={ask}>
      {words.startAnew}
    </button>
    {#if app.notes.notes !== null}<NoteRows notes={app.notes.notes} none={words.noNotes} {read} />{/if}
    <BackupActions clusterName={phase.clusterName} canImport={false} />
    <Details>
      <dl class="facts">
        <dt>{t.repair.found}</dt>
        <dd lang="en">{damage.file === null ? '' : `${damage.file}: `}{damage.detail}</dd>
        <dt>{words.entries}</dt>
        <dd>{words.entriesRead(completeUpTo, reached)}</dd>
      </dl>
    </Details>
  </ReadOnlySection>
</SoloScreen>

{#if isAsked}
  <ConfirmDialog
    title={words.startTitle(phase.clusterName)}
    confirmLabel={words.startAction}
    action={starting}
    danger={false}
    onconfirm={() => void startAnew()}
    onclose={() => (isAsked = false)}
  >
    <p>{words.startText}</p>
    <p>{words.startKept}</p>
    <BackupProgress />
  </ConfirmDialog>
{/if}
