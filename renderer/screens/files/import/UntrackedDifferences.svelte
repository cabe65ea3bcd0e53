<!-- The places where a reviewed Word file and its note differ, side by side, because either may have been edited. -->
<script lang="ts">
  import type { ReviewReport } from '../../../../src/api/contract.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';

  let { report }: { report: ReviewReport } = $props();
  const t = $derived(i18n.messages);
</script>

<p>{t.review.textDiffers}</p>
<!-- The table scrolls, so it must be focusable. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section tabindex="0" aria-label={t.review.differences} data-testid="review-differences">
  <table>
    <thead>
      <tr>
        <th>{t.review.inNote}</th>
        <th>{t.review.inFile}</th>
      </tr>
    </thead>
    <tbody>
      {#each report.differences as { prefix, note, file, suffix }, index (index)}
        <tr>
          <td dir="auto">{prefix}<mark>{note}</mark>{suffix}</td>
          <td dir="auto">{prefix}<mark>{file}</mark>{suffix}</td>
        </tr>
      {/each}
    </tbody>
  </table>
</section>
{#if report.omittedDifferences > 0}<p class="hint">{t.files.omitted(report.omittedDifferences)}</p>{/if}

<style>
  section {
    max-height: 220px;
    overflow-y: auto;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    color: var(--ink);
    table-layout: fixed;
  }
  th,
  td {
    padding: 6px 12px 6px 0;
    border-bottom: 1px solid var(--line);
    text-align: start;
    vertical-align: top;
  }
  th {
    font-weight: 600;
  }
  td {
    overflow-wrap: anywhere;
    white-space: pre-line;
    user-select: text;
  }
  mark {
    border-radius: 3px;
    background: var(--accent-soft);
    color: inherit;
    font-weight: 600;
  }
</style>
