<!-- The slow motion switch, and the step that is being replayed. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import CommitReplay from './CommitReplay.svelte';
  import ElectionReplay from './ElectionReplay.svelte';
  import type { SlowLog } from './slow-log.svelte.ts';
  import type { Replayed } from './slow-motion.ts';

  interface Props {
    log: SlowLog;
    isOn: boolean;
    hasLeader: boolean;
    replayed: Replayed | null;
  }
  let { log, isOn, hasLeader, replayed }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages.live.panel.slowMotion);
  const stepNumber = $derived(replayed?.type === 'election' ? replayed.stepNumber : replayed?.steps.length);
</script>

<div
  class={['replay', { on: isOn, election: replayed?.type === 'election' }]}
  data-testid="raft-replay"
  data-steps={stepNumber}
>
  <label>
    <input
      type="checkbox"
      checked={isOn}
      data-testid="slow-motion"
      onchange={() => void app.toast.catching(() => app.settings.change({ slowMotion: !isOn }))}
    />{t.label}
  </label>
  {#if replayed?.type === 'election'}
    <ElectionReplay {log} election={replayed} />
  {:else if replayed?.type === 'commit'}
    <CommitReplay commit={replayed} />
  {:else if isOn && hasLeader}
    <p class="one-line" title={t.idle} data-testid="raft-step">{t.idle}</p>
  {/if}
</div>

<style>
  .replay {
    display: grid;
    grid-template: 32px / auto minmax(0, 1fr);
    align-items: center;
    column-gap: 12px;
  }
  .on {
    height: 52px;
    /* A step must not cause a layout of the whole page. */
    contain: size layout;
  }
  .election {
    height: 94px;
  }
  label {
    display: flex;
    align-items: center;
    gap: 6px;
    height: 32px;
    color: var(--ink-2);
    font-weight: 550;
  }
  input {
    margin: 0;
    accent-color: var(--accent);
  }
  p {
    grid-column: 1 / -1;
  }
</style>
