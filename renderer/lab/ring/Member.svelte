<!-- One member of the ring. The arc around it is the time until its election timeout. -->
<script lang="ts">
  import type { ClientRequest, MemberView } from '../../../src/simulation/lab/view/view.ts';
  import { isolate } from '../../../src/api/shared/isolation.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { truncateToWidth } from '../names.ts';
  import type { Seat } from '../ring-layout.ts';
  import { isCampaigning } from './tally.ts';

  interface Props {
    name: string;
    initials: string;
    member: MemberView;
    role: string;
    /** The role's display name. */
    roleName: string;
    /** See `Role`. */
    way: string | undefined;
    /** During an election, the candidate that this member voted for, or else the one that it rejected. */
    ballot: { readonly name: string; readonly initials: string; readonly isGranted: boolean } | null;
    /** The state of the latest client request to this member. */
    request: ClientRequest['state'] | undefined;
    atMs: number;
    seat: Seat;
    radius: number;
    isSelected: boolean;
    onselect: (event: MouseEvent | KeyboardEvent) => void;
  }
  let {
    name,
    initials,
    member,
    role,
    roleName,
    way,
    ballot,
    request,
    atMs,
    seat,
    radius,
    isSelected,
    onselect,
  }: Props = $props();
  const t = $derived(i18n.messages.stage);
  const label = $derived(seat.label);
  /** Where the badges are. They stay clear of a name inside the member. */
  const corner = $derived(radius * (label.type === 'role' ? 0.9 : 0.76));

  const waiting = $derived.by(() => {
    const timer = member.electionTimer;
    return timer === null ? 0 : Math.max(0, Math.min(1, (timer.dueMs - atMs) / (timer.dueMs - timer.setAtMs)));
  });
  const star = 'M0-8l2.35 4.9 5.4.7-3.95 3.75 1 5.35L0 2.1-4.8 4.7l1-5.35L-7.75-2.4l5.4-.7z';
  const person = 'M0-5.5a2.6 2.6 0 1 1 0 5.2a2.6 2.6 0 0 1 0-5.2M-4.6 4.8a4.6 4.2 0 0 1 9.2 0z';
</script>

<g
  class={['member', role, { selected: isSelected, voted: ballot?.isGranted, small: label.type === 'spoke' }]}
  transform="translate({seat.x} {seat.y})"
  role="button"
  tabindex="0"
  aria-haspopup="dialog"
  data-testid="lab-member"
  data-role={role}
  data-term={member.term}
  onclick={onselect}
  onkeydown={(event) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    event.stopPropagation();
    onselect(event);
  }}
