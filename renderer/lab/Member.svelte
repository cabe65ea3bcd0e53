<!-- One member of the ring. The arc around it is the time until its election timeout. -->
<script lang="ts">
  import type { MemberView } from '../../src/simulation/lab/view.ts';
  import type { ShownRole } from '../lib/messages/lab-en.ts';
  import { shortened } from './names.ts';
  import type { Point } from './ring-layout.ts';
  import { nameOf, type Words } from './sentence.ts';

  interface Props {
    t: Words;
    number: number;
    member: MemberView;
    role: ShownRole;
    atMs: number;
    place: Point;
    radius: number;
    /** True if the name is above the circle. */
    isAbove: boolean;
    isSelected: boolean;
    /** Null: the member has no menu. */
    onselect: ((at: Element, event: MouseEvent | KeyboardEvent) => void) | null;
  }
  let { t, number, member, role, atMs, place, radius, isAbove, isSelected, onselect }: Props = $props();

  const name = $derived(nameOf(number, t));
  const roleWord = $derived(t.role[role](member.term));
  const waiting = $derived.by(() => {
    const timer = member.electionTimer;
    return timer === null || role === 'pre-candidate' || role === 'candidate'
      ? 0
      : Math.max(0, Math.min(1, (timer.dueMs - atMs) / (timer.dueMs - timer.setAtMs)));
  });
  const nameY = $derived(isAbove ? -radius - 28 : radius + 19);
  const star = 'M0-8l2.35 4.9 5.4.7-3.95 3.75 1 5.35L0 2.1-4.8 4.7l1-5.35L-7.75-2.4l5.4-.7z';
</script>

<g
  class="member {role}"
  class:selected={isSelected}
  transform="translate({place.x} {place.y})"
  {...onselect === null ? { role: 'group' } : { role: 'button', tabindex: 0, 'aria-haspopup': 'menu' as const }}
  data-testid="lab-member"
  data-role={role}
  data-term={member.term}
  onclick={(event) => onselect?.(event.currentTarget, event)}
  onkeydown={(event) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    event.stopPropagation();
    onselect?.(event.currentTarget, event);
  }}
>
  {#if role === 'leader'}<circle class="halo" r={radius + 7} />{/if}
  <circle class="disc" r={radius} />
  {#if waiting > 0.01}
    <circle
      class="waiting"
      r={radius + 5.5}
      pathLength="100"
      transform="rotate(-90)"
      stroke-dasharray="{(waiting * 100).toFixed(1)} 200"
    />
  {/if}
  <text aria-hidden="true" y="5.5">{Array.from(name)[0]}</text>
  {#if role === 'leader'}<path class="star" d={star} transform="translate({radius * 0.78} {-radius * 0.74})" />{/if}
  {#if member.disk !== 'normal'}
    <g class="disk" transform="translate({-radius * 0.78} {-radius * 0.74})">
      <circle r="10" />
      {#if member.disk === 'slow'}
        <path d="M-3.2-4.5h6.4M-3.2 4.5h6.4M-2.4-4.5c0 3 4.8 3.5 4.8 9M2.4-4.5c0 3-4.8 3.5-4.8 9" />
      {:else}
        <path d="M-4.500-3.500h9v7h-9zM-4.500 0.500h9" />
      {/if}
    </g>
  {/if}
  <text class="name" y={nameY}>{`${shortened(name)} `}</text>
  <text class="role" y={nameY + 14.5}>{roleWord}</text>
</g>

<style>
  .member[tabindex] {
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
  .member:is(:hover, .selected) .disc {
    fill: var(--paper-3);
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
  .waiting {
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
    stroke-dasharray: 7 4;
  }
  :is(.candidate, .pre-candidate) .role {
    fill: var(--candidate);
  }
  :is(.off, .paused) .disc {
    stroke: var(--away);
    stroke-dasharray: 3 5;
  }
  .outside .disc {
    stroke: var(--line);
    stroke-dasharray: 2 5;
  }
  :is(.off, .paused, .outside) text {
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
