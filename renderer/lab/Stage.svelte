<!--
  The stage shared by the practice lab and the live view: a headline, the ring or time-space diagram, the logs and the
  playback controls.

  It draws a `LabView`, wherever that comes from: the simulator in a worker (`practice/`), a trace of real laptops
  (`screens/raft/`), or a student's program, either recorded (`checked/`) or driven interactively (`play/`).
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { smallClusterSize } from '../../src/raft/small-cluster.ts';
  import type { LabView, PastMessage, RolePeriod } from '../../src/simulation/lab/view/view.ts';
  import Menu from '../ui/menus/Menu.svelte';
  import Segments from '../ui/Segments.svelte';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import Clients from './Clients.svelte';
  import CompactStage from './CompactStage.svelte';
  import Diagram from './time/Diagram.svelte';
  import type { FaultPage } from './inspector/fault-items.ts';
  import Inspected from './inspector/Inspected.svelte';
  import type { Box } from './inspector/place-beside.ts';
  import Headline from './Headline.svelte';
  import { messageStylesIn, tracedLegend, type Legend } from './legend.ts';
  import Logs from './logs/Logs.svelte';
  import { conflictingIndexes } from './logs/log-rows.ts';
  import LogsLegend from './logs/LogsLegend.svelte';
  import './marks.css';
  import { shapeOf } from './message-styles.ts';
  import Outcome from './inspector/Outcome.svelte';
  import Ring from './ring/Ring.svelte';
  import type { Role, Selection, ViewSource } from './inspector/selection.ts';
  import { nameOf, type NarrationStrings } from './sentence.ts';

  interface Props {
    view: LabView;
    t: NarrationStrings;
    /** Indexed by member. */
    roles: readonly Role[];
    sentence: string;
    /** The type of the event that the sentence describes. */
    event: string | undefined;
    hint: string;
    source: ViewSource;
    legend?: Legend;
    /** The duration of a step, for runs without a clock. */
    stepMs?: number;
    /** Whether to hide the ring's moving messages, for reduced motion. */
    isStill: boolean;
    /** The messages in the time span requested through `onhistory`. */
    history: readonly PastMessage[];
    /** Uses the same clock and member numbers as `view`. */
    periods: readonly RolePeriod[];
    /** Called with how many milliseconds of message history the stage needs. */
    onhistory: (ms: number) => void;
    pageOf: (target: Selection) => FaultPage | null;
    menuItems: Snippet;
    belowLogs?: Snippet;
    /** For a simulation that shares a small screen with a lesson. See `CompactStage`. */
    compact?: 'portrait' | 'landscape' | undefined;
    time: Snippet;
  }
  let {
    view,
    t,
    roles,
    sentence,
    event,
    hint,
    source,
    legend = tracedLegend,
    stepMs,
    isStill,
    compact,
    ...rest
  }: Props = $props();
  const words = $derived(i18n.messages.stage);
  const isTraced = $derived(source === 'trace');

  /** A simulated message takes 15 ms, and a real one less than 1 ms. */
  const spansMs = $derived.by(() => {
    if (stepMs !== undefined) return [5, 10, 15, 20, 30, 50].map((steps) => steps * stepMs);
    return isTraced ? [5, 25, 100, 500, 2_500, 10_000] : [30, 60, 125, 250, 500, 1_000];
  });
  /** How long an inspected message's outcome remains visible after it arrives. */
  const outcomeMs = 150;

  let stage: HTMLElement;
  let picture = $state<'ring' | 'diagram'>('ring');
  let zoom = $state(3);
  let selected = $state.raw<{ target: Selection; spared: readonly Box[] } | null>(null);
  /** A snapshot of the most recently inspected message. */
  let inspected = $state.raw<PastMessage | null>(null);

  const spanMs = $derived(spansMs[zoom] ?? 0);
  const members = $derived(view.members);
  const isCrowd = $derived(members.length > smallClusterSize);
  const target = $derived(selected?.target ?? null);
  const followed = $derived(rest.history.find((message) => isSame(message, inspected)));
  const requests = $derived(source === 'simulation' ? (view.requests ?? []) : []);
  const showsClients = $derived(requests.some(({ state }) => !isStill || state === 'unanswered'));
  const shownHint = $derived(picture === 'ring' ? hint : words.diagramHint);

  $effect(() => rest.onhistory(picture === 'diagram' ? spanMs : inspected !== null && !isTraced ? outcomeMs : 0));
  $effect(() => {
    if (selected === null && followed === undefined) inspected = null;
  });

  /** IDs are reused between runs, so compare the time too. */
  const isSame = (a: PastMessage, b: PastMessage | null): boolean => a.id === b?.id && a.sentAtMs === b.sentAtMs;

  function select(object: Selection, event: MouseEvent | KeyboardEvent): void {
    const element = event.currentTarget as Element;
    const boxes: Box[] = [stage, element.closest('.picture') ?? element, element].map((each) =>
      each.getBoundingClientRect(),
    );
    // Add the click position, if there is one: the bounding box of a link or of the messages is much larger.
    if (event instanceof MouseEvent && object.type !== 'member')
      boxes.push(new DOMRect(event.clientX - 8, event.clientY - 8, 16, 16));
    // In the other views, the space beside the stage holds the task or the app's sidebar.
    turn(object, source === 'program' || source === 'played' ? boxes : boxes.slice(1));
  }

  function choosePicture(value: typeof picture): void {
    picture = value;
    // On a phone, the switch is below the logs.
    stage.querySelector('[role=status]')?.scrollIntoView({ block: 'nearest' });
  }

  function turn(object: Selection, spared: readonly Box[]): void {
    selected = { target: object, spared };
    if (object.type !== 'message') return;
    const underWay = view.messages.map((message) => ({ ...message, end: null }));
    inspected = [...rest.history, ...underWay].find(({ id }) => id === object.message) ?? null;
  }
