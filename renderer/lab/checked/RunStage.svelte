<!-- The pictures of a checked run at its shown step. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '../../ui/Icon.svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { rolesOf } from '../inspector/selection.ts';
  import Stage from '../Stage.svelte';
  import Controls from '../time/Controls.svelte';
  import Timeline from '../time/Timeline.svelte';
  import type { RunPlayer } from './run-player.svelte.ts';
  import { stepAt } from './run-replay.ts';
  import { causeOf, effectOf, findingsOf } from './step-sentences.ts';

  let { player, menuItems }: { player: RunPlayer; menuItems: Snippet } = $props();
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
      .at(-1),
  );
  const sentence = $derived.by(() => {
    const step = replay.steps.find((each) => each.number === number && (number > 0 || each.state === null));
    return step === undefined ? words.started : words.sentences(causeOf(step, words), effectOf(step, words));
  });
  let historyMs = $state(0);
</script>

<Stage
  {view}
  {t}
  roles={rolesOf(view.members, t)}
  source="program"
  isStill={player.isStill}
  history={historyMs === 0 ? [] : replay.messagesBetween(view.atMs - historyMs, view.atMs)}
  periods={replay.timeline.periods}
  onhistory={(ms: number) => (historyMs = ms)}
  pageOf={() => null}
  {sentence}
  event={undefined}
  hint={player.isStill ? i18n.messages.live.stillHint : words.hint}
  {menuItems}
>
  {#snippet time()}
    <Controls {player} atMs={view.atMs} time={position}>
      {#snippet end()}
        {#if finding !== undefined}
          <b role="status" data-testid="run-status"><Icon name="warning" size={16} />{finding.title}</b>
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
</style>
