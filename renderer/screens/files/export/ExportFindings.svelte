<!-- Lists export warnings, each with its count and the affected notes. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';

  interface Props {
    findings: readonly { readonly count: number; readonly words: string; readonly titles: readonly string[] }[];
    namesNotes: boolean;
  }
  let { findings, namesNotes }: Props = $props();
  const maxNamedNotes = 3;
</script>

<ul>
  {#each findings as { count, words, titles } (words)}
    {const named = $derived(titles.slice(0, maxNamedNotes))}
    <li>
      <div>
        {words}
        {#if namesNotes}<div class="hint">{i18n.messages.files.lostIn(named, titles.length - named.length)}</div>{/if}
      </div>
      <b>{count}</b>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: 8px;
    margin-block: 12px;
    padding: 0;
    color: var(--ink);
  }
  li {
    display: flex;
    justify-content: space-between;
    gap: 12px;
    overflow-wrap: anywhere;
  }
  b {
    flex: none;
    min-width: 44px;
    font-weight: 600;
    text-align: end;
  }
</style>
