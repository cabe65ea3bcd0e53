<!-- The state of a member or the fields of a message, in the inspector. -->
<script lang="ts">
  import type { MemberView } from '../../../src/simulation/lab/view/view.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import type { Fact } from './facts.ts';
  import { nameOf, type NarrationStrings } from '../sentence.ts';
  import { termColor } from '../terms.ts';

  let { facts, peers = [], t }: { facts: readonly Fact[]; peers?: MemberView['peers']; t: NarrationStrings } = $props();
  const words = $derived(i18n.messages.stage);
  const shownEntries = 6;
</script>

<dl data-testid="lab-facts">
  {#each facts as { name, value } (name)}
    <dt>{name}</dt>
    <dd data-fact={name}>
      {#if typeof value === 'string'}
        {value}
      {:else}
        {#each value.slice(0, shownEntries) as { index, term, kind, text } (index)}
          <span style:--term={termColor(term)}
            >{words.logs.entry(index, term, kind === 'command' ? text : words.logs[kind])}</span
          >
        {/each}
        {#if value.length > shownEntries}{words.logs.others(value.length - shownEntries)}{/if}
      {/if}
    </dd>
  {/each}
</dl>
{#if peers.length > 0}
  <table data-testid="lab-progress">
    <thead>
      <tr><td></td><th scope="col">nextIndex</th><th scope="col">matchIndex</th></tr>
    </thead>
    <tbody>
      {#each peers as { member, nextIndex, matchIndex } (member)}
        <tr><th scope="row">{nameOf(member, t)}</th><td>{nextIndex}</td><td>{matchIndex}</td></tr>
      {/each}
    </tbody>
  </table>
{/if}

<style>
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 3px 14px;
  }
  dt,
  th {
    color: var(--ink-2);
    font-weight: 450;
  }
  dd,
  td {
    font-weight: 600;
    font-variant-numeric: tabular-nums;
    overflow-wrap: anywhere;
    white-space: pre-line;
  }
  span {
    display: block;
    width: fit-content;
    margin-bottom: 2px;
    padding: 1px 6px;
    border-radius: 5px;
    background: color-mix(in srgb, var(--term) 22%, var(--raised));
    font-size: 12px;
    font-weight: 500;
  }
  table {
    width: 100%;
    padding-top: 6px;
    border-top: 1px solid var(--hair);
    border-spacing: 0;
    text-align: end;
  }
  th {
    text-align: end;
  }
  tbody th {
    text-align: start;
  }
</style>