>
  {#if role === 'leader'}<circle class="halo" r={radius + (label.type === 'spoke' ? 4 : 6)} />{/if}
  <circle class="disc" r={radius} />
  {#if waiting > 0.01}
    <circle
      class="timer"
      r={radius + 5}
      pathLength="100"
      transform="rotate(-90)"
      stroke-dasharray="{(waiting * 100).toFixed(1)} 200"
    />
  {/if}
  {#if label.type === 'spoke'}
    <title>{isolate(name)}: {way === undefined ? roleName : `${roleName} · ${way}`}</title>
    <text
      class={['name', { left: label.isLeft }]}
      transform="rotate({label.turn})"
      x={(label.isLeft ? -1 : 1) * (radius + 6)}
      y="4.5"
    >
      {truncateToWidth(name, label.width, 12.5)}
    </text>
    {#if role === 'leader'}<path class="star" d={star} transform="scale({radius / 10})" />{/if}
  {:else}
    {#if label.type === 'role'}
      <text class="name inside" y={member.term === 0 ? 4.5 : 0.5}>{`${name} `}</text>
      <text class="role" x={label.x} y={label.y + 10}>{roleName}</text>
    {:else}
      <text aria-hidden="true" y={member.term === 0 ? 5.5 : -0.5}>{initials}</text>
      <text class="name" x={label.x} y={label.y + 12}>{`${truncateToWidth(name, label.width, 13)} `}</text>
      <text class="role" x={label.x} y={label.y + 26}>{roleName}</text>
    {/if}
    {#if way !== undefined}
      <text class="role" x={label.x} y={label.y + 39} data-testid="lab-way">
        {` ${truncateToWidth(way, label.width, 11.5)}`}
      </text>
    {/if}
    {#if member.term > 0}
      <text class="term" y="12" style:font-size="{Math.min(11, radius * 0.44)}px">{` ${t.term(member.term)}`}</text>
    {/if}
    {#if role === 'leader'}
      <path class="star" d={star} transform="translate({corner} {-corner})" />
    {:else if isCampaigning(member)}
      <g class="ballot own" transform="translate({corner + 4} {-corner})" data-testid="lab-votes">
        <title>{t.votesOf(member.votes.length)}</title>
        <rect x="-13" y="-8.5" width="26" height="17" rx="8.5" />
        <text y="3.8">✓{member.votes.length}</text>
      </g>
    {:else if ballot?.isGranted}
      <g class="ballot" transform="translate({corner + 4} {-corner})" data-testid="lab-voted-for">
        <title>{t.votedFor(ballot.name)}</title>
        <rect x="-14" y="-8.5" width="28" height="17" rx="8.5" />
        <text y="3.8">→{ballot.initials}</text>
      </g>
    {:else if ballot !== null}
      <g class="ballot refusal" transform="translate({corner + 4} {-corner})" data-testid="lab-refused">
        <title>{t.refused(ballot.name)}</title>
        <rect x="-14" y="-8.5" width="28" height="17" rx="8.5" />
        <text y="3.8">×{ballot.initials}</text>
      </g>
    {/if}
    {#if request !== undefined}
      <g class="client {request}" transform="translate({-corner - 8} {corner + 3})">
        <circle r="10" /><path d={person} />
      </g>
    {/if}
    {#if member.disk !== 'normal'}
      <g class="disk" transform="translate({-corner} {-corner})">
        <circle r="10" />
        {#if member.disk === 'slow'}
          <path d="M-3.2-4.5h6.4M-3.2 4.5h6.4M-2.4-4.5c0 3 4.8 3.5 4.8 9M2.4-4.5c0 3-4.8 3.5-4.8 9" />
        {:else}
          <path d="M-4.5-3.5h9v7h-9zM-4.5 0.5h9" />
        {/if}
      </g>
    {/if}
  {/if}
</g>

<style>
  .member {
    cursor: pointer;
    outline: 0;
  }
  circle,
  path {
    fill: none;
  }
  .disc {
    fill: var(--raised);
    stroke: var(--line-strong);
    stroke-width: 1.75;
    transition: fill 0.2s;
  }
  .member.selected .disc {
    fill: var(--paper-3);
  }
  @media (hover: hover) {
    .member:hover .disc {
      fill: var(--paper-3);
    }
  }
  text {
    fill: var(--ink);
    font: 650 15px var(--sans);
    text-anchor: middle;
  }
  .name,
  .role {
    stroke: var(--raised);
    stroke-width: 4px;
    paint-order: stroke;
    stroke-linejoin: round;
    font-size: 13px;
    font-weight: 600;
  }
  .role {
    fill: var(--ink-3);
    font-size: 11.5px;
    font-weight: 500;
  }
  .inside {
    stroke: none;
    font-size: 12px;
    font-weight: 650;
  }
  .term {
    fill: var(--ink-2);
    font-weight: 550;
  }
  .small .name {
    stroke: none;
    font-size: 12.5px;
    font-weight: 550;
    text-anchor: start;
  }
  .small .left {
    text-anchor: end;
  }
  .small.leader .name {
    fill: var(--leader);
    font-weight: 750;
  }
  .small.voted .disc {
    fill: color-mix(in srgb, var(--candidate) 35%, var(--raised));
    stroke: var(--candidate);
  }
  .small.voted.candidate .disc {
    fill: var(--candidate);
  }
  .small .star {
    stroke: none;
  }
  .timer {
    stroke: var(--follower);
    stroke-width: 2;
    stroke-linecap: round;
    opacity: 0.55;
  }
  .star {
    fill: var(--gold);
    stroke: var(--raised);
    stroke-width: 3;
    paint-order: stroke;
  }
  .halo {
    stroke: var(--gold);
    opacity: 0.45;
  }
  .leader .disc,
  .leader:is(:hover, .selected) .disc {
    fill: var(--leader-soft);
    stroke: var(--gold);
    stroke-width: 2.5;
  }
  .leader .role {
    fill: var(--leader);
  }
  :is(.candidate, .pre-candidate) .disc {
    fill: var(--candidate-soft);
    stroke: var(--candidate);
    stroke-width: 2.5;
  }
  .pre-candidate .disc {
    fill: var(--raised);
    stroke-dasharray: 5 4;
  }
  :is(.candidate, .pre-candidate) :is(.role, .name:where(.small *)) {
    fill: var(--candidate);
  }
  :is(.candidate, .pre-candidate) .timer {
    stroke: var(--candidate);
  }
  .ballot > rect {
    fill: var(--candidate-soft);
    stroke: var(--raised);
    stroke-width: 1.5;
  }
  .member .ballot > text {
    fill: var(--candidate);
    font-size: 11px;
  }
  .refusal > rect {
    fill: var(--danger-soft);
  }
  .member .refusal > text {
    fill: var(--danger);
  }
  .candidate .own > rect {
    fill: var(--candidate);
  }
  .candidate .own > text {
    fill: var(--raised);
  }
  .client > circle {
    fill: var(--client);
    stroke: var(--raised);
    stroke-width: 2;
  }
  .client > path {
    fill: var(--raised);
  }
  :is(.off, .paused, .erased, .unknown) .disc {
    stroke: var(--away);
    stroke-dasharray: 3 5;
  }
  :is(.outside, .removed) .disc {
    stroke: var(--line);
    stroke-dasharray: 2 5;
  }
  :is(.off, .paused, .erased, .unknown, .outside, .removed) text {
    fill: var(--ink-3);
  }
  .member:focus-visible > .disc {
    stroke: var(--accent);
    stroke-dasharray: none;
    stroke-width: 4;
  }
  .disk > circle {
    fill: var(--warn-soft);
    stroke: var(--raised);
    stroke-width: 2;
  }
  .disk > path {
    stroke: var(--warn);
    stroke-width: 1.5;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
