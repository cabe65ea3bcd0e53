<!-- Several people as overlapping circles. -->
<script lang="ts">
  import Face from './Face.svelte';

  interface Person {
    readonly member: string;
    readonly name: string;
    readonly color: number;
    readonly offline?: boolean;
  }
  interface Props {
    people: readonly Person[];
    /** Pixels. */
    size?: number;
    /** More people are shown as a number. */
    most?: number;
    /** The number of people, if `people` does not contain all of them. */
    total?: number;
  }
  let { people, size = 24, most = 5, total = people.length }: Props = $props();
  const shown = $derived(total > most ? people.slice(0, most - 1) : people);
</script>

<span class="faces">
  {#each shown as { member, name, color, offline = false } (member)}<Face {name} {color} {size} {offline} />{/each}
  {#if shown.length < total}<span class="more">+{total - shown.length}</span>{/if}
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
  .more {
    margin-inline-start: 5px;
    color: var(--ink-3);
    font-size: 12px;
  }
</style>
