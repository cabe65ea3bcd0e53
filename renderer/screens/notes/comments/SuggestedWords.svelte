<!-- The old and the new words of a suggestion. They are shown as Markdown, so that nobody accepts a hidden address. -->
<script lang="ts">
  import type { SuggestedWording } from '../../../../src/notes/text/suggestions.ts';
  import { wordSplices } from '../../../../src/notes/text/word-diff.ts';

  let { rewording }: { rewording: SuggestedWording } = $props();
  const { before, after } = $derived(rewording);
  const changes = $derived(wordSplices(before, after));
  const end = $derived(before.slice(changes.at(-1)?.to).replace(/^(.{24}).+/su, '$1…'));

  /** Returns the shortened text between a change and the previous one. */
  function contextBefore(index: number): string {
    const text = before.slice(changes[index - 1]?.to, changes[index]?.from);
    return index === 0 ? text.replace(/^.+(.{24})$/su, '…$1') : text.replace(/^(.{24}).+(.{24})$/su, '$1…$2');
  }
</script>

<p dir="auto" data-testid="suggested-words">
  {#each changes as { from, to, insert }, index (from)}
    {contextBefore(index)}{#if from < to}<del>{before.slice(from, to)}</del>{/if}{#if insert !== ''}<ins>{insert}</ins
      >{/if}
  {/each}{end}
</p>

<style>
  p {
    overflow-wrap: anywhere;
    white-space: pre-wrap;
    user-select: text;
  }
  del {
    color: var(--danger);
  }
  ins {
    border-radius: 3px;
    background: var(--accent-soft);
    color: var(--accent);
    text-decoration: none;
  }
  del + ins {
    margin-inline-start: 4px;
  }
</style>
