<!-- Visualises the current step of a checked run. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '../../ui/Icon.svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import type { FaultPage, FaultTarget } from '../inspector/fault-items.ts';
  import { rolesOf } from '../inspector/selection.ts';
  import Stage from '../Stage.svelte';
  import Controls from '../time/Controls.svelte';
  import Timeline from '../time/Timeline.svelte';
  import RunCalls from './RunCalls.svelte';
  import type { RunPlayer } from './run-player.svelte.ts';
  import { stepAt, stepMs } from './run-replay.ts';
  import { describeCause, describeEffect, describeFaultsAfter, findingsOf } from './step-sentences.ts';

  interface Props {
    player: RunPlayer;
    menuItems: Snippet;
    /** Returns the actions available for an object. Only set for a running program. */
    pageOf?: ((target: FaultTarget) => FaultPage | null) | undefined;
    /** Rendered next to the playback controls. */
    children?: Snippet;
  }
  let { player, menuItems, pageOf, children }: Props = $props();
  const isPlayed = $derived(pageOf !== undefined);
  const words = $derived(i18n.messages.lab.checked);
  const { replay } = $derived(player);
  const names = $derived(Array.from({ length: replay.run.servers }, (_, server) => words.name(server)));
  const t = $derived({ ...i18n.messages.lab, names });
  const view = $derived(replay.view(player.atMs));
  const number = $derived(player.shownStep);
  const position = $derived(words.stepOf(number, player.lastStep));
  const finding = $derived(
    findingsOf(replay.run, words)
      .filter(({ step }) => step <= number)
      .sort((a, b) => a.step - b.step)
      .at(-1),
  );
  const hint = $derived(isPlayed ? i18n.messages.lab.played.hint : words.hint);
  const sentence = $derived.by(() => {
    const latest = number === player.lastStep ? replay.steps.at(-1) : undefined;
    const fault = latest && describeFaultsAfter(latest, words).at(-1);
    if (fault !== undefined) return fault;
    const step = replay.steps.find((each) => each.number === number && (number > 0 || each.state === null));
    return step === undefined
      ? words.started
      : words.sentences(describeCause(step, words), describeEffect(step, words));
  });
  let historyMs = $state(0);
</script>

<Stage
  {view}
  {t}
  roles={rolesOf(view.members, t)}
  source={isPlayed ? 'played' : 'program'}
  legend={replay.legend}
  {stepMs}
  isStill={player.isStill}
  history={historyMs === 0 ? [] : replay.messagesBetween(view.atMs - historyMs, view.atMs)}
  periods={replay.timeline.periods}
  onhistory={(ms: number) => (historyMs = ms)}
  pageOf={pageOf ?? (() => null)}
  {sentence}
  event={undefined}
  hint={player.isStill ? i18n.messages.live.stillHint : hint}
  {menuItems}
>
  {#snippet belowLogs()}<RunCalls {player} />{/snippet}
  {#snippet time()}
    <Controls {player} atMs={view.atMs} time={position}>
      {@render children?.()}
      {#snippet end()}
        {#if finding !== undefined}
          <b role="status" data-testid="run-status"><Icon name="warning" size={16} />{finding.title}</b>
        {:else if isPlayed}
          <b class="holds" role="status" data-testid="run-status"><Icon name="check" size={16} />{t.played.holds}</b>
        {/if}
      {/snippet}
    </Controls>
    <Timeline
      timeline={replay.timeline}
      {names}
      atMs={view.atMs}
      endMs={replay.timeline.endMs}
      time={position}
      isFull
      onseek={(atMs: number) => player.show(stepAt(atMs))}
    />
  {/snippet}
</Stage>

<style>
  b {
    display: flex;
    align-items: center;
    gap: 6px;
    margin-inline-end: 8px;
    color: var(--danger);
    font-weight: 600;
    white-space: normal;
  }
  .holds {
    color: var(--ink-2);
    font-weight: 500;
  }
</style>
