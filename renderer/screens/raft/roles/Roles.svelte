<!-- The members' roles and replication progress, with controls for handing over leadership. -->
<script lang="ts">
  import type { ClusterStatus } from '../../../../src/api/contract.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import RoleRow from './RoleRow.svelte';
  import Standing from './Standing.svelte';

  const handOverTimeoutMs = 5_000;

  let { cluster }: { cluster: ClusterStatus } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const handOver = new Action();
  /** The target of the latest leadership transfer. */
  let successor = $state<string | null>(null);

  export async function handOverTo(member: string): Promise<void> {
    if (handOver.busy) return;
    successor = member;
    await handOver.run(() => app.connection.call('handOver', { to: member, timeoutMs: handOverTimeoutMs }));
  }
</script>

<section class="pane">
  <header>
    <div>
      <h2>{t.live.members.title}</h2>
      <Standing {cluster} />
    </div>
    <button type="button" class="link" data-testid="to-laptops" onclick={() => app.navigation.show('laptops')}>
      {t.live.members.toLaptops}
    </button>
  </header>
  <ul aria-label={t.live.members.title}>
    {#each cluster.members as member (member.member)}
      <RoleRow {cluster} {member} handingOver={handOver.busy} onhandover={() => void handOverTo(member.member)} />
    {/each}
  </ul>
  <div class="hand-over" aria-live="polite" data-testid="hand-over-outcome">
    {#if successor === null}
      <!-- No transfer has been requested yet. -->
    {:else if handOver.busy}
      <Spinner label={t.cluster.handingOver(app.member.distinctNameOf(successor))} />
    {:else if handOver.failure !== null}
      <p class="error" role="alert" {@attach (alert: Element) => void alert.scrollIntoView({ block: 'nearest' })}>
        {t.failures[handOver.failure]}
      </p>
    {:else if successor === cluster.leader}
      <p>{t.cluster.handedOver(app.member.distinctNameOf(successor))}</p>
    {/if}
  </div>
</section>

<style>
  section {
    padding: 0 16px 2px;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 4px 16px;
    padding: 11px 0;
  }
  h2 {
    font-size: 13.5px;
    font-weight: 650;
  }
  .hand-over > :global(*) {
    padding: 8px 0;
    border-top: 1px solid var(--line);
  }
  p:not(.error) {
    color: var(--ink-2);
  }
</style>
