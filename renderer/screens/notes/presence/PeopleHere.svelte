<!-- The other people who look at a note. A click follows one of them. -->
<script lang="ts">
  import Face from '../../../ui/Face.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';

  let { note }: { note: string } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.presence);
  const people = $derived(app.presence.peopleIn(note));
</script>

{#if people.length > 0}
  <ul aria-label={t.here} data-testid="people-here">
    {#each people as { member, name, color } (member)}
      <li>
        <button
          type="button"
          aria-label={t.follow(name)}
          title={t.follow(name)}
          aria-pressed={app.presence.followed?.member === member}
          onclick={() => app.presence.follow(member)}
        >
          <Face {name} {color} size={28} />
        </button>
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    display: flex;
  }
  button {
    display: grid;
    place-items: center;
    width: 32px;
    height: 32px;
    padding: 0;
    border: 0;
    border-radius: 50%;
    background: none;
    cursor: pointer;
  }
  button[aria-pressed='true'] {
    box-shadow: 0 0 0 2px var(--accent);
  }
</style>
