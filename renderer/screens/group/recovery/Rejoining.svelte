<!-- Shows progress while this laptop rejoins a group that was recovered without it. -->
<script lang="ts">
  import type { ClusterStatus, Phase } from '../../../../src/api/contract.ts';
  import Details from '../../../ui/Details.svelte';
  import { Action } from '../../../ui/action.svelte.ts';
  import Failure from '../../../ui/feedback/Failure.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import Receiving from './Receiving.svelte';

  interface Props {
    phase: Extract<Phase, { type: 'rejoining' }>;
    /** Null until the others have admitted this laptop. */
    cluster: ClusterStatus | null;
  }
  let { phase, cluster }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const words = $derived(t.recovery.rejoining);
  const undecided = $derived(cluster?.proposedRemovals?.map(({ member }) => app.member.distinctNameOf(member)) ?? []);
  const cancelling = new Action();
</script>

<section data-testid="rejoining" data-step={phase.step.type}>
  <h1 class="title">{words.title(phase.clusterName)}</h1>
  <p class="lead">{words.text}</p>
  {#if undecided.length > 0}
    <p role="status" data-testid="awaits-removal">{t.recovery.proposedRemoval.waiting(undecided)}</p>
  {:else}
    <Receiving step={phase.step} {cluster} />
  {/if}
  {#if phase.copy !== undefined}
    {const copy = $derived(phase.copy)}
    <button type="button" class="button large" data-testid="read-meanwhile" onclick={() => app.copies.show(copy)}>
      {words.readMeanwhile}
    </button>
  {/if}
  {#if phase.copy !== undefined || phase.step.type === 'catching-up'}
    <Details>
      <dl class="facts">
        <dt>{words.keptIn}</dt>
        <dd>{phase.keptIn}</dd>
      </dl>
    </Details>
  {:else}
    <Failure of={cancelling} />
    <button
      type="button"
      class="button large"
      disabled={cancelling.busy}
      data-testid="cancel-rejoin"
      onclick={() => void cancelling.run(() => app.connection.call('cancelRejoin', {}))}
    >
      {words.takeBack}
    </button>
  {/if}
</section>

<style>
  .lead {
    margin: 8px 0 24px;
  }
  .button,
  section > :global(.fold) {
    margin-top: 28px;
  }
</style>
