<!-- The live status of Raft's safety properties. The simulation checks them after each step. -->
<script lang="ts">
  import { safetyProperties, type BrokenRule } from '../../src/simulation/lab/view.ts';
  import Icon from '../components/Icon.svelte';
  import { i18n } from '../lib/i18n.svelte.ts';

  let { broken }: { broken: BrokenRule | null } = $props();
  const t = $derived(i18n.messages.lab.safety);
  const id = $props.id();
  let button: HTMLButtonElement;
  let list: HTMLDivElement;

  function toggled({ newState }: ToggleEvent): void {
    if (newState !== 'open') return;
    const { right, top } = button.getBoundingClientRect();
    const { clientWidth, clientHeight } = document.documentElement;
    list.style.right = `${clientWidth - right}px`;
    list.style.bottom = `${clientHeight - top + 6}px`;
  }
</script>

<button
  bind:this={button}
  type="button"
  class="button quiet"
  class:broken={broken !== null}
  title={t.hint}
  popovertarget={id}
  data-testid="safety"
>
  <Icon name={broken === null ? 'check' : 'warning'} size={16} />{broken === null ? t.holds : t.broken}
</button>
<div bind:this={list} {id} class="menu" popover="auto" ontoggle={toggled}>
  <h3>{t.title}</h3>
  <ul>
    {#each safetyProperties as property (property)}
      <li class:broken={broken?.property === property}>
        <Icon name={broken?.property === property ? 'close' : 'check'} size={16} />{t[property]}
      </li>
    {/each}
  </ul>
  {#if broken !== null}<p lang="en">{broken.description}</p>{/if}
</div>

<style>
  .menu {
    position: fixed;
    inset: auto;
    width: 330px;
    margin: 0;
    padding: 12px 14px;
    border: 0;
    color: var(--ink);
    white-space: normal;
  }
  h3 {
    color: var(--ink-3);
    font-size: 12.5px;
    font-weight: 600;
  }
  li {
    display: flex;
    gap: 9px;
    padding: 5px 0;
    line-height: 18px;
  }
  li > :global(svg) {
    margin-top: 1px;
    color: var(--accent);
  }
  .broken,
  .button.broken,
  .broken > :global(svg),
  p {
    color: var(--danger);
  }
</style>
