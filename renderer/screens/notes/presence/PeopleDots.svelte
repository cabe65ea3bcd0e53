<!-- A dot for each person who looks at a note now. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import type { Person } from '../../../ui/people/person.ts';

  let { people }: { people: readonly Person[] } = $props();
  const names = $derived(i18n.messages.presence.inNote(people.map(({ name }) => name)));
  /** More dots would leave no room for the title of the note. */
  const shown = $derived(people.length > 4 ? people.slice(0, 2) : people);
</script>

<span role="img" aria-label={names} title={names} data-testid="people-dots">
  {#each shown as { member, color } (member)}<i style:background={`var(--p${color + 1})`}></i>{/each}
  {#if shown.length < people.length}+{people.length - shown.length}{/if}
</span>

<style>
  span {
    display: inline-flex;
    align-items: center;
    gap: 3px;
    height: 20px;
    color: var(--ink-2);
    font-size: 11.5px;
  }
  i {
    width: 7px;
    height: 7px;
    border-radius: 50%;
  }
</style>
