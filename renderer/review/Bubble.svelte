<!-- A compact stand-in for a card when the margin is too narrow. Shows as much of its text as fits. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { isolate } from '../../src/api/shared/isolation.ts';

  interface Props {
    label: string;
    author?: string;
    words: string;
    /** The colour of a suggestion's author. */
    color?: string | undefined;
    isOpen: boolean;
    testId: string;
    onclick: () => void;
    /** The leading avatar or icon. */
    children: Snippet;
  }
  let { label, author = '', words, color, isOpen, testId, onclick, children }: Props = $props();
</script>

<button
  type="button"
  aria-expanded={isOpen}
  aria-label={label}
  title={author === '' ? words : `${isolate(author)}: ${isolate(words)}`}
  style:--ring={color}
  data-testid={testId}
  {onclick}
>
  {@render children()}
  {#if author !== ''}<b class="one-line" dir="auto">{author}</b>{/if}
  <span class="words" dir="auto">{words}</span>
</button>

<style>
  button {
    display: flex;
    flex-wrap: wrap;
    gap: 0 6px;
    max-width: 100%;
    padding: 3px;
    border: 0;
    border-radius: 13px 13px 13px 4px;
    background: var(--raised);
    box-shadow: 0 0 0 1px var(--ring, var(--line-strong));
    color: var(--ink-2);
    font-size: var(--text-hint);
    text-align: start;
  }
  button:is(:hover, [aria-expanded='true']) {
    box-shadow: 0 0 0 2px var(--ring, var(--gold));
  }
  b {
    display: none;
    flex: 1 1 0;
    align-self: center;
    max-width: max-content;
    padding-inline-end: 4px;
    color: var(--ink);
    font-weight: 600;
  }
  b + .words {
    flex-basis: 100%;
    padding-inline-start: 4px;
  }
  .words {
    display: none;
    /* If a word is too long to fit next to the icon, the text moves below it. */
    flex: 1 1 min-content;
    padding: 1px 4px 1px 0;
    overflow: hidden;
    overflow-wrap: break-word;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
    line-clamp: 3;
  }
  @container (min-width: 100px) {
    button {
      margin-inline-start: 16px;
      max-width: calc(100% - 20px);
    }
    b {
      display: block;
    }
    .words {
      display: -webkit-box;
    }
  }
</style>
