<!-- Shows text that was recovered, or read from a backup, as a diff against the group's version of the note. -->
<script lang="ts">
  import { EditorState, Text } from '@codemirror/state';
  import { EditorView } from '@codemirror/view';
  import { inlineCommentsAsText } from '../../../../src/markdown/readable-comments.ts';
  import { highlightDifferences } from './differences.ts';

  let { title, recovered, present }: { title: string; recovered: string; present: string } = $props();
  let parent: HTMLDivElement;

  $effect(() => {
    const doc = Text.of(inlineCommentsAsText(recovered).split('\n'));
    const view = new EditorView({
      parent,
      doc,
      extensions: [
        highlightDifferences(inlineCommentsAsText(present), doc).marks,
        EditorView.lineWrapping,
        EditorState.readOnly.of(true),
        EditorView.contentAttributes.of({ 'aria-label': title, tabindex: '0' }),
      ],
    });
    return () => view.destroy();
  });
</script>

<div bind:this={parent} data-testid="recovered-differences"></div>

<style>
  div :global(.cm-editor .cm-scroller) {
    font: inherit;
  }
  div :global(.cm-editor .cm-line) {
    padding: 0;
  }
</style>
