<!--
  Replays the same events with and without a planted bug and explains the difference, or challenges the user to trigger
  it.
-->
<script lang="ts">
  import { labBugIds, type LabBugId } from '../../../src/simulation/lab/bugs.ts';
  import { brokenGuarantees, type SafetyViolation } from '../../../src/simulation/lab/view/view.ts';
  import Segments from '../../ui/Segments.svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import type { BugExample } from './kept-runs.ts';
  import type { PracticeState } from './practice-state.svelte.ts';
  import { violationSentence } from '../sentence.ts';

  let { practice, example, oncopy }: { practice: PracticeState; example: BugExample; oncopy: () => void } = $props();
  const t = $derived(i18n.messages.lab.bugs);
  const words = $derived(t.each[example.bug]);
  const isBroken = $derived((practice.view?.broken ?? null) !== null);
  const harm = $derived(practice.view?.harms?.at(-1));
  const isWon = $derived(example.mode === 'challenge' && harm !== undefined);

  const scrollCardToTop = ({ parentElement }: HTMLElement): void => parentElement?.scrollTo(0, 0);

  function explanationOf(violation: SafetyViolation): string {
    const { lab } = i18n.messages;
    const guarantee = brokenGuarantees[violation.kind];
    const parts = [t.brokenRule(lab.safety[guarantee]), violationSentence(violation, lab), t.whyItMatters[guarantee]];
    return parts.reduce(lab.checked.sentences);
  }

  function choose(bug: LabBugId): void {
    practice.beginExample({ bug, mode: example.mode === 'challenge' ? 'challenge' : 'on' });
  }
</script>

<div>
  <!-- First, because a phone shows only the top of the card. -->
  {#if isWon && harm !== undefined}
    <p class="result" role="status" data-testid="challenge-won" {@attach scrollCardToTop}>
      <b>{t.won}</b>
      {explanationOf(harm)}
    </p>
    <button type="button" class="button primary" data-testid="challenge-copy" onclick={oncopy}>{t.handIn}</button>
  {/if}
  <select class="input" aria-label={t.bug} data-testid="bug" bind:value={() => example.bug, choose}>
    {#each labBugIds as bug (bug)}<option value={bug}>{t.each[bug].name}</option>{/each}
  </select>
  {#if example.mode === 'challenge'}
    <p><b>{words.mistake}</b> {isWon ? '' : t.goal}</p>
  {:else if example.mode === 'changed'}
    <p data-testid="bug-changed"><b>{words.mistake}</b> {t.changed}</p>
    {#if harm !== undefined}<p class="result broken" role="status">{explanationOf(harm)}</p>{/if}
    <button type="button" class="button soft" onclick={() => practice.beginAgain()}>{t.backToExample}</button>
  {:else}
    <Segments
      label={t.bug}
      choices={[
        { value: 'on', name: t.on },
        { value: 'off', name: t.off },
      ]}
      current={example.mode}
      testId="bug"
      onchoose={(mode: BugExample['mode']) => practice.beginExample({ ...example, mode })}
    />
    <p>
      {#if example.mode === 'on'}<b>{words.mistake}</b>{/if}
      {words.events}
    </p>
    {#if isBroken}
      <p class="result broken" role="status" data-testid="bug-harm">{words.harm}</p>
    {:else if example.mode === 'on'}
      <button
        type="button"
        class="button soft"
        disabled={!practice.isPast}
        data-testid="bug-skip"
        onclick={() => practice.seek(Infinity)}
      >
        {t.skip}
      </button>
    {:else}
      <p class="result" role="status" data-testid="bug-rule">{words.rule}</p>
    {/if}
  {/if}
</div>

<style>
  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px;
    margin-top: 10px;
  }
  p {
    color: var(--ink-2);
    font-size: 14px;
    line-height: 1.55;
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
  .result {
    padding: 8px 12px;
    border-radius: var(--radius-small);
    background: var(--accent-soft);
    color: var(--ink);
  }
  .broken {
    background: var(--danger-soft);
  }
</style>
