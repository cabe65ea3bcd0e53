<!-- A saved recording of any cluster. Works without a group. -->
<script lang="ts">
  import type { RecordingFile } from '../../../src/api/shell/shell.ts';
  import { appPractice } from '../../lab/practice/app-practice.ts';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import LabBar from './LabBar.svelte';
  import { command } from '../commands/commands.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Page from './Page.svelte';
  import { Playback } from './playback.svelte.ts';
  import { decodeRecording, NewerRecordingError } from './replay/recording-file.ts';
  import Watched from './Watched.svelte';
  import UpdateOffer from '../shared/UpdateOffer.svelte';

  let { file }: { file: RecordingFile } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const open = (): void => app.openedFiles.chooseRecording();

  let playback = $state.raw<Playback | null>(null);
  let problem = $state<'invalidText' | 'newerText' | null>(null);
  $effect(() => {
    const bytes = file.bytes ?? new ArrayBuffer(0);
    // A recording is compressed, and a run of `raftpad check` is plain JSON.
    if (new TextDecoder().decode(bytes.slice(0, 1)) === '{') {
      appPractice.openedRun = { file: new Blob([bytes]) };
      return app.navigation.show('practice');
    }
    decodeRecording(bytes).then(
      ({ recording, endMs }) => (playback = new Playback(recording, endMs)),
      (error: unknown) => (problem = error instanceof NewerRecordingError ? 'newerText' : 'invalidText'),
    );
  });
</script>

<Page testId="recording" {playback}>
  {#snippet bar()}<LabBar recording={file.name} />{/snippet}
  {#snippet stage()}
    {#if playback !== null}
      <Watched {playback} onopen={open}>
        <span class="hint">{i18n.date(playback.endMs)}</span>
      </Watched>
    {:else if problem !== null}
      <div role="alert" data-testid="recording-invalid">
        <h2 class="title">{t.live.file.invalid}</h2>
        <p class="lead">{t.live.file[problem]}</p>
        {#if problem === 'newerText'}<UpdateOffer />{/if}
        <button type="button" class="button primary" data-testid="open-recording" onclick={open}>
          {command(app, 'recording').label}
        </button>
      </div>
    {:else}
      <Spinner label={t.app.loadingShort} />
    {/if}
  {/snippet}
</Page>

<style>
  div {
    display: grid;
    justify-items: center;
    gap: 14px;
    text-align: center;
  }
</style>
