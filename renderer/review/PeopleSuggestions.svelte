<!-- Autocompletes an @mention in a comment. Focus stays in the field. -->
<script lang="ts">
  import { i18n } from '../i18n/i18n.svelte.ts';

  interface Props {
    id: string;
    names: readonly string[];
    chosen: number;
    onchoose: (name: string) => void;
  }
  let { id, names, chosen, onchoose }: Props = $props();

  function press(event: MouseEvent, name: string): void {
    event.preventDefault();
    onchoose(name);
  }
</script>

<div {id} role="listbox" aria-label={i18n.messages.forMe.people} data-testid="people-suggestions">
  {#each names as name, index (name)}
    <div
      id="{id}-{index}"
      class="one-line"
      role="option"
      tabindex="-1"
      aria-selected={index === chosen}
      onmousedown={(event) => press(event, name)}
    >
      @{name}
    </div>
  {/each}
</div>

<style>
  [role='option'] {
    padding: 6px 8px;
    border-radius: var(--radius-small);
    cursor: pointer;
  }
  [role='option']:hover {
    background: var(--hover);
  }
  [role='option'][aria-selected='true'] {
    background: var(--accent-soft);
  }
</style>
