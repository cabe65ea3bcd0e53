<!-- The members in a ring, with the links and the messages between them. -->
<script lang="ts">
  import { leaderIn, type LabView, type MessageKind, type MessageView } from '../../src/simulation/lab/view.ts';
  import type { FaultTarget } from './fault-items.ts';
  import Dial from './Dial.svelte';
  import Member from './Member.svelte';
  import { along, circle, curve, ringOf, width, type Point } from './ring-layout.ts';
  import { nameOf, shownRole, type Words } from './sentence.ts';

  interface Props {
    view: LabView;
    t: Words;
    /** The objects that have a menu. */
    selectable: 'all' | 'members' | 'none';
    /** The object whose menu is open. */
    selected: FaultTarget | null;
    onselect: (target: FaultTarget, at: Element, event: MouseEvent | KeyboardEvent) => void;
  }
  let { view, t, selectable, selected, onselect }: Props = $props();

  const members = $derived(view.members);
  const count = $derived(members.length);
  const ring = $derived(ringOf(count));
  const viewBox = $derived(`${-width / 2} ${ring.top} ${width} ${ring.height}`);
  const leader = $derived(leaderIn(view));
  /** The member with the current configuration. */
  const reference = $derived(members[leader ?? 0]);
  const links = $derived(view.links);
  const messages = $derived(view.messages);
  const isPassive = $derived(selectable !== 'all');

  const pairs = $derived(
    Array.from({ length: count }).flatMap((_, b) =>
      Array.from({ length: b }, (_, a) => {
        const faults = links.filter(({ from, to }) => (from === a && to === b) || (from === b && to === a));
        return {
          a,
          b,
          path: curve(placeOf(a), placeOf(b)),
          isUsed: a === leader || b === leader,
          cuts: faults.filter(({ fault }) => fault === 'cut'),
          isPoor: faults.some(({ fault }) => fault !== 'cut'),
        };
      }),
    ),
  );

  const placeOf = (member: number): Point => ring.places[member] ?? { x: 0, y: 0 };

  const dots = $derived(messages.map((message) => dotOf(message, view.atMs)));
  /** One path for all messages that look alike, because 200 moving elements take longer than a frame. */
  const paths = $derived.by(() => {
    const byClass: Record<string, string> = {};
    for (const { message, x, y, radius } of dots) {
      const name = look(message.kind) + (message.fate === 'held' ? ' held' : '');
      byClass[name] = (byClass[name] ?? '') + circle({ x, y }, radius);
    }
    return Object.entries(byClass);
  });

  /** Messages move slowly at both ends, where they grow and shrink, and stay outside of the members. */
  function dotOf(message: MessageView, atMs: number): Point & { message: MessageView; radius: number } {
    const { from, to, sentAtMs, arrivesAtMs, fate } = message;
    const part = fate === 'held' ? 0.5 : Math.min(1, Math.max(0, (atMs - sentAtMs) / (arrivesAtMs - sentAtMs)));
    const eased = part < 0.5 ? 2 * part * part : 1 - 2 * (1 - part) * (1 - part);
    const isLost = fate === 'lost';
    const scale = Math.min(1, isLost ? 2 * (1 - part) : Math.min(8 * part, 8 * (1 - part)));
    const { x, y } = along(placeOf(from), placeOf(to), Math.min(0.17 + 0.66 * eased, isLost ? 0.45 : 1));
    return { message, x, y, radius: scale * sizes[look(message.kind)] };
  }

  function selectMessage(event: MouseEvent & { currentTarget: SVGGElement }): void {
    const { clientX, clientY, currentTarget } = event;
    const click = new DOMPoint(clientX, clientY).matrixTransform(currentTarget.getScreenCTM()?.inverse());
    const distance = ({ x, y }: Point): number => Math.hypot(x - click.x, y - click.y);
    const [nearest] = [...dots].sort((a, b) => distance(a) - distance(b));
    if (nearest !== undefined) onselect({ type: 'message', message: nearest.message.id }, currentTarget, event);
  }

  function look(kind: MessageKind): keyof typeof sizes {
    switch (kind) {
      case 'entries':
      case 'command':
        return 'change';
      case 'snapshot':
      case 'stored':
        return kind;
      case 'vote':
      case 'pre-vote':
        return 'vote';
      case 'vote-request':
      case 'pre-vote-request':
      case 'campaign-now':
        return 'request';
      case 'no-vote':
      case 'conflict':
        return 'refusal';
      case 'heartbeat':
      case 'present':
      case 'other':
        return 'beat';
    }
  }
  /** The radius of each kind of message. */
  const sizes = { snapshot: 10, change: 6, stored: 5, vote: 5, request: 4.5, refusal: 4, beat: 2.4 } as const;
