<!-- Lists the steps of a checked run, each with the program's output and any findings. -->
<script lang="ts">
  import Icon from '../../ui/Icon.svelte';
  import { watch } from '../../ui/watch.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { handlerHints, handlerName } from '../../../src/api/checked-run/handler-hints.ts';
  import type { RunPlayer } from './run-player.svelte.ts';
  import { describeCause, describeEffect, describeFaultsAfter, findingsOf } from './step-sentences.ts';

  interface Props {
    player: RunPlayer;
    /** Omitted when the list is embedded in a page that has its own title. */
    onclose?: () => void;
    hasHeader?: boolean;
    /** The command of a running program. If set, a step that it ignores names the handler to write. */
    command?: string;
  }
  let { player, onclose, hasHeader = true, command }: Props = $props();
  const t = $derived(i18n.messages.lab.checked);
  const { run, steps } = $derived(player.replay);
  const findings = $derived(findingsOf(run, t));
  const hints = $derived(handlerHints(run));
  const shown = $derived(player.shownStep);
  const servers = $derived(Array.from({ length: run.servers }, (_, server) => `${t.name(server)} = ${server}`));
  let list: HTMLOListElement;

  watch(
    () => [shown, steps],
    () => list.querySelector('li:has([aria-current])')?.scrollIntoView({ block: 'nearest' }),
  );
</script>

<section class="pane" data-testid="run" data-step={shown}>
  {#if hasHeader}
    <header>
      <h2 class={{ part: onclose === undefined }}>{onclose === undefined ? t.steps : t.title}</h2>
      {#if onclose !== undefined}
        <button
          type="button"
          class="button quiet square"
          aria-label={t.close}
          title={t.close}
          data-testid="run-close"
          onclick={onclose}
        >
          <Icon name="close" size={16} />
        </button>
      {/if}
      <p>{t.origin(t.stages[run.stage], run.seed)} · {servers.join(', ')}</p>
      {#each findings.filter(({ isRepeated }) => !isRepeated) as { kind, step, title } (title)}
        {const isCut = $derived(run.omittedSteps > 0 && step === player.lastStep)}
        <button type="button" class="link" data-testid="run-to-{kind}" onclick={() => player.show(step)}>
          {isCut ? t.atOrLater(step, title) : t.at(step, title)}
        </button>
      {/each}
    </header>
  {/if}
  <ol bind:this={list} aria-label={t.steps}>
    {#each steps as step, position (position)}
      {const { number, received, prints } = $derived(step)}
      {const isLastOfNumber = $derived(steps[position + 1]?.number !== number)}
      {const hint = $derived(hints.find((each) => each.step === number))}
      <li class={{ later: number > shown }} data-testid="run-step">
        <button type="button" aria-current={number === shown ? 'step' : undefined} onclick={() => player.show(number)}>
          <span class="number">{number}</span>
          <span>
            {t.sentences(describeCause(step, t), describeEffect(step, t))}
            {#if received !== null && received.step < number - 1}<small>{t.sentIn(received.step)}</small>{/if}
          </span>
        </button>
        {#if command !== undefined && hint !== undefined}
          {const say = $derived(i18n.messages.lab.played.hints[hint.type])}
          <p class="note ignored" data-testid="run-ignored">{say(handlerName(hint.event, command))}</p>
        {/if}
        {#if prints !== ''}<pre data-testid="run-prints">{prints.trimEnd()}</pre>{/if}
        {#each isLastOfNumber ? findings.filter((each) => each.step === number) : [] as finding (finding)}
          <div class="finding" data-testid="run-{finding.kind}">
            <h3>{finding.title}</h3>
            <p>{finding.text}</p>
            {#if !finding.isRepeated && finding.demand !== ''}<p class="demand">{finding.demand}</p>{/if}
          </div>
        {/each}
        {#if step.faults.length > 0}
          <p class="note" data-testid="run-faults">
            {describeFaultsAfter(step, t).reduce(t.sentences)}
          </p>
        {/if}
        {#if isLastOfNumber && run.calm?.afterStep === number}
          <p class="note">{t.calm(run.calm.servers.map(t.name))}</p>
        {/if}
        {#if position === steps.length - 1 && run.omittedSteps > 0}
          <p class="note">
            {t.omitted(run.omittedSteps)}
          </p>
        {/if}
      </li>
    {/each}
  </ol>
</section>

<style>
  section {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    margin-top: 6px;
    overflow: hidden;
  }
  header {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    padding: 8px 8px 8px 16px;
    border-bottom: 1px solid var(--hair);
  }
  h2 {
    font-size: 16px;
    font-weight: 650;
  }
  h2.part {
    font-size: 13.5px;
  }
  header > :is(p, .link) {
    grid-column: 1 / -1;
  }
  header > .link {
    min-height: 24px;
    color: var(--danger);
    text-align: start;
  }
  header > p,
  small,
  .note {
    color: var(--ink-3);
    font-size: 12px;
  }
  .ignored {
    color: var(--warn);
    font-weight: 550;
  }
  ol {
    grid-row: 2;
    padding: 6px;
    overflow-y: auto;
    overflow-wrap: anywhere;
  }
  li {
    scroll-margin: 6px;
  }
  li > button {
    display: grid;
    grid-template-columns: 24px minmax(0, 1fr);
    gap: 6px;
    width: 100%;
    padding: 5px 6px;
    border: 0;
    border-radius: var(--radius-small);
    background: none;
    font-size: 13px;
    line-height: 18px;
    text-align: start;
  }
  .later > button {
    color: var(--ink-2);
  }
  li > button:hover {
    background: var(--hover);
  }
  li > button[aria-current] {
    background: var(--accent-soft);
  }
  .number,
  li > button small {
    color: var(--ink-2);
  }
  .number {
    font-variant-numeric: tabular-nums;
    text-align: end;
    white-space: nowrap;
  }
  pre,
  .finding,
  .note {
    margin: 3px 6px 6px 36px;
  }
  pre {
    padding-inline-start: 8px;
    border-inline-start: 2px solid var(--line-strong);
    color: var(--ink-2);
    font: 11.5px/1.4 var(--mono);
    white-space: pre-wrap;
    user-select: text;
  }
  .finding {
    display: grid;
    gap: 4px;
    margin-inline-start: 6px;
    padding: 8px 12px;
    border-radius: var(--radius-small);
    background: var(--danger-soft);
    font-size: 13px;
    line-height: 18px;
  }
  /* Contradictory calls are listed one per line. */
  .finding > p {
    white-space: pre-line;
  }
  h3 {
    font-size: 13px;
    font-weight: 650;
  }
  .demand {
    color: var(--ink-2);
  }
  /* The card is short on a phone, so give its height to the steps. */
  @media (max-width: 700px) {
    header > p {
      display: none;
    }
    header {
      padding-block: 0 2px;
    }
  }
</style>
