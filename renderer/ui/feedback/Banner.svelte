<!-- A banner across the top of the window, shown for as long as something needs attention. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '../Icon.svelte';

  interface Props {
    title: string;
    text?: string;
    isGrave?: boolean;
    /** Whether this is information rather than a warning. */
    isNews?: boolean;
    testId: string;
    type?: string;
    /** Action buttons. */
    children?: Snippet;
  }
  let { title, text = '', isGrave = false, isNews = false, testId, type, children }: Props = $props();
</script>

<div class={['banner', { grave: isGrave, news: isNews }]} data-testid={testId} data-type={type}>
  <Icon name={isNews ? 'info' : 'warning'} />
  <p><strong>{title}</strong> {text}</p>
  {#if children !== undefined}<div class="choices">{@render children()}</div>{/if}
</div>

<style>
  .banner {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 10px;
    min-height: 44px;
    padding: 5px 10px 5px 16px;
    background: var(--warn-soft);
    --tone: var(--warn);
  }
  .grave {
    background: var(--danger-soft);
    --tone: var(--danger);
  }
  .news {
    background: var(--accent-soft);
    --tone: var(--accent);
  }
  .banner > :global(svg) {
    color: var(--tone);
  }
  p {
    /* The buttons move to their own line, instead of squeezing the text any further. */
    flex: 1 1 min(220px, 40%);
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .choices {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: inherit;
    margin-inline-start: auto;
  }
  .choices:empty {
    display: none;
  }
  strong {
    margin-inline-end: 8px;
    font-weight: 650;
  }
</style>