</script>

{#snippet headline()}<Headline {sentence} {event} />{/snippet}

{#snippet menu()}<Menu label={t.more}>{@render rest.menuItems()}</Menu>{/snippet}

{#snippet pictureSwitch()}
  <Segments
    label={words.picture}
    choices={[
      { value: 'ring', name: words.ring },
      { value: 'diagram', name: words.diagram },
    ]}
    current={picture}
    testId="lab-picture"
    onchoose={choosePicture}
  />
{/snippet}

{#snippet messageLegend()}
  <ul class="legend">
    {#each messageStylesIn(legend) as look (look)}
      <li>
        <svg aria-hidden="true">
          <path class="message {look}" d={shapeOf(look, { x: 7, y: 6 }, look === 'snapshot' ? 0.7 : 0.9)} />
        </svg>
        {words.legend[look]}
      </li>
    {/each}
  </ul>
{/snippet}

{#snippet drawing()}
  {#if picture === 'ring'}
    <Ring
      view={isStill ? { ...view, messages: [] } : view}
      {t}
      {roles}
      hasFaults={source === 'simulation' || source === 'played'}
      isFlat={compact !== undefined}
      selected={target}
      onselect={select}
    />
  {:else}
    <Diagram
      {view}
      {t}
      {roles}
      history={rest.history}
      periods={rest.periods}
      {spanMs}
      {stepMs}
      selected={target}
      onselect={select}
    />
  {/if}
{/snippet}

{#snippet footer()}
  <footer class={{ short: isTraced || (compact !== undefined && requests.length === 0) }}>
    <div>
      {#if selected === null && followed?.end && view.atMs - followed.end.atMs < outcomeMs && !inspected?.end}
        <div class="outcome" role="status">
          <Outcome
            caption={words.facts.at(nameOf(followed.to, t))}
            outcome={followed.end.outcome}
            isTermAdopted={followed.end.isTermAdopted}
          />
        </div>
      {/if}
      {#if showsClients}
        <Clients {requests} {t} />
      {:else if compact === undefined}
        <p class="hint">{shownHint}</p>
      {/if}
    </div>
    {#if picture === 'diagram'}
      {#each [1, -1] as step (step)}
        <button
          type="button"
          class="button quiet square"
          aria-label={step > 0 ? words.zoomOut : words.zoomIn}
          title={step > 0 ? words.zoomOut : words.zoomIn}
          disabled={spansMs[zoom + step] === undefined}
          data-testid={step > 0 ? 'lab-zoom-out' : 'lab-zoom-in'}
          onclick={() => (zoom += step)}
        >
          {step > 0 ? '−' : '+'}
        </button>
      {/each}
    {/if}
  </footer>
{/snippet}

{#snippet logs()}
  <Logs
    {members}
    {t}
    legend={compact === undefined ? legend : null}
    selected={target?.type === 'member' ? target.member : null}
    children={rest.belowLogs}
  />
{/snippet}

<div class="stage" bind:this={stage}>
  {#if compact === undefined}
    <div
      class={['grid', { wide: picture === 'diagram' || isCrowd }]}
      style:--height="{members.length <= 5 ? 385 : isCrowd ? 420 : 455}px"
    >
      <div class="top">{@render headline()}{@render pictureSwitch()}{@render menu()}</div>
      <section class="pane picture">{@render messageLegend()}{@render drawing()}{@render footer()}</section>
      {@render logs()}
      <section class="pane time">{@render rest.time()}</section>
    </div>
  {:else}
    <CompactStage orientation={compact} {headline} {menu} {drawing} {footer} {logs}>
      <section class="pane time">{@render rest.time()}</section>
      {@render pictureSwitch()}
      <p class="hint">{shownHint}</p>
      {@render messageLegend()}
      <p class="hint">{words.logs.hint}</p>
      <LogsLegend {legend} hasContradiction={conflictingIndexes(members).size > 0} />
    </CompactStage>
  {/if}
  {#if selected !== null}
    {const { spared } = $derived(selected)}
    <Inspected
      {view}
      {t}
      {roles}
      {source}
      {...selected}
      message={selected.target.type === 'message' ? (followed ?? inspected) : null}
      page={rest.pageOf(selected.target)}
      onturn={(next: Selection) => turn(next, spared)}
      onclose={() => (selected = null)}
    />
  {/if}
</div>

<style>
  .stage {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-width: 0;
    min-height: 0;
    container-type: inline-size;
  }
  /* The minimum height leaves room for the timeline on a 720p projector. */
  .grid {
    display: grid;
    grid-template: 'top top' auto 'picture logs' minmax(360px, 1fr) 'time time' auto / minmax(0, 5fr) minmax(0, 6.5fr);
    gap: 0 12px;
  }
  .wide {
    grid-template-columns: minmax(0, 7fr) minmax(0, 5fr);
  }
  .top {
    display: flex;
    grid-area: top;
    align-items: center;
    gap: 6px;
    min-height: 56px;
    padding-bottom: 8px;
  }
  .picture {
    display: grid;
    grid-area: picture;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: 6px;
    padding: 10px 10px 8px 12px;
  }
  footer {
    position: relative;
    display: flex;
    align-items: end;
    min-height: 34px;
  }
  footer.short {
    min-height: 0;
  }
  footer > div {
    flex: 1;
    min-width: 0;
  }
  footer > .button {
    font-size: 18px;
  }
  .outcome {
    position: absolute;
    inset: auto 0 0;
    display: grid;
    min-height: 100%;
  }
  .hint {
    font-size: 12px;
  }
  .time {
    min-width: 0;
    padding: 8px 14px 8px;
  }
  .grid > .time {
    grid-area: time;
    margin-top: 12px;
  }
  @container (max-width: 719px) {
    .grid {
      grid-template: 'top' auto 'picture' var(--height) 'logs' auto 'time' auto / minmax(0, 1fr);
      align-content: start;
    }
    .picture {
      margin-bottom: 12px;
    }
  }
  @container (max-width: 479px) {
    .top {
      position: sticky;
      top: 0;
      z-index: 1;
      display: grid;
      grid-template-columns: minmax(0, 1fr) auto;
      margin-inline: -2px;
      padding-inline: 2px;
      background: var(--paper);
      gap: 4px;
      padding-bottom: 6px;
    }
  }
</style>
