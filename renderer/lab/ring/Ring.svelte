<!-- The members in a ring, with the links and the messages between them. -->
<script lang="ts">
  import { smallClusterSize } from '../../../src/raft/small-cluster.ts';
  import { leaderIn, type LabView, type MessageView } from '../../../src/simulation/lab/view/view.ts';
  import Dial from './Dial.svelte';
  import { initialsOf } from '../names.ts';
  import Member from './Member.svelte';
  import { joinPaths, messageStyleOf, shapeOf } from '../message-styles.ts';
  import { hitTest, pointerPositionIn, type Select } from '../pointer.ts';
  import { pointOnCurve, centreOf, curve, layOutFlatRing, layOutRing, type Point } from '../ring-layout.ts';
  import type { Role, Selection } from '../inspector/selection.ts';
  import { nameOf, type NarrationStrings } from '../sentence.ts';
  import { shownRequests } from '../shown-requests.ts';
  import { ballotOf, tallyOf } from './tally.ts';

  interface Props {
    view: LabView;
    t: NarrationStrings;
    /** Indexed by member. */
    roles: readonly Role[];
    /** True if links have a menu. */
    hasFaults: boolean;
    isFlat: boolean;
    selected: Selection | null;
    onselect: Select;
  }
  let { view, t, roles, hasFaults, isFlat, selected, onselect }: Props = $props();

  let width = $state(360);
  let height = $state(380);
  const members = $derived(view.members);
  const count = $derived(members.length);
  const isCrowd = $derived(count > smallClusterSize);
  const showsRelays = $derived(roles.some(({ way }) => way !== undefined));
  const ring = $derived(isFlat ? layOutFlatRing(count, width, height) : layOutRing(count, width, height, showsRelays));
  const centre = $derived({ x: width / 2, y: centreOf(ring, height) });
  const viewBox = $derived(`${-centre.x} ${-centre.y} ${width} ${height}`);
  const leader = $derived(leaderIn(view));
  const links = $derived(view.links);
  const allRequests = $derived(view.requests ?? []);
  const requests = $derived.by(() => {
    const listed = shownRequests(allRequests);
    return allRequests.filter((each) => each.state === 'waiting' || listed.includes(each));
  });
  const tally = $derived(tallyOf(members));
  const placeOf = (member: number): Point => ring.seats[member] ?? { x: 0, y: 0 };

  /** A large cluster has hundreds of pairs, so only the leader's links and faulty ones are drawn. */
  const pairs = $derived(
    Array.from({ length: count }).flatMap((_, b) =>
      Array.from({ length: b }).flatMap((_, a) => {
        const faults = links.filter(({ from, to }) => (from === a && to === b) || (from === b && to === a));
        const isUsed = a === leader || b === leader;
        if (isCrowd && !isUsed && faults.length === 0) return [];
        const cuts = faults.filter(({ fault }) => fault === 'cut');
        return {
          a,
          b,
          path: curve(placeOf(a), placeOf(b), ring),
          isUsed,
          cuts,
          isPoor: faults.length > cuts.length,
        };
      }),
    ),
  );

  const dots = $derived(view.messages.map((message) => dotOf(message, view.atMs)));
  const paths = $derived(
    joinPaths(dots, (dot) => {
      const look = messageStyleOf(dot.message.kind);
      return [dot.message.fate === 'held' ? `${look} held` : look, shapeOf(look, dot, dot.scale)];
    }),
  );

  /** Messages ease in and out, growing and shrinking at the ends, and never overlap the members. */
  function dotOf(message: MessageView, atMs: number): Point & { message: MessageView; scale: number } {
    const { from, to, sentAtMs, arrivesAtMs, fate } = message;
    const part = fate === 'held' ? 0.5 : Math.min(1, Math.max(0, (atMs - sentAtMs) / (arrivesAtMs - sentAtMs)));
    const eased = part < 0.5 ? 2 * part * part : 1 - 2 * (1 - part) * (1 - part);
    const isLost = fate === 'lost';
    // Lessons pause just as a message is sent, so it must be visible from the start.
    const scale = Math.min(1, isLost ? 2 * (1 - part) : 0.7 + 3 * Math.min(part, 1 - part)) * (isCrowd ? 0.75 : 1);
    const a = placeOf(from);
    const b = placeOf(to);
    const end = Math.min(0.35, (ring.radius + 9) / Math.hypot(a.x - b.x, a.y - b.y));
    return {
      message,
      scale,
      ...pointOnCurve(a, b, Math.min(end + (1 - 2 * end) * eased, isLost ? 0.45 : 1), ring),
    };
  }

  /** A click near a message selects it, rather than the link beneath it. */
  function selectMessage(event: MouseEvent & { currentTarget: HTMLElement }): void {
    if (event.target instanceof Element && event.target.closest('[data-testid=lab-member]') !== null) return;
    const click = pointerPositionIn(event.currentTarget, event);
    const dot = hitTest(dots, ({ x, y }) => Math.hypot(centre.x + x - click.x, centre.y + y - click.y));
    if (dot === undefined) return;
    event.stopPropagation();
    onselect({ type: 'message', message: dot.message.id }, event);
  }
