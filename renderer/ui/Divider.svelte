<!-- A splitter between two columns. Dragging or the arrow keys resize the first one. -->
<script lang="ts">
  interface Props {
    label: string;
    /** In pixels, like `least` and `most`. */
    width: number;
    least: number;
    most: number;
    /** The width that Enter or a double click resets to. */
    preset: number;
    testId: string;
    onresize: (width: number) => void;
  }
  let { label, width, least, most, preset, testId, onresize }: Props = $props();

  const step = 24;
  /** The pointer position at which the column's width would be zero, or null when not dragging. */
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

<!-- A focusable separator is an interactive widget. Dragging it with the mouse leaves focus in the editor. -->
<div
  role="separator"
  tabindex="0"
  aria-label={label}
  aria-orientation="vertical"
  aria-valuenow={width}
  aria-valuemin={least}
  aria-valuemax={most}
  class={{ dragged: originX !== null }}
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
  /* Sits mostly to the right of the edge, to avoid the scrollbar on its left. */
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
