<!-- A banner across the top of the window, shown for as long as something needs attention and no other banner is more urgent. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '../Icon.svelte';
  import { watch } from '../watch.svelte.ts';
  import { bannerSlot, type BannerRank } from './banner-slot.ts';

  interface Props {
    /** Null for a remark within a page, which does not compete with the banners. */
    rank: BannerRank | null;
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
  let { rank, title, text = '', isGrave = false, isNews = false, testId, type, children }: Props = $props();
  const id = $props.id();
  /** Derived, so that a banner keeps its place in the queue when only its text changes. */
  const claimed = $derived(rank);

  watch(
    () => claimed,
    (wanted) => wanted !== null && bannerSlot.claim(id, wanted),
  );
</script>

{#if rank === null || bannerSlot.shows(id)}
  <div class={['banner', { grave: isGrave, news: isNews }]} data-testid={testId} data-type={type}>
    <Icon name={isNews ? 'info' : 'warning'} />
    <p><strong>{title}</strong> {text}</p>
    {#if children !== undefined}<div class="choices">{@render children()}</div>{/if}
  </div>
{/if}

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
