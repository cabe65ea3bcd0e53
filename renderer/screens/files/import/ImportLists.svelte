<!-- The notes of an import, and its remarks by kind. -->
<script lang="ts">
  import type { ImportRemark } from '../../../../src/api/contract.ts';
  import { isolate } from '../../../../src/api/shared/isolation.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import ImportList from './ImportList.svelte';

  let { label, titles, remarks }: { label: string; titles: readonly string[]; remarks: readonly ImportRemark[] } =
    $props();

  /** These can change what a note says or reveals, so they are visible without a click. */
  const unfoldedKinds = ['simplified', 'imported-before'];

  function itemsOf(kind: string): string[] {
    const ofKind = remarks.filter((remark) => remark.kind === kind);
    if (kind !== 'simplified')
      return ofKind.map(({ file, detail }) => (detail === undefined ? file : `${isolate(file)} → ${isolate(detail)}`));
    // The messages list the most serious losses first.
    return Object.entries(i18n.messages.files.simplified)
      .filter(([name]) => ofKind.some(({ detail }) => detail === name))
      .map(([, explanation]) => explanation);
  }
</script>

<div>
  <ImportList icon="check" {label} items={titles} />
  {#each Object.entries(i18n.messages.files.remarks) as [kind, label] (kind)}
    <ImportList icon="info" {label} items={itemsOf(kind)} open={unfoldedKinds.includes(kind)} />
  {/each}
</div>
