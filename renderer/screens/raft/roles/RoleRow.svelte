<!-- A member's role, vote and replication progress. -->
<script lang="ts">
  import type { ClusterStatus, MemberLine } from '../../../../src/api/contract.ts';
  import Face from '../../../ui/people/Face.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { mayLead } from '../../../client/quorum.ts';

  interface Props {
    cluster: ClusterStatus;
    member: MemberLine;
    /** Whether a leadership transfer is in progress. Only one can run at a time. */
    handingOver: boolean;
    onhandover: () => void;
  }
  let { cluster, member, handingOver, onhandover }: Props = $props();

  const app = useApp();
  const t = $derived(i18n.messages);
  const name = $derived(app.member.distinctNameOf(member.member));
  const vote = $derived.by(() => {
    const { demotedFor, connected } = member;
    if (member.observer) return connected ? t.observers.role : t.observers.roleAway;
    if (member.vote) return connected ? t.cluster.vote : t.attendance.stillCounts;
    if (demotedFor === 'resting') return connected ? t.attendance.closing : t.attendance.closed;
    if (demotedFor === 'silent') return connected ? t.attendance.returning : t.attendance.unheard;
    return connected ? t.cluster.noVote : `${t.cluster.noVote}, ${t.cluster.notConnected}`;
  });
  const match = $derived.by(() => {
    if (member.self) return cluster.lastIndex;
    // A new leader resets every matchIndex to 0, and only updates it for members that respond.
    return member.matchIndex === 0 && !member.connected ? null : member.matchIndex;
  });
  const transfer = $derived(
    cluster.snapshotTransfers.find(({ direction, member: peer }) =>
      member.self ? direction === 'receiving' : direction === 'sending' && peer === member.member,
    ),
  );
  const percent = $derived(
    transfer === undefined ? 0 : Math.floor((100 * transfer.writtenBytes) / Math.max(1, transfer.totalBytes)),
  );
  const share = $derived.by(() => {
    if (transfer !== undefined) return percent / 100;
    return match === null || cluster.lastIndex === 0 ? 0 : Math.min(1, match / cluster.lastIndex);
  });
  const progress = $derived.by(() => {
    if (transfer?.direction === 'sending') return t.cluster.sendingSnapshot(percent);
    if (transfer?.direction === 'receiving') return t.cluster.receivingSnapshot(percent);
    return match === null ? t.cluster.matchUnknown : t.cluster.match(match, cluster.lastIndex);
  });
</script>

<li data-testid="role-row" data-member={member.member} data-role={member.role} data-self={member.self}>
  <Face
    name={member.name}
    color={member.color ?? 0}
    initials={app.member.initialsOf(member.member)}
    size={30}
    offline={!member.self && !member.connected}
  />
  <div class="who">
    <b>{name}</b>
    {#if member.self}<small>{t.cluster.self}</small>{/if}
    <p>
      {#if member.role === 'leader'}<span class="leader">{t.lab.role.leader}</span>{/if}
      <span data-testid="member-vote">{vote}</span>
    </p>
  </div>
  <div class="progress">
    <div
      class="track"
      role="progressbar"
      aria-label={transfer === undefined ? t.cluster.matchOf(name) : t.cluster.snapshotOf(name)}
      aria-valuemin="0"
      aria-valuemax={transfer === undefined ? cluster.lastIndex : 100}
      aria-valuenow={transfer === undefined ? (match ?? 0) : percent}
    >
      <div class="bar" style:width={`${share * 100}%`}></div>
    </div>
    {progress}
  </div>
  <div class="actions">
    {#if mayLead(member, cluster)}
      <button
        type="button"
        class="button quiet"
        aria-label={member.self ? t.cluster.takeOver : t.cluster.handOverNamed(name)}
        title={t.cluster.handOverHint}
        disabled={handingOver}
        data-testid="hand-over"
        onclick={onhandover}
      >
        {member.self ? t.cluster.takeOver : t.cluster.handOver}
      </button>
    {/if}
  </div>
</li>

<style>
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) 160px 170px;
    align-items: center;
    gap: 12px;
    padding: 3px 0;
    border-top: 1px solid var(--hair);
  }
  .who {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    column-gap: 10px;
    overflow-wrap: anywhere;
  }
  b {
    font-weight: 600;
  }
  small,
  p,
  .progress {
    color: var(--ink-3);
    font-size: 12px;
    font-variant-numeric: tabular-nums;
  }
  p {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 10px;
  }
  .leader {
    color: var(--leader);
  }
  .actions {
    display: flex;
    justify-content: flex-end;
  }
  .track {
    height: 4px;
    margin: 5px 0 4px;
    border-radius: 2px;
    background: var(--paper-3);
    overflow: hidden;
  }
  .bar {
    height: 100%;
    background: var(--accent);
  }
  @container (max-width: 619px) {
    li {
      grid-template-columns: auto minmax(0, 1fr);
      row-gap: 2px;
      padding-block: 9px;
    }
    li > :global(:nth-child(n + 3)) {
      grid-column: 2;
    }
    .actions {
      flex-wrap: wrap;
      justify-content: flex-start;
    }
  }
</style>
