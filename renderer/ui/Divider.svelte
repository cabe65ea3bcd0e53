<!-- The edge between two columns. Dragging and the arrow keys change the width of the column before it. -->
<script lang="ts">
  interface Props {
    label: string;
    /** In pixels, like `least` and `most`. */
    width: number;
    least: number;
    most: number;
    /** The width that Enter or a double click gives. */
    preset: number;
    testId: string;
    onresize: (width: number) => void;
  }
  let { label, width, least, most, preset, testId, onresize }: Props = $props();

  const step = 24;
  /** The point at which the column would have no width. Null: nobody drags. */
  let originX = $state<number | null>(null);

  const resize = (wanted: number): void => onresize(Math.round(Math.max(least, Math.min(most, wanted))));

  function beginDrag(event: PointerEvent & { currentTarget: HTMLElement }): void {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    originX = event.clientX - width;
  }

  function keydown(event: KeyboardEvent): void {
    const wanted = { ArrowLeft: width - step, ArrowRight: width + step, Home: least, End: most, Enter: preset }[
      event.key
    ];
    if (wanted === undefined || event.altKey) return;
    event.preventDefault();
    resize(wanted);
  }
</script>

<!-- A separator that takes the focus is a control. The mouse leaves the focus in the text. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
<div
  role="separator"
  tabindex="0"
  aria-label={label}
  aria-orientation="vertical"
  aria-valuenow={width}
  aria-valuemin={least}
  aria-valuemax={most}
  class:dragged={originX !== null}
  style:left="{width}px"
  data-testid={testId}
  onmousedown={(event) => event.preventDefault()}
  onpointerdown={beginDrag}
  onpointermove={({ clientX }) => originX === null || resize(clientX - originX)}
  onlostpointercapture={() => (originX = null)}
  ondblclick={() => resize(preset)}
  onkeydown={keydown}
></div>

<style>
  /* Lies mostly behind the edge, because a scrollbar is in front of it. */
  div {
    position: absolute;
    z-index: 5;
    inset-block: 0;
    width: 10px;
    margin-left: -2px;
    outline: 0;
    cursor: col-resize;
    touch-action: none;
  }
  div:is(:hover, :focus-visible, .dragged) {
    box-shadow: inset 3px 0 var(--accent);
  }
</style>
