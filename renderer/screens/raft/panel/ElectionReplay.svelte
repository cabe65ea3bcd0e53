<!-- One step of an election: how far the round has got, and what each voter has answered. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import Icon from '../../../ui/Icon.svelte';
  import type { IconName } from '../../../ui/icons.ts';
  import { electionStages } from '../replay/election-steps.ts';
  import { electionSentence } from './election-sentence.ts';
  import type { SlowLog } from './slow-log.svelte.ts';
  import type { ReplayedElection } from './slow-motion.ts';
  import Voters, { type VoterLabel } from './Voters.svelte';

  let { log, election }: { log: SlowLog; election: ReplayedElection } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.live.panel);
  const controls = $derived(i18n.messages.lab);
  const { step, unreachable } = $derived(election);
  const hasWon = $derived(step.stages.includes('leader'));
  const hasFailed = $derived(step.type === 'failure' || step.type === 'reunion');
  const sentence = $derived(electionSentence(t, step, (member) => app.member.distinctNameOf(member)));

  function labelOf(member: string): VoterLabel {
    if (hasWon && member === step.candidate) return { member, answer: 'leader' };
    const ballot = step.ballots.find(({ voter }) => voter === member);
    if (ballot === undefined) return { member, answer: unreachable.includes(member) ? 'unreachable' : 'none' };
    const granted = step.stage === 'pre-vote' ? 'pre-vote' : 'vote';
    return { member, answer: ballot.isGranted ? granted : 'refused', afterMs: ballot.afterMs };
  }
</script>

{#snippet control(testId: string, icon: IconName, label: string, onclick: () => void)}
  <button type="button" class="button quiet square" aria-label={label} title={label} data-testid={testId} {onclick}>
    <Icon name={icon} size={16} />
  </button>
{/snippet}

<Voters label={t.election.voters} voters={step.voters.map(labelOf)} />
<div class={{ failed: hasFailed }} data-testid="raft-election" data-step={step.type} data-stage={step.stage}>
  <strong>{t.election.title}</strong>
  <ol aria-label={t.election.title}>
    {#each electionStages as stage (stage)}
      <li
        class={[stage, { reached: step.stages.includes(stage) }]}
        aria-current={stage === step.stage ? 'step' : undefined}
      >
        {t.election.stages[stage]}
      </li>
    {/each}
  </ol>
  <span class="controls">
    {@render control('election-back', 'previous', controls.stepBack, () => log.step(-1))}
    {@render control(
      'election-pause',
      log.isPaused ? 'play' : 'pause',
      log.isPaused ? controls.start : controls.pause,
      () => log.toggle(),
    )}
    {@render control('election-step', 'next', controls.step, () => log.step(1))}
  </span>
</div>
<p role="status" title={sentence} data-testid="raft-step">{sentence}</p>

<style>
  div,
  p {
    grid-column: 1 / -1;
  }
  div {
    display: flex;
    align-items: baseline;
    gap: 10px;
    max-width: 640px;
    margin-bottom: 4px;
    font-size: 12px;
    white-space: nowrap;
  }
  strong {
    font-weight: 600;
  }
  .controls {
    display: flex;
    align-self: center;
    margin: -8px -8px -8px -6px;
  }
  ol {
    display: flex;
    flex: 1;
    gap: 3px;
    min-width: 0;
  }
  li {
    --tone: var(--candidate);
    flex: 1 1 auto;
    overflow: hidden;
    border-bottom: 3px solid var(--line);
    color: var(--ink-2);
    text-align: center;
    transition: border-color 0.18s;
  }
  .leader {
    --tone: var(--leader);
  }
  .first-entry {
    --tone: var(--accent);
  }
  .failed [aria-current] {
    --tone: var(--danger);
  }
  .reached {
    border-color: var(--tone);
  }
  [aria-current] {
    color: var(--tone);
    /* Bold type would change the widths. */
    -webkit-text-stroke: 0.4px;
  }
  p {
    display: -webkit-box;
    height: 36px;
    overflow: hidden;
    line-height: 18px;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
</style>
