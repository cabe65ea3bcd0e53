<!-- A person: a coloured circle with the initial of the laptop's name. A dashed circle is offline. A visitor is a grey square. -->
<script lang="ts">
  import { initialOf } from './initials.ts';
  import { hasVisitorMark } from './visitor-mark.ts';

  interface Props {
    name: string;
    /** `color` of the member, from 0 to 8. */
    color: number;
    /** Replaces the initial of the name. */
    initials?: string | undefined;
    /** Pixels. */
    size?: number;
    offline?: boolean;
    /** Takes neither `color` nor `initials`, which belong to members. */
    isVisitor?: boolean;
  }
  let { name, color, initials, size = 24, offline = false, isVisitor = hasVisitorMark(name) }: Props = $props();
  const letters = $derived(isVisitor ? undefined : initials);
</script>

<span
  class="face"
  class:offline
  class:visitor={isVisitor}
  title={name}
  aria-hidden="true"
  style:--size={`${size}px`}
  style:--person={`var(--p${color + 1})`}
  data-initials={letters}>{letters === undefined ? initialOf(name) : ''}</span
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
    white-space: nowrap;
  }
  /* Two letters as text would count as a word that the label of a button lacks. */
  [data-initials]::before {
    content: attr(data-initials);
  }
  .visitor {
    border: 1px solid var(--ink-3);
    border-radius: 25%;
    background: var(--raised);
    color: var(--ink-2);
  }
  .offline {
    border: 1.5px dashed var(--away);
    background: none;
    color: var(--ink-3);
  }
</style>
