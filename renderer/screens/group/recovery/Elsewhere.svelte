<!-- Asks whether to rejoin a group that was recovered without this laptop. -->
<script lang="ts">
  import type { ClusterStatus, RecoveredElsewhere } from '../../../../src/api/contract.ts';
  import SoloScreen from '../../shared/SoloScreen.svelte';
  import { Action } from '../../../ui/action.svelte.ts';
  import Failure from '../../../ui/feedback/Failure.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { isWaitingAfterUpdate } from './after-update.ts';

  let { cluster, elsewhere }: { cluster: ClusterStatus; elsewhere: RecoveredElsewhere } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const words = $derived(t.recovery);
  const rejoining = new Action();
  const names = $derived([...new Set(elsewhere.laptops.map(({ name }) => name))]);

  async function rejoin(): Promise<void> {
    if (app.notes.notes !== null) app.unread.forgetIndexes(app.notes.notes);
    await app.connection.call('rejoin', { epoch: elsewhere.epoch });
  }
</script>

<SoloScreen>
  <section data-testid="elsewhere" data-type={elsewhere.type}>
    {#if isWaitingAfterUpdate(cluster)}
      <h1 class="title">{words.update.elsewhere(elsewhere.by)}</h1>
      <p class="lead">{words.update.elsewhereText}</p>
    {:else}
      <h1 class="title">{words.elsewhere[elsewhere.type](elsewhere.by)}</h1>
      <p class="lead">
        {elsewhere.atMs === 0
          ? words.elsewhereUndated(names)
          : words.elsewhereText[elsewhere.type](names, i18n.shortTime(elsewhere.atMs))}
      </p>
    {/if}
    <p class="lead">{words.goOverText}</p>
    {#if cluster.leader !== null && elsewhere.type !== 'original'}
      <p class="warn" data-testid="still-works">
        {words.stillWorks}
      </p>
    {/if}
    {#if i18n.isTechnical}
      <dl class="facts">
        {#each elsewhere.laptops as laptop (laptop.member)}
          <dt>{laptop.name}</dt>
          <dd><code class="fingerprint">{laptop.fingerprint}</code></dd>
        {/each}
      </dl>
    {/if}
    <Failure of={rejoining} />
    <div class="actions">
      <button
        type="button"
        class="button primary large"
        disabled={rejoining.busy}
        data-testid="rejoin-button"
        onclick={() => void rejoining.run(rejoin)}
      >
        {words.goOver}
      </button>
      <button
        type="button"
        class="button quiet large"
        data-testid="not-now"
        onclick={() => app.postponedEpochs.add(elsewhere.epoch)}
      >
        {words.notNow}
      </button>
    </div>
  </section>
</SoloScreen>

<style>
  .lead {
    margin-top: 8px;
  }
  .warn {
    margin-top: 12px;
    color: var(--warn);
  }
  dl {
    margin-top: 16px;
  }
  .actions {
    display: flex;
    gap: 8px;
    margin-top: 28px;
  }
</style>
