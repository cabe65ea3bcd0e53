<!-- Text with search matches highlighted. -->
<script lang="ts">
  import type { MatchRange } from '../../../../src/api/contract.ts';
  import { splitByMatches } from './split-by-matches.ts';

  let { text, matches }: { text: string; matches: readonly MatchRange[] } = $props();
</script>

{#each splitByMatches(text, matches) as part, index (index)}
  {#if part.isMatch}
    <mark>
      {part.text}
    </mark>
  {:else}
    {part.text}
  {/if}
{/each}

<style>
  mark {
    margin: 0 -1px;
    padding: 0 1px;
    border-radius: 3px;
    background: color-mix(in srgb, var(--gold) 34%, transparent);
    color: var(--ink);
  }
</style>
