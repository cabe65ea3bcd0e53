<!-- Shows how many laptops can fail, and which ones are offline. -->
<script lang="ts">
  import type { ClusterStatus } from '../../../../src/api/contract.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { offlineMembers } from './offline-members.ts';
  import { writeBlockerOf, soleVoter, isLocalObserver, spareVoters } from '../../../client/quorum.ts';

  let { cluster }: { cluster: ClusterStatus } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const fullMembers = $derived(cluster.members.filter(({ observer }) => !observer));
  const observers = $derived(cluster.members.length - fullMembers.length);
  /** The only member that is not an observer. */
  const host = $derived(observers > 0 && fullMembers.length === 1 ? fullMembers[0] : undefined);
  const voters = $derived(cluster.members.filter((each) => each.vote).length);
  // With an even number of voters, one can still give up its vote gracefully.
  const keepsVotes = $derived(cluster.votes !== 'shrink' && voters % 2 === 1);
  const lone = $derived(soleVoter(cluster.members));
  const away = $derived(offlineMembers(cluster.members, (member) => app.member.distinctNameOf(member)));
  const blocker = $derived(writeBlockerOf(cluster));
</script>

<p data-testid="cluster-standing">
  {#if host?.self}
    {t.observers.decidesHere}
  {:else if host?.connected}
    {t.observers.decidesThere(app.member.distinctNameOf(host.member))}
  {:else if host !== undefined}
    <span class="warn">{t.observers.waitsFor(app.member.distinctNameOf(host.member))}</span>
  {:else if lone === null}
    {t.cluster.standing(voters, fullMembers.length - voters, spareVoters(cluster.members), keepsVotes)}
    <span class={{ warn: blocker !== null }}>
      {blocker === null ? t.cluster.writable : t.cluster.notWritable[blocker]}
    </span>
  {:else if lone.self}
    <span class="warn">{t.attendance.decidesHere}</span>
  {:else}
    <span class="warn">
      {lone.connected
        ? t.attendance.decidesThere(app.member.distinctNameOf(lone.member))
        : t.attendance.waitsFor(app.member.distinctNameOf(lone.member))}
    </span>
  {/if}
</p>
{#if observers > 0}
  <p data-testid="cluster-observers">{isLocalObserver(cluster) ? t.observers.self : t.observers.others(observers)}</p>
{/if}
{#if away.resting.length + away.silent.length + away.missing.length > 0}
  <p data-testid="cluster-attendance">
    {#if away.resting.length > 0}<span>{t.attendance.resting(away.resting)}</span>{/if}
    {#if away.silent.length > 0}<span>{t.attendance.silent(away.silent)}</span>{/if}
    {#if away.missing.length > 0}<span>{t.attendance.missing(away.missing)}</span>{/if}
  </p>
{/if}

<style>
  p {
    color: var(--ink-2);
    font-size: 12.5px;
  }
  .warn {
    color: var(--warn);
    font-weight: 500;
  }
</style>
