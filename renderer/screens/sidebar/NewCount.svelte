<!-- The number of new mentions, replies and tasks in all groups. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';

  /** `isOnIcon` shows the count as a badge in the corner of an icon button. */
  let { isOnIcon = false }: { isOnIcon?: boolean } = $props();
  const app = useApp();
  const count = $derived(app.groups.newLines);
</script>

{#if count > 0}
  <span
    role="img"
    aria-label={i18n.messages.forMe.newLines(count)}
    class={{ 'on-icon': isOnIcon }}
    data-testid="new-count"
  >
    {count > 99 ? '99+' : count}
  </span>
{/if}

<style>
  span {
    min-width: 18px;
    margin-inline-start: auto;
    padding: 0 5px;
    border-radius: 9px;
    background: var(--gold);
    /* Gold is bright in both colour schemes. */
    color: #1f2328;
    font-size: 11.5px;
    font-weight: 650;
    line-height: 18px;
    text-align: center;
  }
  .on-icon {
    position: absolute;
    inset-block-start: -3px;
    inset-inline-end: -5px;
    pointer-events: none;
  }
</style>
