<!-- The time-space diagram: time runs to the right, each member is a line, and each message an arrow. -->
<script lang="ts">
  import type { LabView, PastMessage, RolePeriod } from '../../../src/simulation/lab/view/view.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { arrowOf, distanceTo, headOf, lanesOf, lineOf, type Arrow } from './diagram-layout.ts';
  import { namedMembers } from './lanes.ts';
  import { joinPaths, messageStyleOf, shapeOf, roundCoordinate } from '../message-styles.ts';
  import { columnWidth, truncateToWidth } from '../names.ts';
  import { hitTest, pointerPositionIn, type Select } from '../pointer.ts';
  import type { Role, Selection } from '../inspector/selection.ts';
  import { nameOf, type NarrationStrings } from '../sentence.ts';

  interface Props {
    view: LabView;
    t: NarrationStrings;
    roles: readonly Role[];
    history: readonly PastMessage[];
    /** Uses the same clock and member numbers as `view`. */
    periods: readonly RolePeriod[];
    spanMs: number;
    /** The duration of a step, for runs without a clock. */
    stepMs: number | undefined;
    selected: Selection | null;
    onselect: Select;
  }
  let { view, t, roles, history, periods, spanMs, stepMs, selected, onselect }: Props = $props();
  const words = $derived(i18n.messages.stage);

  let width = $state(400);
  let height = $state(300);
  /** The message selected with the arrow keys. */
  let focusedId = $state<number | null>(null);

  const atMs = $derived(view.atMs);
  const count = $derived(view.members.length);
  const requests = $derived(view.requests);
  const clientY = 14;
  const bottom = $derived(height - 20);
  const named = $derived(namedMembers(count, periods));
  const isCrowd = $derived(named.length < count);
  const lanes = $derived(lanesOf(count, named, requests === undefined ? 4 : 2 * clientY, bottom));
  const left = $derived(Math.min(width * 0.25, columnWidth([...t.names, isCrowd ? words.others(count) : ''], 13)));
  const right = $derived(width - 12);
  /** The diagram fills up before it starts to scroll. */
  const fromMs = $derived(Math.max(0, atMs - spanMs));
  const xOf = (ms: number): number => roundCoordinate(left + ((ms - fromMs) / spanMs) * (right - left));
  const shownX = (ms: number): number => xOf(Math.max(fromMs, Math.min(atMs, ms)));
  const scale = $derived(stepMs === undefined ? words.ms(i18n.number(spanMs / 5)) : words.steps(spanMs / 5 / stepMs));

  const arrows = $derived(history.map((each) => arrowOf(each, atMs, xOf, lanes)).filter(({ to }) => to.x >= left));
  const lines = $derived(joinPaths(arrows, (arrow) => [messageStyleOf(arrow.message.kind), lineOf(arrow)]));
  const tips = $derived(joinPaths(arrows, tipOf));
  const markedId = $derived(selected?.type === 'message' ? selected.message : focusedId);
  const marked = $derived(arrows.find(({ message }) => message.id === markedId));
  const bars = $derived(periods.filter((period) => period.toMs > fromMs && period.fromMs <= atMs));

  function tipOf(arrow: Arrow): [string, string] {
    const { message, to, state } = arrow;
    const look = messageStyleOf(message.kind);
    if (state === 'lost') return ['lost', `M${roundCoordinate(to.x - 3)} ${roundCoordinate(to.y - 3)}l6 6m0 -6l-6 6`];
    if (state === 'arrived') return [`message head ${look}`, headOf(arrow, isCrowd || look === 'beat' ? 5 : 8)];
    return [`message ${look} ${message.fate}`, shapeOf(look, to, 0.85)];
  }

  function selectClicked(event: MouseEvent & { currentTarget: HTMLElement }): void {
    const click = pointerPositionIn(event.currentTarget, event);
    const arrow = click.x < left ? undefined : hitTest(arrows, (each) => distanceTo(each, click));
    if (arrow !== undefined) onselect({ type: 'message', message: arrow.message.id }, event);
  }

  function moveByKey(event: KeyboardEvent): void {
    const position = marked === undefined ? arrows.length : arrows.indexOf(marked);
    const step = { ArrowUp: -1, ArrowDown: 1, Enter: 0 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    focusedId = arrows[Math.max(0, Math.min(arrows.length - 1, position + step))]?.message.id ?? null;
    if (step === 0 && focusedId !== null) onselect({ type: 'message', message: focusedId }, event);
  }

  const describe = ({ kind, from, to }: PastMessage): string => t.message(t.kind[kind], nameOf(from, t), nameOf(to, t));
</script>

<div bind:clientWidth={width} bind:clientHeight={height} class={{ crowd: isCrowd }} data-testid="lab-diagram">
  <svg aria-hidden="true">
    {#each lanes as { member, y, isNamed } (member)}
      <path class={['lane', { thin: !isNamed }]} d="M{left} {y}H{right}" data-testid="lab-lane" />
    {/each}
    {#if isCrowd}
      <text y={(bottom + Math.min(...lanes.filter(({ isNamed }) => !isNamed).map(({ y }) => y))) / 2}>
        {words.others(count - named.length)}
      </text>
    {/if}
    {#each bars as { member, state, term, fromMs, toMs }, position (position)}
      {const lane = $derived(lanes[member])}
      {const x = $derived(shownX(fromMs))}
      {const length = $derived(Math.max(3, shownX(toMs) - x))}
      {const thickness = $derived(lane?.isNamed === true ? 8 : 3)}
      {#if lane !== undefined}
        <rect
          class="role-bar {state}"
          {x}
          y={lane.y - thickness / 2}
          width={length}
          height={thickness}
          rx={thickness / 2}
        />
        {#if lane.isNamed && state !== 'off' && length > 44}
          <text class="small" x={x + 2} y={lane.y - 8}>{words.term(term)}</text>
        {/if}
      {/if}
    {/each}
    {#if requests !== undefined}
      <text y={clientY + 4}>{words.client}</text>
      <path class="lane thin" d="M{left} {clientY}H{right}" />
      {#each requests.filter(({ endedAtMs }) => (endedAtMs ?? atMs) > fromMs) as request (request.id)}
        {const y = $derived(lanes[request.member]?.y ?? 0)}
        {const asked = $derived(shownX(request.sentAtMs))}
        {const ended = $derived(shownX(request.endedAtMs ?? atMs))}
        <g class="client {request.state}">
          <path class="wait" d="M{asked} {clientY}H{ended}" />
          {#if request.sentAtMs >= fromMs}
            <text class="small" x={asked + 2} y={clientY - 5}>{request.text}</text>
            <path class="call" d="M{asked} {clientY}V{y}" />
            <path d={headOf({ from: { x: asked, y: clientY }, to: { x: asked, y } }, 7)} />
          {/if}
          {#if request.state === 'answered'}
            <path class="call" d="M{ended} {clientY}V{y}" />
            <path d={headOf({ from: { x: ended, y }, to: { x: ended, y: clientY + 2 } }, 7)} />
          {/if}
        </g>
      {/each}
    {/if}
    <path class="now" d="M{xOf(atMs)} 2V{bottom}" />
    <path class="scale" d="M{left} {height - 11}v4h{(right - left) / 5}v-4" />
    <text class="small" x={left + (right - left) / 5 + 6} y={height - 4}>{scale}</text>
    <text class="small end" x={right} y={height - 4}>{words.timeRuns}</text>
  </svg>
  <svg role="group" aria-label={t.laptops}>
    {#each lanes.filter(({ isNamed }) => isNamed) as { member, y } (member)}
      {const select = $derived((event: MouseEvent | KeyboardEvent) => onselect({ type: 'member', member }, event))}
      <g
        class="member"
        role="button"
        tabindex="0"
        aria-haspopup="dialog"
        data-testid="lab-member"
        data-role={roles[member]?.id}
        data-term={view.members[member]?.term}
        onclick={select}
        onkeydown={(event) => {
          if (event.key !== 'Enter') return;
          event.preventDefault();
          select(event);
        }}
      >
        <rect y={y - 14} width={left - 4} height="28" rx="6" />
        <text class="name" x="2" y={y + 4.5}>{truncateToWidth(nameOf(member, t), left - 6, 13)}</text>
      </g>
    {/each}
  </svg>
  <div
    class="arrows"
    style:clip-path="inset(0 0 0 {left}px)"
    role="button"
    tabindex="0"
    aria-label={marked === undefined ? words.diagramKeys : describe(marked.message)}
    title={words.diagramKeys}
    data-testid="lab-arrows"
    data-count={arrows.length}
    onclick={selectClicked}
    onkeydown={moveByKey}
    onblur={() => selected === null && (focusedId = null)}
  >
    <svg aria-hidden="true">
      {#if marked !== undefined}<path class="marked" d={lineOf(marked)} />{/if}
      {#each lines as [look, path] (look)}<path class="message line {look}" d={path} />{/each}
      {#each tips as [name, path] (name)}<path class={name} d={path} />{/each}
    </svg>
  </div>
</div>

<style>
  div {
    position: relative;
    contain: strict;
  }
  svg,
  .arrows {
    position: absolute;
    width: 100%;
    height: 100%;
  }
  .arrows {
    border-radius: var(--radius-small);
    outline-offset: -2px;
    cursor: pointer;
  }
  text {
    fill: var(--ink-3);
    font: 500 12px var(--sans);
  }
  .small {
    font-size: 11px;
  }
  .end {
    text-anchor: end;
  }
  .name {
    fill: var(--ink);
    font-size: 13px;
    font-weight: 600;
  }
  .member {
    cursor: pointer;
  }
  .member > rect {
    fill: transparent;
  }
  .member:hover > rect {
    fill: var(--hover);
  }
  .lane,
  .scale,
  .now {
    fill: none;
    stroke: var(--line-strong);
  }
  .thin,
  .now {
    stroke: var(--line);
  }
  .client > path {
    fill: var(--client);
  }
  .wait {
    stroke: var(--client);
    stroke-width: 4;
    stroke-linecap: round;
  }
  .call {
    stroke: var(--client);
    stroke-dasharray: 1 3;
    stroke-linecap: round;
    stroke-width: 1.5;
  }
  .arrows > svg > .message.line {
    fill: none;
    stroke: var(--mark);
    stroke-width: 1.4;
  }
  .crowd > .arrows > svg > .message.line {
    stroke-width: 0.7;
  }
  .arrows > svg > .message.line.beat {
    stroke-width: 0.8;
  }
  .beat {
    opacity: 0.55;
  }
  .line:is(.pre-request, .pre-vote, .pre-refusal) {
    stroke-dasharray: 4 3;
  }
  .arrows > svg > .message.head {
    stroke: var(--mark);
    stroke-width: 1;
  }
  .lost {
    stroke: var(--danger);
    stroke-width: 1.5;
    stroke-linecap: round;
  }
  .marked {
    fill: none;
    stroke: var(--selection);
    stroke-width: 9;
    stroke-linecap: round;
  }
</style>
