<!-- A person: a coloured circle with the initial of the laptop's name. A dashed circle is offline. -->
<script lang="ts">
  interface Props {
    name: string;
    /** `color` of the member, from 0 to 8. */
    color: number;
    /** Pixels. */
    size?: number;
    offline?: boolean;
  }
  let { name, color, size = 24, offline = false }: Props = $props();

  /** The first character that a reader sees as one, such as a letter with its accent. */
  const initial = $derived([...new Intl.Segmenter().segment(name.trim())][0]?.segment.toLocaleUpperCase() ?? '?');
</script>

<span
  class="face"
  class:offline
  title={name}
  aria-hidden="true"
  style:--size={`${size}px`}
  style:--person={`var(--p${color + 1})`}>{initial}</span
>

<style>
  .face {
    display: inline-grid;
    place-items: center;
    flex: none;
    width: var(--size);
    height: var(--size);
    border-radius: 50%;
    background: color-mix(in srgb, var(--person) 18%, var(--raised));
    color: color-mix(in srgb, var(--person) 85%, var(--ink));
    font-size: calc(var(--size) * 0.4);
    font-weight: 700;
    line-height: 1;
  }
  .offline {
    border: 1.5px dashed var(--away);
    background: none;
    color: var(--ink-3);
  }
</style>
