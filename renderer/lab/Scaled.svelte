<!-- Enlarges its content on a large screen, so that the back of a lecture hall can read it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  /** `width` and `height` are the size that the content needs, in pixels. */
  let { width, height, children }: { width: number; height: number; children: Snippet } = $props();
  let outerWidth = $state(0);
  let outerHeight = $state(0);
  const scale = $derived(Math.max(1, Math.floor(20 * Math.min(outerWidth / width, outerHeight / height)) / 20));
</script>

<!-- Not `zoom`, under which browsers disagree about the positions of elements. -->
<div class="outer" bind:clientWidth={outerWidth} bind:clientHeight={outerHeight}>
  <div class={['inner', { scaled: scale > 1 }]} style:--scale={scale}>{@render children()}</div>
</div>

<style>
  .outer {
    position: relative;
    min-width: 0;
    min-height: 0;
  }
  .outer,
  .inner {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  .scaled {
    position: absolute;
    width: calc(100% / var(--scale));
    height: calc(100% / var(--scale));
    transform: scale(var(--scale));
    transform-origin: 0 0;
  }
  /* Popovers are in the top layer, which the transform does not affect. */
  .scaled :global(.menu[popover]) {
    --widest: calc(560px * var(--scale));
    width: max-content;
    max-width: var(--widest);
  }
  .scaled :global(.menu[popover] > *) {
    zoom: var(--scale);
  }
</style>
