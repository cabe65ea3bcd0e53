<!-- An avatar: a coloured circle with the laptop's initial. It is dashed when offline, and a grey square for a visitor. -->
<script lang="ts">
  import { initialOf } from './initials.ts';
  import { hasVisitorLabel } from './visitor-mark.ts';

  interface Props {
    name: string;
    /** The member's colour index, from 0 to 8. */
    color: number;
    /** Replaces the initial of the name. */
    initials?: string | undefined;
    /** Pixels. */
    size?: number;
    offline?: boolean;
    /** Visitors ignore `color` and `initials`, which are for members. */
    isVisitor?: boolean;
  }
  let { name, color, initials, size = 24, offline = false, isVisitor = hasVisitorLabel(name) }: Props = $props();
  const letters = $derived(isVisitor ? undefined : initials);
</script>

<span
  class={['face', { offline, visitor: isVisitor }]}
  title={name}
  aria-hidden="true"
  style:--size={`${size}px`}
  style:--person={`var(--p${color + 1})`}
  data-initials={letters}
>
  {letters === undefined ? initialOf(name) : ''}
</span>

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
  /* Generated content, because two letters of real text would count as a word missing from a button's accessible name. */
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
