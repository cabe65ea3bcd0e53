<!-- Says what a backup lacks. Attachments are named by their notes. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';

  /** `missing` also describes what was lost to corrupt files, but only in English. */
  let { incompleteNotes, missing = null }: { incompleteNotes: readonly string[]; missing?: readonly string[] | null } =
    $props();
  const t = $derived(i18n.messages);
  const shownTitles = 3;
  const titles = $derived(incompleteNotes.map((title) => title || t.notes.untitled));
</script>

{#if (missing?.length ?? 0) > titles.length}<span class="gap">{t.backup.missing}</span>{/if}
{#if titles.length > shownTitles}
  <details class="gap" data-testid="missing-attachments">
    <summary>{t.backupKeys.lacksMany(titles.length)}</summary>
    <!-- Keyboard users must be able to scroll the list. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <ul tabindex="0">
      {#each titles as title, position (position)}
        <li><bdi>{title}</bdi></li>
      {/each}
    </ul>
  </details>
{:else if titles.length > 0}
  <span class="gap" data-testid="missing-attachments">{t.backupKeys.lacks(titles)}</span>
{/if}

<style>
  .gap {
    display: block;
    color: var(--warn);
    overflow-wrap: anywhere;
  }
  summary {
    padding-block: 6px;
    cursor: pointer;
  }
  ul {
    max-height: 120px;
    overflow-y: auto;
  }
</style>
