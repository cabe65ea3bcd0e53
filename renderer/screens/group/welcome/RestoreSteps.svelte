<!-- The welcome screen during a guided restore: what is back, and which groups are still to be joined. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import JoinByAddress from './JoinByAddress.svelte';
  import { claimFor, isAnswered } from './old-laptop.ts';
  import OldLaptopQuestion from './OldLaptopQuestion.svelte';
  import StepRow from './StepRow.svelte';
  import { nearbyGroupsOf } from '../../backups/restore-choices.ts';

  const app = useApp();
  const words = $derived(i18n.messages.restore);
  const { steps, unfinished } = $derived(app.restore);
  const toJoin = $derived(steps.filter(({ action, state }) => action === 'join' && state.type === 'waiting'));
  const next = $derived(toJoin.find((step) => nearbyGroupsOf(app, step).length > 0));
  const isDone = $derived(unfinished.length === 0);
</script>

<section data-testid="restore-steps">
  <h1 class="title" aria-live="polite">{isDone ? words.done : toJoin.length > 0 ? words.joinTitle : words.running}</h1>
  {#if toJoin.length > 0}
    <p class="lead">{words.joinText}</p>
    <OldLaptopQuestion steps={toJoin} />
  {/if}
  <ul class="pane">
    {#each steps as step (step.clusterId)}<StepRow {step} isMain={step === next} />{/each}
  </ul>
  {#if toJoin[0] !== undefined && isAnswered(toJoin)}
    <JoinByAddress laptopName={toJoin[0].laptopName} lostLaptop={claimFor(toJoin)} />
  {/if}
  <div class="actions">
    <button
      type="button"
      class={['button large', { primary: isDone }]}
      data-testid="leave-restore"
      onclick={() => void app.restore.leave()}
    >
      {isDone ? words.open : words.later}
    </button>
    {#if toJoin.length > 0}
      <button type="button" class="link" data-testid="find-out-why" onclick={() => app.navigation.show('network')}>
        {i18n.messages.welcome.nearby.cannotFind}
      </button>
    {/if}
  </div>
</section>

<style>
  .lead {
    margin-top: 8px;
  }
  ul {
    margin: 24px 0 16px;
    padding: 0;
    list-style: none;
  }
  .actions {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    margin-top: 20px;
  }
</style>
