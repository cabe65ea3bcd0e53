<!-- A dot for each person who looks at a note now. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import type { Person } from '../../../ui/person.ts';

  let { people }: { people: readonly Person[] } = $props();
  const names = $derived(i18n.messages.presence.inNote(people.map(({ name }) => name)));
</script>

<span role="img" aria-label={names} title={names} data-testid="people-dots">
  {#each people as { member, color } (member)}<i style:background={`var(--p${color + 1})`}></i>{/each}
</span>

<style>
  span {
    display: inline-flex;
    align-items: center;
    gap: 3px;
    height: 20px;
  }
  i {
    width: 7px;
    height: 7px;
    border-radius: 50%;
  }
</style>
