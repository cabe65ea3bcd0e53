<!-- This laptop's Raft state, shown under the note. All of it is drawn from one moment, in Raft's terms in both vocabularies. -->
<script lang="ts">
  import type { ClusterStatus, MemberStatus } from '../../../../src/api/contract.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import Icon from '../../../ui/Icon.svelte';
  import { command } from '../../commands/commands.ts';
  import UnplugButton from '../UnplugButton.svelte';
  import LogTail from './LogTail.svelte';
  import { SlowLog } from './slow-log.svelte.ts';
  import SlowMotion from './SlowMotion.svelte';

  const unknown = '–';

  let { status, cluster }: { status: MemberStatus; cluster: ClusterStatus } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.live.panel);
  const isSlow = $derived(app.settings.current?.slowMotion === true);
  let visibility = $state(document.visibilityState);
  const log = new SlowLog(app, () => isSlow && visibility === 'visible');
  const frame = $derived(log.frame);
  const { role, term, leader, commitIndex } = $derived(frame?.state ?? cluster);
  const hide = $derived(command(app, 'raft-panel'));
  const warning = $derived.by(() => {
    if (!app.member.connected) return t.outdated;
    // A replay may not have reached the loss of the majority yet.
    const hasStopped = cluster.lostMajority !== null && leader === null && commitIndex === cluster.commitIndex;
    return hasStopped ? t.noMajority(cluster.commitIndex) : '';
  });

  async function openRaftPage(): Promise<void> {
    await app.settings.borrowRaftTerms();
    app.navigation.show('raft');
  }
</script>

<svelte:document bind:visibilityState={visibility} />

<section aria-label={t.title} data-testid="raft-panel" data-settled={log.isSettled} data-traced={log.tracedCommitIndex}>
  <div class="state">
    <strong class="one-line" dir="auto">{status.self.name}</strong>
    <span class="role" data-role={role} data-testid="raft-role">{role === null ? unknown : t.roles[role]}</span>
    <dl>
      <dt>{t.term}</dt>
      <dd data-testid="raft-term">{term ?? unknown}</dd>
      <dt>{t.commitIndex}</dt>
      <dd data-testid="raft-commit-index">{commitIndex ?? unknown}</dd>
      <dt>{t.roles.leader}</dt>
      <dd class="one-line" dir="auto" data-testid="raft-leader">
        {role === null ? unknown : leader === null ? t.noLeader : app.member.distinctNameOf(leader)}
      </dd>
    </dl>
  </div>
  {#if commitIndex === null}
    <p class="untraced" data-testid="raft-untraced">{t.untraced}</p>
  {:else}
    <LogTail newestFirst={frame?.state.newestFirst ?? []} {commitIndex} />
  {/if}
  <SlowMotion {log} isOn={isSlow} hasLeader={leader !== null} replayed={frame?.replayed ?? null} />
  <div role="status">
    {#if warning !== ''}<p data-testid="raft-warning">{warning}</p>{/if}
  </div>
  <div class="actions">
    {#if !app.groups.isPrivate}
      <UnplugButton />
      <button type="button" class="button quiet" data-testid="open-live-view" onclick={() => void openRaftPage()}>
        <Icon name="cluster" />{t.liveView}
      </button>
    {/if}
    <button
      type="button"
      class="button quiet square"
      aria-label={hide.label}
      title={hide.label}
      data-testid="hide-raft-panel"
      onclick={hide.run}
    >
      <Icon name="close" />
    </button>
  </div>
</section>

<style>
  section {
    /* Toasts and notices appear above the panel instead of covering it. */
    order: 1;
    flex: none;
    padding: 8px 16px 4px;
    border-top: 1px solid var(--line);
    background: var(--paper-2);
    font-size: 13px;
  }
  .state,
  dl {
    display: flex;
    align-items: center;
    gap: 6px;
    min-width: 0;
    white-space: nowrap;
  }
  .state {
    margin-bottom: 4px;
  }
  .one-line {
    min-width: 2ch;
    max-width: 16vw;
  }
  .role {
    padding: 2px 8px;
    border-radius: var(--radius-small);
    background: var(--paper-3);
    font-weight: 600;
  }
  .role[data-role='leader'] {
    background: var(--leader-soft);
    color: var(--leader);
  }
  .role[data-role='pre-candidate'],
  .role[data-role='candidate'] {
    background: var(--candidate-soft);
    color: var(--candidate);
  }
  dl,
  dd {
    margin: 0;
  }
  dt {
    margin-inline-start: 6px;
    color: var(--ink-2);
  }
  dd {
    font-weight: 600;
    font-variant-numeric: tabular-nums;
  }
  p {
    margin-bottom: 4px;
    color: var(--warn);
  }
  .untraced {
    display: flex;
    align-items: center;
    height: 54px;
    margin: 0;
    color: var(--ink-2);
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    margin-inline: -12px;
  }
  .square {
    margin-inline-start: auto;
  }
</style>
