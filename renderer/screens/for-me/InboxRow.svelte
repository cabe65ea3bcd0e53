<!-- The layout of a row on the "For me" page. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HTMLLiAttributes } from 'svelte/elements';
  import { i18n } from '../../i18n/i18n.svelte.ts';

  interface Props {
    text: string;
    isNew: boolean;
    testId: string;
    attributes: HTMLLiAttributes;
    /** True for an item of an expanded review. */
    isNested?: boolean;
    /** Names the group of rows that begins with this one. */
    heading?: string | null;
    /** Null if there is nothing to open. */
    onopen: ((event: MouseEvent) => void) | null;
    /** The leading checkbox or icon. */
    children: Snippet;
    /** The second line. */
    details: Snippet;
    /** Buttons at the end. */
    action?: Snippet | undefined;
  }
  let {
    text,
    isNew,
    testId,
    attributes,
    isNested = false,
    heading = null,
    onopen,
    children,
    details,
    action,
  }: Props = $props();
</script>

{#snippet words()}
  <span dir="auto" class={{ new: isNew }}>
    {#if isNew}<i class="dot" role="img" aria-label={i18n.messages.forMe.isNew}></i>{/if}{text}
  </span>
  {@render details()}
{/snippet}

<li class={{ nested: isNested, headed: heading !== null }} data-testid={testId} data-new={isNew} {...attributes}>
  {#if heading !== null}<h3>{heading}</h3>{/if}
  {@render children()}
  {#if onopen === null}
    <div class="words">{@render words()}</div>
  {:else}
    <button type="button" class="words" data-testid="open-line" onclick={onopen}>{@render words()}</button>
  {/if}
  {@render action?.()}
</li>

<style>
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    padding: 2px 0;
    border-top: 1px solid var(--hair);
  }
  .headed {
    border-top: 0;
  }
  h3 {
    grid-column: 1 / -1;
    margin-bottom: 2px;
    padding: 10px 0 4px;
    border-bottom: 1px solid var(--hair);
    color: var(--ink-2);
    font-size: 12.5px;
    font-weight: 600;
  }
  .nested {
    margin-inline-start: 32px;
  }
  .words {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    column-gap: 12px;
    padding: 7px 8px;
    border: 0;
    border-radius: var(--radius-small);
    background: none;
    text-align: start;
  }
  button:hover {
    --ink-3: var(--ink-2);
    background: var(--hover);
  }
  span {
    grid-column: 1 / -1;
    font-size: 14.5px;
    overflow-wrap: anywhere;
  }
  .new {
    font-weight: 600;
  }
  .dot {
    display: inline-block;
    width: 8px;
    height: 8px;
    margin-inline-end: 6px;
    border-radius: 50%;
    background: var(--gold);
    vertical-align: 1px;
  }
  .words :global(:where(small, time)) {
    color: var(--ink-3);
    font-size: 12.5px;
    overflow-wrap: anywhere;
  }
</style>
