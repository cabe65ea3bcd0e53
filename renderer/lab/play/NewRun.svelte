<!-- Begins a run with empty disks. -->
<script lang="ts">
  import type { CheckStage } from '../../../src/api/checked-run/checked-run.ts';
  import { playedSizes } from '../../../src/api/checked-run/play.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { closeDialog } from '../../ui/dialogs/close-dialog.ts';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import Segments from '../../ui/Segments.svelte';
  import type { PlayState } from './play-state.svelte.ts';

  let { play, onclose }: { play: PlayState; onclose: () => void } = $props();
  const t = $derived(i18n.messages);
  const words = $derived(t.lab.played.newRun);
  let servers = $derived(playedSizes.find((size) => size === play.run.servers) ?? playedSizes[0]);
  let stage = $derived(play.run.stage);

  function begin(event: MouseEvent): void {
    play.begin({ stage, servers });
    closeDialog(event);
  }
</script>

<Dialog title={words.title} {onclose}>
  <p class="caption">{words.servers}</p>
  <Segments
    label={words.servers}
    choices={playedSizes.map((value) => ({ value, name: String(value) }))}
    current={servers}
    testId="play-servers"
    onchoose={(value: typeof servers) => (servers = value)}
  />
  <p class="caption">{words.stage}</p>
  <div class="stages">
    <Segments
      label={words.stage}
      choices={play.stages.map((value) => ({ value, name: t.lab.checked.stages[value] }))}
      current={stage}
      testId="play-stage"
      onchoose={(value: CheckStage) => (stage = value)}
    />
  </div>
  <div class="actions">
    <button type="button" class="button" onclick={closeDialog}>{t.app.cancel}</button>
    <button type="button" class="button primary" data-testid="play-begin" onclick={begin}>{words.begin}</button>
  </div>
</Dialog>

<style>
  p {
    margin: 12px 0 6px;
  }
  .stages {
    margin-bottom: 18px;
  }
  .stages > :global([role='group']) {
    flex-wrap: wrap;
  }
</style>
