<!-- The old and the new words of a suggestion. They are shown as Markdown, so that nobody accepts a hidden address. -->
<script lang="ts">
  import { differingWords, type SuggestedWording } from '../../../../src/notes/text/suggestions.ts';

  let { rewording }: { rewording: SuggestedWording } = $props();
  const { before } = $derived(rewording);
  const { from, to, insert } = $derived(differingWords(rewording));
  const start = $derived(before.slice(0, from).replace(/^.+(.{24})$/su, '…$1'));
  const end = $derived(before.slice(to).replace(/^(.{24}).+/su, '$1…'));
</script>

<p dir="auto" data-testid="suggested-words">
  {start}{#if from < to}<del>{before.slice(from, to)}</del>{/if}{#if insert !== ''}<ins>{insert}</ins>{/if}{end}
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
