<!-- The live status of Raft's guarantees. The simulation checks them after each step. -->
<script lang="ts">
  import { brokenGuarantees, safetyProperties, type LabView } from '../../../src/simulation/lab/view/view.ts';
  import Icon from '../../ui/Icon.svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { placeAtButton } from '../../ui/menus/place-popup.ts';
  import { violationSentence } from '../sentence.ts';

  let { view }: { view: LabView } = $props();
  const guarantees = [...new Set([...safetyProperties, ...Object.values(brokenGuarantees)])];
  const harms = $derived(view.harms ?? []);
  const isBroken = $derived(view.broken !== null || harms.length > 0);
  const t = $derived(i18n.messages.lab.safety);
  const id = $props.id();
  let button: HTMLButtonElement;
  let list: HTMLDivElement;
</script>

<button
  bind:this={button}
  type="button"
  class={['button quiet', { broken: isBroken }]}
  title={t.hint}
  popovertarget={id}
  data-testid="safety"
>
  <Icon name={isBroken ? 'warning' : 'check'} size={16} />{isBroken ? t.broken : t.holds}
</button>
<!-- The list can scroll, so the keyboard must reach it. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div
  bind:this={list}
  {id}
  class="menu"
  tabindex="0"
  role="group"
  aria-label={t.title}
  popover="auto"
  ontoggle={() => placeAtButton(list, button)}
>
  <h3>{t.title}</h3>
  <ul>
    {#each guarantees as guarantee (guarantee)}
      {const harm = $derived(harms.find(({ kind }) => brokenGuarantees[kind] === guarantee))}
      <li class={{ broken: harm !== undefined }}>
        <Icon name={harm === undefined ? 'check' : 'close'} size={16} />
        <span>
          {t[guarantee]}{#if harm !== undefined}<br />{violationSentence(harm, i18n.messages.lab)}{/if}
        </span>
      </li>
    {/each}
  </ul>
  {#if view.broken?.harm === null}<p lang="en">{view.broken.description}</p>{/if}
</div>

<style>
  .menu {
    width: 330px;
    padding: 12px 14px;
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