</script>

<div
  class={{ passive: !hasFaults, crowd: isCrowd }}
  role="presentation"
  bind:clientWidth={width}
  bind:clientHeight={height}
  onclickcapture={selectMessage}
>
  <svg {viewBox} role="group" aria-label={t.ring}>
    {#each pairs as { a, b, path, isUsed, cuts, isPoor } (`${a} ${b}`)}
      {const select = $derived((event: MouseEvent | KeyboardEvent) => onselect({ type: 'link', a, b }, event))}
      <g
        class={[
          'link',
          {
            used: isUsed,
            poor: isPoor,
            cut: cuts.length > 0,
            selected: selected?.type === 'link' && selected.a === a && selected.b === b,
          },
        ]}
        role="button"
        tabindex="-1"
        aria-hidden={!hasFaults}
        aria-label={t.link(nameOf(a, t), nameOf(b, t))}
        data-testid="lab-link"
        data-link="{a}-{b}"
        onclick={select}
        onkeydown={(event) => event.key === 'Enter' && select(event)}
      >
        <path class="area" d={path} />
        <path class="wire" d={path} />
        {#each isCrowd ? [] : cuts as { from, to } (from)}
          <!-- A one-way cut is drawn near the sender. -->
          {const { x, y } = $derived(pointOnCurve(placeOf(from), placeOf(to), cuts.length === 2 ? 0.5 : 0.3, ring))}
          <path class="cross" d="M{x - 4.5} {y - 4.5}l9 9m0 -9l-9 9" />
        {/each}
      </g>
    {/each}

    {#if tally !== null}<Dial {tally} {t} room={ring.freeRadius} />{/if}

    {#each ring.seats as seat, number (number)}
      {const member = $derived(members[number])}
      {const role = $derived(roles[number])}
      {#if member !== undefined && role !== undefined}
        {const ballot = $derived(ballotOf(member, members))}
        <Member
          name={nameOf(number, t)}
          initials={initialsOf(number, t)}
          {member}
          role={role.id}
          roleName={role.name}
          way={role.way}
          ballot={ballot && { ...ballot, name: nameOf(ballot.candidate, t), initials: initialsOf(ballot.candidate, t) }}
          request={requests.filter((request) => request.member === number).at(-1)?.state}
          atMs={view.atMs}
          {seat}
          radius={ring.radius}
          isSelected={selected !== null && 'member' in selected && selected.member === number}
          onselect={(event: MouseEvent | KeyboardEvent) => onselect({ type: 'member', member: number }, event)}
        />
      {/if}
    {/each}
  </svg>
  <!-- A separate SVG, because it changes on every frame. Keyboard users reach messages through the diagram. -->
  <svg class="messages" {viewBox} aria-hidden="true">
    <g data-testid="lab-messages" data-count={view.messages.length}>
      {#each paths as [name, path] (name)}
        <path class="message {name}" d={path} data-testid="lab-message" />
      {/each}
    </g>
  </svg>
</div>

<style>
  div {
    contain: strict;
    -webkit-tap-highlight-color: transparent;
  }
  svg {
    position: absolute;
    width: 100%;
    height: 100%;
    contain: strict;
  }
  .messages {
    pointer-events: none;
    will-change: transform;
  }
  .link,
  .message {
    outline: 0;
    cursor: pointer;
  }
  .passive .link > path {
    pointer-events: none;
  }
  .area {
    fill: none;
    stroke: transparent;
    stroke-width: 16;
    pointer-events: stroke;
  }
  .link:is(:focus-visible, .selected) > .area {
    stroke: var(--hover);
  }
  @media (hover: hover) {
    .link:hover > .area {
      stroke: var(--hover);
    }
  }
  .wire {
    fill: none;
    stroke: var(--line);
  }
  .used > .wire {
    stroke: color-mix(in srgb, var(--line-strong) 75%, transparent);
    stroke-width: 1.25;
  }
  .poor > .wire {
    stroke: var(--warn);
    stroke-dasharray: 1 5;
    stroke-linecap: round;
    stroke-width: 2;
  }
  .cut > .wire {
    stroke: var(--danger);
    stroke-dasharray: 3 5;
    stroke-width: 1.5;
  }
  .cross {
    stroke: var(--danger);
    stroke-linecap: round;
    stroke-width: 2.25;
  }
  .crowd .wire {
    stroke-width: 1;
    opacity: 0.45;
  }
  div:not(.crowd) .message {
    pointer-events: all;
  }
</style>
