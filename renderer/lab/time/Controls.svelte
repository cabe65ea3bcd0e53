<!-- Playback controls: play, step, speed and rewind. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '../../ui/Icon.svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import type { Player } from './player.ts';

  interface Props {
    player: Player;
    atMs: number;
    /** The formatted playback position. */
    time: string;
    children?: Snippet;
    /** Rendered before the time. */
    end: Snippet;
  }
  let { player, atMs, time, children, end }: Props = $props();
  const t = $derived(i18n.messages.lab);
  const fractions: Readonly<Record<number, string>> = {
    0.001: '¹⁄₁₀₀₀×',
    0.01: '¹⁄₁₀₀×',
    0.05: '¹⁄₂₀×',
    0.1: '¹⁄₁₀×',
    0.25: '¼×',
    0.5: '½×',
  };
  const speed = $derived(fractions[player.speed] ?? `${player.speed}×`);
</script>

<div>
  <button
    type="button"
    class="button primary square play"
    aria-label={player.isPlaying ? t.pause : t.start}
    title={player.isPlaying ? t.pause : t.start}
    data-testid="lab-play"
    data-playing={player.isPlaying}
    onclick={() => player.toggle()}
  >
    <Icon name={player.isPlaying ? 'pause' : 'play'} />
  </button>
  <button
    type="button"
    class="button quiet square"
    aria-label={t.stepBack}
    title={t.stepBack}
    onclick={() => player.step(true)}
  >
    <Icon name="previous" />
  </button>
  <button
    type="button"
    class="button quiet square"
    aria-label={t.step}
    title={t.step}
    data-testid="lab-step"
    onclick={() => player.step()}
  >
    <Icon name="next" />
  </button>
  <button
    type="button"
    class="button quiet square"
    aria-label={t.again}
    title={t.again}
    data-testid="lab-again"
    onclick={() => player.beginAgain()}
  >
    <Icon name="again" />
  </button>
  <span class="speed">
    <button type="button" data-testid="lab-slower" onclick={() => player.changeSpeed(-1)}>{t.slower}</button>
    <output aria-label={t.speed(speed)}>{speed}</output>
    <button type="button" data-testid="lab-faster" onclick={() => player.changeSpeed(1)}>{t.faster}</button>
  </span>
  {@render children?.()}
  <span class="space"></span>
  {@render end()}
  <span class="time" data-testid="lab-time" data-ms={atMs}>{time}</span>
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px;
    white-space: nowrap;
  }
  .play {
    margin-inline-end: 2px;
    border-radius: 50%;
  }
  .play > :global(svg) {
    fill: currentcolor;
  }
  .speed {
    display: flex;
    align-items: center;
    margin: 0 6px;
    border-radius: var(--radius-small);
    box-shadow: inset 0 0 0 1px var(--hair);
    color: var(--ink-2);
    font-size: 12.5px;
  }
  .speed > button {
    min-height: 32px;
    padding: 0 10px;
    border: 0;
    border-radius: var(--radius-small);
    background: none;
  }
  .speed > button:hover {
    background: var(--hover);
    color: var(--ink);
  }
  output {
    min-width: 36px;
    font-weight: 600;
    text-align: center;
  }
  .space {
    flex: 1;
  }
  .time {
    min-width: 40px;
    color: var(--ink-3);
    font-size: 12px;
    font-variant-numeric: tabular-nums;
    text-align: end;
  }
</style>
