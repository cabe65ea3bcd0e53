<!-- Shown while this laptop's corrupt notes are downloaded again from the others. -->
<script lang="ts">
  import type { ClusterStatus, Phase } from '../../../../src/api/contract.ts';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import Details from '../../../ui/Details.svelte';
  import { Action } from '../../../ui/action.svelte.ts';
  import { moveOnAfterLeaving } from '../../../state/after-leaving.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import Receiving from '../recovery/Receiving.svelte';

  interface Props {
    phase: Extract<Phase, { type: 'repairing' }>;
    /** Null until the others have admitted this laptop again. */
    cluster: ClusterStatus | null;
  }
  let { phase, cluster }: Props = $props();
  const app = useApp();
  const words = $derived(i18n.messages.repair);
  const { step, damage } = $derived(phase);
  const knowsNobody = $derived(step.type === 'looking' && step.known.length === 0);
  const leaving = new Action();
  let isAsked = $state(false);

  async function leave(): Promise<void> {
    const { clusterName } = phase;
    await leaving.run(async () => {
      await app.connection.call('leave', { force: true, timeoutMs: 5_000 });
      moveOnAfterLeaving(app, clusterName);
      isAsked = false;
    });
  }
</script>

<section data-testid="repairing" data-step={step.type}>
  <h1 class="title">{words.title(phase.clusterName)}</h1>
  <p class="lead">{words.what[damage.what]} {knowsNobody ? words.nobodyKnown : words.meanwhile}</p>
  {#if !knowsNobody}<Receiving {step} {cluster} />{/if}
  {#if step.type === 'no-majority'}<p class="two">{words.noMajorityTwo(step.by)}</p>{/if}
  <button type="button" class="button large" data-testid="leave-repair" onclick={() => (isAsked = true)}>
    {words.leave}
  </button>
  <Details>
    <dl class="facts">
      <dt>{words.keptIn}</dt>
      <dd>{phase.keptIn}</dd>
      <dt>{words.found}</dt>
      <dd lang="en">{damage.file === null ? '' : `${damage.file}: `}{damage.detail}</dd>
      <dt>{words.since}</dt>
      <dd>{i18n.time(phase.sinceMs)}</dd>
    </dl>
  </Details>
</section>

{#if isAsked}
  <ConfirmDialog
    title={words.leaveTitle(phase.clusterName)}
    confirmLabel={words.leaveAction}
    action={leaving}
    onconfirm={() => void leave()}
    onclose={() => (isAsked = false)}
  >
    <p>{words.leaveText}</p>
  </ConfirmDialog>
{/if}

<style>
  .lead {
    margin: 8px 0 24px;
  }
  .two {
    margin-top: 8px;
    color: var(--ink-2);
  }
  .button {
    margin: 28px 0;
  }
</style>
