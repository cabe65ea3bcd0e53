<!-- The old and the new words of a suggestion, formatted. Link addresses are spelled out, so that nobody accepts one unseen. -->
<script lang="ts">
  import type { SuggestedWording } from '../../src/text/suggestions.ts';
  import { wordDifferences } from '../../src/text/word-diff.ts';
  import { readableWording, type StyledRun } from '../../src/markdown/readable-text.ts';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import { useReviewers } from './reviewers.ts';

  /** `by` is the name in the suggestion's signature. */
  let { rewording, by }: { rewording: SuggestedWording; by?: string | undefined } = $props();
  const reviewers = useReviewers();
  const t = $derived(i18n.messages.comments.suggestions);
  const { before, after } = $derived(readableWording(rewording));
  const changes = $derived(
    wordDifferences(rewording.before, rewording.after).map(({ fromA, toA, fromB, toB }) => ({
      from: fromA,
      to: toA,
      removed: before.runsOf({ from: fromA, to: toA }),
      added: after.runsOf({ from: fromB, to: toB }),
    })),
  );
  const end = $derived(
    before.textOf({ from: changes.at(-1)?.to ?? 0, to: rewording.before.length }).replace(/^(.{24}).+/su, '$1…'),
  );
  const changesWords = $derived(changes.some(({ removed, added }) => plain(removed) !== plain(added)));

  function plain(runs: readonly StyledRun[]): string {
    return runs
      .map(({ text }) => text)
      .join('')
      .trim();
  }

  /** Returns the shortened text between a change and the previous one. */
  function contextBefore(index: number): string {
    const text = before.textOf({ from: changes[index - 1]?.to ?? 0, to: changes[index]?.from ?? 0 });
    return index === 0 ? text.replace(/^.+(.{24})$/su, '…$1') : text.replace(/^(.{24}).+(.{24})$/su, '$1…$2');
  }
</script>

{#snippet styled(runs: readonly StyledRun[])}
  {#each runs as { text, style }, index (index)}<span {style}>{text}</span>{/each}
{/snippet}

<p
  dir="auto"
  style:--reviewer={by === undefined ? 'var(--ink-2)' : reviewers.colorOf(by)}
  data-testid="suggested-words"
>
  {#each changes as { from, removed, added }, index (from)}
    {contextBefore(index)}{#if removed.length > 0}<del>{@render styled(removed)}</del>{/if}{#if added.length > 0}
      <ins>
        {@render styled(added)}
      </ins>
    {/if}
  {/each}{end}
</p>
{#if !changesWords}<p class="hint">{t.layoutOnly}</p>{/if}

<style>
  p {
    overflow-wrap: anywhere;
    white-space: pre-wrap;
    user-select: text;
  }
  del,
  ins {
    color: color-mix(in srgb, var(--reviewer) 85%, var(--ink));
  }
  ins {
    padding-inline: 2px;
    border-radius: 3px;
    background: color-mix(in srgb, var(--reviewer) 13%, transparent);
    font-weight: 550;
    text-decoration: none;
  }
  del + ins {
    margin-inline-start: 4px;
  }
</style>
