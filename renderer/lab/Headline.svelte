<!-- The headline above the visualisations. Long text shrinks to fit, so that the layout does not shift. -->
<script lang="ts">
  import { fontSizeToFit } from './names.ts';

  let { sentence, event }: { sentence: string; event: string | undefined } = $props();
  let width = $state(600);
  /** Fit two lines, allowing for space lost to wrapping. More lines fit at the smallest size. */
  const size = $derived(Math.floor(fontSizeToFit(sentence, 1.9 * width, 13, width < 500 ? 16 : 18)));
</script>

<p
  role="status"
  title={sentence}
  style:font-size="{size}px"
  data-testid="lab-sentence"
  data-event={event}
  bind:clientWidth={width}
>
  {#key sentence}<span>{sentence}</span>{/key}
</p>

<style>
  p {
    --lines: 3;
    display: grid;
    flex: 1;
    grid-column: 1 / -1;
    align-content: center;
    height: calc(var(--lines) * 16px);
    font-weight: 600;
    line-height: 1.23;
    letter-spacing: -0.016em;
    overflow-wrap: anywhere;
  }
  span {
    display: -webkit-box;
    overflow: hidden;
    animation: rise 0.2s ease-out;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: var(--lines);
    line-clamp: var(--lines);
  }
  @container (min-width: 480px) and (max-width: 719px) {
    p {
      --lines: var(--headline-lines, 4);
    }
  }
  @keyframes rise {
    from {
      translate: 0 5px;
    }
  }
</style>
