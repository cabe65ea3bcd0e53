<!-- The notes of an import, and its remarks by kind. -->
<script lang="ts">
  import type { ImportRemark } from '../../../../src/api/contract.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import ImportList from './ImportList.svelte';

  let { label, titles, remarks }: { label: string; titles: readonly string[]; remarks: readonly ImportRemark[] } =
    $props();

  function itemsOf(kind: string): string[] {
    const explanations = new Map<string | undefined, string>(
      kind === 'simplified' ? Object.entries(i18n.messages.files.simplified) : [],
    );
    return remarks
      .filter((remark) => remark.kind === kind)
      .map(({ file, detail }) => explanations.get(detail) ?? (detail === undefined ? file : `${file} → ${detail}`));
  }
</script>

<div>
  <ImportList icon="check" {label} items={titles} />
  {#each Object.entries(i18n.messages.files.remarks) as [kind, label] (kind)}
    <ImportList icon="info" {label} items={itemsOf(kind)} />
  {/each}
</div>
