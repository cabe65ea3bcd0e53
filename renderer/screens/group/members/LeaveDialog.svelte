<script lang="ts">
  import type { ClusterStatus, MemberStatus } from '../../../../src/api/contract.ts';
  import { isLocalObserver } from '../../../client/quorum.ts';
  import NeedsMajority from '../../shared/NeedsMajority.svelte';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import { Action } from '../../../ui/action.svelte.ts';
  import { moveOnAfterLeaving } from '../../../state/after-leaving.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import Fingerprint from '../../shared/Fingerprint.svelte';

  let { status, cluster, onclose }: { status: MemberStatus; cluster: ClusterStatus; onclose: () => void } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const leaving = new Action();
  /** An observer can leave without a majority. */
  const lacksMajority = $derived(!app.member.hasMajority && !isLocalObserver(cluster));
  /** Whether the others cannot be notified, so that the user can only leave anyway. */
  const isUnheard = $derived(lacksMajority || leaving.failure === 'no-majority' || leaving.failure === 'timeout');
  const force = $derived(isUnheard || leaving.failure === 'images-unsent');

  async function leave(): Promise<void> {
    // Without a majority, there is no point in waiting for the removal.
    const timeoutMs = cluster.lostMajority === null ? 10_000 : 500;
    // An observer needs no majority, and a call that specifies `force` is sent even without one.
    const params = force || isLocalObserver(cluster) ? { force, timeoutMs } : { timeoutMs };
    const { name } = cluster;
    await leaving.run(async () => {
      await app.connection.call('leave', params);
      moveOnAfterLeaving(app, name);
      onclose();
    });
  }
</script>

<ConfirmDialog
  title={t.cluster.leaveTitle(cluster.name)}
  confirmLabel={force ? t.cluster.leaveForce : t.cluster.leaveAction}
  action={leaving}
  onconfirm={() => void leave()}
  {onclose}
>
  {#if isUnheard}
    {#if lacksMajority}<NeedsMajority subject="leaving" />{:else}<p>{t.cluster.leaveUnheard}</p>{/if}
    <p>{t.cluster.leaveForceText}</p>
  {:else}
    {#if cluster.members.length === 1}
      <p>{t.cluster.leaveLast}</p>
    {:else if isLocalObserver(cluster)}
      <p>{t.observers.leaveText}</p>
    {:else if cluster.members.every(({ self, observer }) => self || observer)}
      <p>{t.observers.leaveHost}</p>
    {:else}
      <p>{t.cluster.leaveText}</p>
      {#if cluster.role === 'leader'}<p>{t.cluster.leaveLeader}</p>{/if}
    {/if}
  {/if}
  {#if i18n.isTechnical}
    <p><bdi>{app.member.distinctNameOf(status.self.member)}</bdi> <Fingerprint of={status.self} /></p>
  {/if}
  {#if status.waitingEdits > 0}<p class="waiting">{t.cluster.leaveWaiting}</p>{/if}
</ConfirmDialog>

<style>
  .waiting {
    color: var(--warn);
  }
</style>
