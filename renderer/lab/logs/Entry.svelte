<!-- One entry of a log, in the colour of its term. The origin is its upper left corner. -->
<script lang="ts">
  import type { EntryView } from '../../../src/simulation/lab/view/view.ts';
  import { truncateToWidth, fontSizeToFit } from '../names.ts';
  import { termColor } from '../terms.ts';

  interface Props {
    entry: Pick<EntryView, 'term' | 'kind'>;
    /** Shown below the term. */
    word: string;
    title: string;
    /** According to this member's own commit index. */
    isCommitted: boolean;
    isOnDisk: boolean;
    /** Whether another member has committed a different entry at this index. */
    isContradicted: boolean;
    x: number;
    width: number;
    height: number;
  }
  let { entry, word, title, isCommitted, isOnDisk, isContradicted, x, width, height }: Props = $props();

  /** A hexagon is narrower at the height of the word. */
  const padding = $derived(entry.kind === 'configuration' ? 10 : 3);
  const wordSize = $derived(
    fontSizeToFit(word, width - padding, 8.5, Math.min(12, Math.max(9.5, width / 2.7), height / 2.4)),
  );
  const hasWord = $derived(word !== '' && height >= 22);
  const termSize = $derived(Math.min(hasWord ? 14 : 15, height * (hasWord ? 0.44 : 0.7)));
  const cut = $derived(Math.min(7, height / 4));
</script>

<g
  class={[isCommitted ? 'committed' : 'waiting', entry.kind, { unwritten: !isOnDisk, contradicted: isContradicted }]}
  style:--term={termColor(entry.term)}
  transform="translate({x})"
  data-term={entry.term}
>
  <title>{title}</title>
  {#if entry.kind === 'configuration'}
    <path d="M{cut} 0H{width - cut}L{width} {height / 2}L{width - cut} {height}H{cut}L0 {height / 2}z" />
  {:else}
    <rect {width} {height} rx={Math.min(6, height / 4)} />
  {/if}
  <text class="term" x={width / 2} y={height / 2 + (hasWord ? -1.5 : termSize * 0.36)} font-size={termSize}>
    {String(entry.term).slice(-3)}
  </text>
  {#if hasWord}
    <text x={width / 2} y={height / 2 + Math.min(wordSize, height / 2 - 2.5)} font-size={wordSize}>
      {truncateToWidth(word, width + 2, wordSize)}
    </text>
  {/if}
</g>

<style>
  rect,
  path {
    fill: color-mix(in srgb, var(--term) 26%, var(--raised));
    stroke: color-mix(in srgb, var(--term) 70%, var(--raised));
    stroke-linejoin: round;
  }
  .waiting > :is(rect, path) {
    fill: color-mix(in srgb, var(--term) 13%, var(--raised));
    stroke: var(--term);
    stroke-width: 1.25;
    stroke-dasharray: 3 2.5;
  }
  .unwritten {
    opacity: 0.45;
  }
  .contradicted > :is(rect, path) {
    stroke: var(--danger);
    stroke-width: 2.5;
  }
  text {
    fill: var(--ink);
    font-weight: 500;
    text-anchor: middle;
  }
  .term {
    fill: color-mix(in srgb, var(--term) 60%, var(--ink));
    font-weight: 700;
  }
</style>