</script>

<div class:passive={isPassive}>
  <svg {viewBox} role="group" aria-label={t.ring}>
    {#each pairs as { a, b, path, isUsed, cuts, isPoor } (`${a} ${b}`)}
      {@const target = { type: 'link', a, b } as const}
      {@const select = (event: MouseEvent | KeyboardEvent) => onselect(target, event.currentTarget as Element, event)}
      <g
        class="link"
        class:used={isUsed}
        class:poor={isPoor}
        class:cut={cuts.length > 0}
        class:selected={selected?.type === 'link' && selected.a === a && selected.b === b}
        role="button"
        tabindex="-1"
        aria-hidden={isPassive}
        aria-label={t.link(nameOf(a, t), nameOf(b, t))}
        data-testid="lab-link"
        data-link="{a}-{b}"
        onclick={select}
        onkeydown={(event) => event.key === 'Enter' && select(event)}
      >
        <path class="area" d={path} />
        <path class="wire" d={path} />
        {#each cuts as { from, to } (from)}
          <!-- A cut in one direction is next to the sender. -->
          {@const { x, y } = along(placeOf(from), placeOf(to), cuts.length === 2 ? 0.5 : 0.3)}
          <path class="cross" d="M{x - 4.5} {y - 4.5}l9 9m0 -9l-9 9" />
        {/each}
      </g>
    {/each}

    <Dial {view} {leader} />

    {#each members as member, number (number)}
      <Member
        {t}
        {number}
        {member}
        role={shownRole(number, member, reference ?? member)}
        atMs={view.atMs}
        place={placeOf(number)}
        radius={ring.radius}
        isAbove={number === 0}
        isSelected={selected?.type === 'member' && selected.member === number}
        onselect={selectable === 'none'
          ? null
          : (at: Element, event: MouseEvent | KeyboardEvent) => onselect({ type: 'member', member: number }, at, event)}
      />
    {/each}
  </svg>
  <!-- A drawing of its own, because it changes in each frame. By keyboard, the menu of a link lists its messages. -->
  <svg class="messages" {viewBox} aria-hidden="true">
    <g aria-hidden="true" data-testid="lab-messages" data-count={messages.length} onclick={selectMessage}>
      {#each paths as [name, path] (name)}
        <path class="message {name}" d={path} data-testid="lab-message" />
      {/each}
    </g>
  </svg>
</div>

<style>
  div {
    margin-inline: -16px -8px;
    contain: strict;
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
  .passive :is(.link > path, .message) {
    pointer-events: none;
  }
  .area {
    fill: none;
    stroke: transparent;
    stroke-width: 16;
    pointer-events: stroke;
  }
  .link:is(:hover, :focus-visible, .selected) > .area {
    stroke: var(--hover);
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
  .message {
    fill: var(--line-strong);
    stroke: var(--raised);
    stroke-width: 2;
    pointer-events: all;
  }
  /* The invisible stroke makes the small dot easier to hit. */
  .beat {
    stroke: transparent;
    stroke-width: 12;
  }
  .change,
  .snapshot {
    fill: var(--gold);
  }
  .stored {
    fill: var(--accent);
  }
  .vote {
    fill: var(--candidate);
  }
  .request {
    fill: var(--raised);
    stroke: var(--candidate);
  }
  .held {
    stroke: var(--danger);
    stroke-width: 2;
  }
</style>
