<!-- A label for each voter, which fills in when the voter confirms an entry or answers a candidate. -->
<script lang="ts" module>
  export interface VoterLabel {
    readonly member: string;
    readonly answer: 'none' | 'unreachable' | 'stored' | 'pre-vote' | 'vote' | 'refused' | 'leader';
    readonly afterMs?: number | null | undefined;
  }
</script>

<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { roundedMs } from './commit-sentence.ts';

  /** More voters than this are shown as dots, so that they fit in a narrow window. */
  const maxNamedVoters = 5;
  const marks = { none: '', unreachable: '', stored: '', 'pre-vote': '✓', vote: '✓', refused: '✗', leader: '★' };

  let { label, voters }: { label: string; voters: readonly VoterLabel[] } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.live.panel.slowMotion);
</script>

<ul class={{ dots: voters.length > maxNamedVoters }} aria-label={label}>
  {#each voters as { member, answer, afterMs } (member)}
    {const name = $derived(app.member.distinctNameOf(member))}
    <li
      title={t.answers[answer](name)}
      data-testid="raft-voter"
      data-answer={answer}
      data-confirmed={answer === 'stored'}
    >
      {#if marks[answer] !== ''}<span class="mark" aria-hidden="true">{marks[answer]}</span>{/if}
      <span class="one-line" dir="auto">{name}</span>
      {#if typeof afterMs === 'number'}<span class="time">{t.time(roundedMs(afterMs))}</span>{/if}
    </li>
  {/each}
</ul>

<style>
  ul,
  li {
    display: flex;
    gap: 5px;
    min-width: 0;
  }
  li {
    flex: 0 1 120px;
    justify-content: center;
    gap: 4px;
    padding: 1px 4px;
    overflow: hidden;
    border: 1px solid var(--tone);
    border-radius: var(--radius-small);
    background: var(--fill, none);
    color: var(--ink);
    font-size: 12px;
    white-space: nowrap;
  }
  [data-answer='none'],
  [data-answer='unreachable'] {
    border: 1px dashed var(--line-strong);
    color: var(--ink-2);
  }
  [data-answer='unreachable'] {
    text-decoration: line-through;
  }
  [data-answer='stored'] {
    --tone: var(--accent);
    --fill: var(--accent-soft);
  }
  [data-answer='pre-vote'] {
    --tone: var(--candidate);
  }
  [data-answer='vote'] {
    --tone: var(--candidate);
    --fill: var(--candidate-soft);
  }
  [data-answer='refused'] {
    --tone: var(--danger);
    --fill: var(--danger-soft);
  }
  [data-answer='leader'] {
    --tone: var(--leader);
    --fill: var(--leader-soft);
  }
  .mark {
    color: var(--tone);
  }
  .mark,
  .time {
    font-weight: 600;
  }
  .dots {
    gap: 2px;
  }
  .dots > li {
    flex-basis: 14px;
    height: 14px;
    padding: 0;
    background: var(--tone, none);
    font-size: 0;
  }
</style>
