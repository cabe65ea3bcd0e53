<!-- The dial in the centre of the ring. It counts a candidate's votes, or the voters that have the leader's latest entry. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { truncateToWidth } from '../names.ts';
  import { nameOf, type NarrationStrings } from '../sentence.ts';
  import type { VoterCount, Tally } from './tally.ts';

  /** `room` is the radius of the space in the centre. */
  let { tally, t, room }: { tally: Tally; t: NarrationStrings; room: number } = $props();
  const words = $derived(i18n.messages.stage.dial);
  const { share, old } = $derived(tally);

  const label = $derived(
    'index' in tally
      ? words[tally.type](tally.index < 10_000 ? String(tally.index) : `…${String(tally.index).slice(-3)}`)
      : words[tally.type](tally.candidate === null ? null : truncateToWidth(nameOf(tally.candidate, t), 52, 10.5)),
  );
  const scale = $derived(Math.min(1, room / 56));
  /** A small dial has only its numbers, in larger type. */
  const isSmall = $derived(scale < 0.78);
  const lines = $derived(isSmall ? [] : label.split('\n'));
  const hasMajority = ({ count, voters }: VoterCount): boolean => 2 * count > voters;

  function arc(position: number, count: number, radius: number): string {
    const at = (angle: number): string => `${radius * Math.cos(angle)} ${radius * Math.sin(angle)}`;
    const step = (2 * Math.PI) / count;
    const gap = Math.min(5 / radius, step / 2 - 0.001);
    const start = step * position - Math.PI / 2;
    return `M${at(start + gap)}A${radius} ${radius} 0 ${count === 1 ? 1 : 0} 1 ${at(start + step - gap)}`;
  }
</script>

{#snippet arcs({ count, voters }: VoterCount, radius: number)}
  {#each { length: voters }, position}
    <path class={{ counted: position < count, thin: old !== null || voters > 20 }} d={arc(position, voters, radius)} />
  {/each}
{/snippet}

<g class={[tally.type, { small: isSmall }]} transform="scale({scale})">
  <circle r={old === null ? 46 : 54} />
  {#if old === null}
    {@render arcs(share, 45)}
    <text class="count" y={isSmall ? 11 : -1} data-testid="lab-dial">{share.count}/{share.voters}</text>
    {#each lines as line, row (row)}<text y={13 + 11.5 * row}>{line}</text>{/each}
  {:else}
    {@render arcs(share, 52)}
    {@render arcs(old, 45)}
    <text class={['joint', { short: !hasMajority(old) }]} y={isSmall ? -4 : -13} data-testid="lab-dial">
      {`${words.old} ${old.count}/${old.voters} `}
    </text>
    <text class={['joint', { short: !hasMajority(share) }]} y={isSmall ? 17 : 2} data-testid="lab-dial">
      {`${words.new} ${share.count}/${share.voters} `}
    </text>
    {#each lines as line, row (row)}<text y={15 + 11.5 * row}>{line}</text>{/each}
  {/if}
</g>

<style>
  g {
    pointer-events: none;
  }
  circle {
    fill: var(--raised);
  }
  path {
    fill: none;
    stroke: var(--paper-3);
    stroke-width: 6;
    stroke-linecap: round;
    transition: stroke 0.2s;
  }
  .thin {
    stroke-width: 4.5;
  }
  .votes > .counted {
    stroke: var(--candidate);
  }
  .pre-votes > .counted {
    stroke: color-mix(in srgb, var(--candidate) 45%, var(--raised));
  }
  .stored > .counted {
    stroke: var(--gold);
  }
  .committed > .counted {
    stroke: var(--accent);
  }
  text {
    fill: var(--ink-3);
    font: 500 10.5px var(--sans);
    text-anchor: middle;
  }
  .count {
    fill: var(--ink);
    font-size: 21px;
    font-weight: 700;
    letter-spacing: -0.02em;
  }
  .joint {
    fill: var(--ink);
    font-size: 13px;
    font-weight: 700;
  }
  .small > .count {
    font-size: 31px;
  }
  .small > .joint {
    font-size: 18px;
  }
  .short {
    fill: var(--warn);
  }
</style>
