<!-- The layout of the live view and of a saved recording: the stage, the members' roles, and the charts. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Scaled from '../../lab/Scaled.svelte';
  import Chart from './Chart.svelte';
  import Explanations from './Explanations.svelte';
  import type { Playback } from './playback.svelte.ts';
  import { measures } from './replay/measurements.ts';

  interface Props {
    testId: string;
    /** Null until the first events arrive. */
    playback: Playback | null;
    bar: Snippet;
    stage: Snippet;
    /** Rendered below the stage. */
    children?: Snippet;
  }
  let { testId, playback, bar, stage, children }: Props = $props();
  const replay = $derived(playback?.replay);
  const laptops = $derived(playback?.names.size ?? 0);
  /** A larger ring and more lanes need more room. Both sizes fit a 720p projector. */
  const height = $derived(laptops <= 5 ? 610 : 656);
  /** The charts change once a second. */
  const endMs = $derived(Math.ceil((playback?.endMs ?? 0) / 1_000) * 1_000);
</script>

<main data-testid={testId}>
  {@render bar()}
  <div class="scrolling">
    <div class={['stage', { empty: playback === null }]} style:--least="{height}px">
      {#if playback === null}{@render stage()}{:else}<Scaled width={1000} {height}>{@render stage()}</Scaled>{/if}
    </div>
    {@render children?.()}
    {#if replay !== undefined}
      <div class="charts">
        {#each measures as measure (measure)}
          <Chart {measure} series={replay.measurements.series(measure, replay.startMs, endMs)} />
        {/each}
      </div>
      <Explanations isLive={playback?.isLive === true} />
    {/if}
  </div>
</main>

<style>
  main {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
  }
  main > :global(header) {
    padding-inline: 24px;
  }
  .scrolling {
    position: relative;
    display: flex;
    flex-direction: column;
    gap: 14px;
    padding: 1px 14px 20px 24px;
    overflow-y: scroll;
    container-type: inline-size;
  }
  .stage {
    display: grid;
    flex: none;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    /* Keep the top of the next pane visible. */
    height: max(var(--least), 100% - 36px);
  }
  @container (max-width: 719px) {
    .stage:not(.empty) {
      height: auto;
    }
  }
  .empty {
    place-items: center;
  }
  .charts {
    display: grid;
    grid-template-columns: repeat(4, minmax(0, 1fr));
    gap: 14px;
  }
  @media (max-width: 1080px) {
    main > :global(header) {
      gap: 8px;
      padding-inline: 16px;
    }
    .scrolling {
      padding: 1px 6px 16px 16px;
    }
    .charts {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }
</style>
