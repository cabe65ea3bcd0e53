<!-- Explains the boxes and marks of the logs. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import type { Legend } from '../legend.ts';

  let { legend, hasContradiction }: { legend: Legend; hasContradiction: boolean } = $props();
  const t = $derived(i18n.messages.stage.logs);
</script>

<ul class="legend" data-testid="logs-legend">
  {#if legend.hasEntries}
    <li>
      <svg aria-hidden="true">
        <path class="box" d="M1 1h9v10H1z" />
        <path class="commit" d="M12 0v12" />
      </svg>{t.commit}
    </li>
    <li>
      <svg aria-hidden="true"><path class="open" d="M1.5 1h10v10h-10z" /></svg>{t.open}
    </li>
    <li>★ {t['no-op']}</li>
  {/if}
  {#if legend.hasConfigurations}
    <li>
      <svg aria-hidden="true"><path class="box" d="M3 1h7l3 5-3 5H3L0 6z" /></svg>{t.configuration}
    </li>
  {/if}
  {#if legend.hasSnapshots}
    <li>
      <svg aria-hidden="true"><path class="snapshot" d="M0 1h13v10H0z" /></svg>{t.snapshotName}
    </li>
  {/if}
  {#if legend.hasProgress && legend.hasEntries}
    <li>
      <svg aria-hidden="true"><circle class="mark" cx="8" cy="6" r="3" /></svg>{t.match}
    </li>
  {/if}
  {#if legend.hasProgress}
    <li>
      <svg aria-hidden="true"><path class="mark" d="M8 3l4 6H4z" /></svg>{t.next}
    </li>
  {/if}
  {#if hasContradiction}
    <li>
      <svg aria-hidden="true"><path class="wrong" d="M1.5 1h10v10h-10z" /></svg>{t.contradicted}
    </li>
  {/if}
</ul>

<style>
  .box {
    fill: var(--paper-3);
    stroke: var(--line-strong);
  }
  .open {
    fill: none;
    stroke: var(--ink-3);
    stroke-dasharray: 2.5 2;
  }
  .commit {
    stroke: var(--accent);
    stroke-width: 2.5;
  }
  .snapshot {
    fill: var(--ink-2);
  }
  .mark {
    fill: var(--leader);
  }
  .wrong {
    fill: none;
    stroke: var(--danger);
    stroke-width: 2;
  }
</style>
