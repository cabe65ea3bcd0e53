<!-- A row of overlapping avatars. -->
<script lang="ts">
  import Face from './Face.svelte';

  interface Person {
    readonly member: string;
    readonly name: string;
    readonly color: number;
    readonly offline?: boolean;
    readonly initials?: string | undefined;
  }
  interface Props {
    people: readonly Person[];
    /** Pixels. */
    size?: number;
    /** The maximum number of avatars. The rest are shown as a count. */
    most?: number;
    /** The number of people, if `people` does not contain all of them. */
    total?: number;
    /** The available width. Avatars that do not fit are counted instead. */
    roomPx?: number;
  }
  let { people, size = 24, most = 5, total = people.length, roomPx = Infinity }: Props = $props();
  const hasInitials = $derived(people.some(({ initials }) => initials !== undefined));
  const countPx = 30;
  const fitting = (px: number): number => Math.max(0, 1 + Math.floor((px - size) / (hasInitials ? size : 0.75 * size)));
  const shown = $derived(
    total > Math.min(most, fitting(roomPx))
      ? people.slice(0, Math.min(most - (hasInitials ? 2 : 1), fitting(roomPx - countPx)))
      : people,
  );
</script>

<span class={['faces', { apart: hasInitials }]}>
  {#each shown as { member, name, color, initials, offline = false } (member)}
    <Face {name} {color} {initials} {size} {offline} />
  {/each}
  {#if shown.length < total && (shown.length > 0 || people.length === 0)}
    <span class="more">+{total - shown.length}</span>
  {/if}
</span>

<style>
  .faces {
    display: inline-flex;
    align-items: center;
  }
  /* A ring in the colour of the surface separates the circles. */
  .faces > :global(.face) {
    outline: 2px solid var(--surface, var(--paper));
  }
  .faces > :global(.face.offline) {
    background: var(--surface, var(--paper));
  }
  .faces > :global(.face + .face) {
    margin-inline-start: calc(var(--size) * -0.25);
  }
  /* A circle must not cover the second letter of its neighbour. */
  .apart > :global(.face + .face) {
    margin-inline-start: 0;
  }
  .more {
    margin-inline-start: 5px;
    color: var(--ink-2);
    font-size: 12px;
  }
</style>
