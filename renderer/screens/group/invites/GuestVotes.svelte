<!-- Lets the host decide whether the guests of a room vote. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';

  let { isOn = $bindable() }: { isOn: boolean } = $props();
  const t = $derived(i18n.messages.observers);
  const id = $props.id();
</script>

<div>
  <input
    {id}
    type="checkbox"
    class="tick-box"
    aria-describedby="{id}-hint"
    bind:checked={isOn}
    data-testid="guests-vote"
  />
  <label for={id}>{t.choice}</label>
  <span id="{id}-hint" class="hint">{isOn ? t.choiceOn : t.choiceOff}</span>
</div>

<style>
  div {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: 0 10px;
    margin-top: 14px;
  }
  label {
    font-weight: 600;
    cursor: pointer;
  }
  span {
    grid-column: 2;
  }
</style>
