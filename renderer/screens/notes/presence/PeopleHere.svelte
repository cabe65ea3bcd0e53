<!-- The other people viewing a note. They share one control, from which the user can follow one of them. -->
<script lang="ts">
  import Face from '../../../ui/people/Face.svelte';
  import Faces from '../../../ui/people/Faces.svelte';
  import Menu from '../../../ui/menus/Menu.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import PersonName from '../../../ui/people/PersonName.svelte';

  /** `most` is the number of avatars that fit. */
  let { note, most }: { note: string; most: number } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.presence);
  const people = $derived(app.presence.peopleIn(note));
  const first = $derived(people[0]);
  let isOpen = $state<boolean>(false);
</script>

{#snippet face()}<Faces {people} {most} size={26} />{/snippet}

{#if first !== undefined}
  <div role="group" aria-label={t.here} data-testid="people-here">
    {#if people.length === 1 && !isOpen}
      {const { member, name, color, initials } = $derived(first)}
      <button
        type="button"
        class="person"
        aria-label={t.follow(name)}
        title={t.follow(name)}
        aria-pressed={app.presence.followed?.member === member}
        onclick={() => app.presence.follow(member)}
      >
        <Face {name} {color} {initials} size={28} />
      </button>
    {:else}
      <Menu label={t.inNote(people.map(({ name }) => name))} {face} testId="more-people" bind:isOpen>
        {#each people as { member, name, color, initials } (member)}
          <button
            type="button"
            role="menuitemcheckbox"
            aria-checked={app.presence.followed?.member === member}
            onclick={() => app.presence.follow(member)}
          >
            <Face {name} {color} {initials} /><PersonName name={t.follow(name)} />
          </button>
        {/each}
      </Menu>
    {/if}
  </div>
{/if}

<style>
  div {
    display: flex;
    align-items: center;
  }
  div > :global(.button) {
    padding-inline: 6px;
  }
  [aria-checked='true'] {
    color: var(--accent);
    font-weight: 600;
  }
  .person {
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
  .person[aria-pressed='true'] {
    box-shadow: 0 0 0 2px var(--accent);
  }
</style>
