<!-- One version of a note, formatted and read-only, with its differences from another one. -->
<script lang="ts">
  import { EditorState, Text } from '@codemirror/state';
  import { EditorView } from '@codemirror/view';
  import { inlineCommentsAsMarkdown } from '../../../../src/markdown/readable-comments.ts';
  import type { Difference } from '../../../../src/text/word-diff.ts';
  import { formattedText } from '../../../editor/editor.ts';
  import { carriedReferences } from '../../../editor/paste/references/carried-references.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { highlightDifferences } from '../../shared/differences/differences.ts';
  import { noteCopying } from '../attachments/note-copying.ts';
  import { noteImages } from '../attachments/note-images.ts';
  import { referenceHost } from '../attachments/reference-host.ts';
  import type { VersionView } from './history-state.svelte.ts';

  interface Props {
    note: string;
    title: string;
    shown: Pick<VersionView, 'text' | 'other'>;
    restoreChange?: (difference: Difference) => void;
  }
  let { note, title, shown, restoreChange }: Props = $props();

  // Derived, so that the view keeps its scroll position when an edit reloads identical text.
  const text = $derived(inlineCommentsAsMarkdown(shown.text));
  const other = $derived(inlineCommentsAsMarkdown(shown.other));
  const app = useApp();
  let sheet: HTMLDivElement;
  let parent: HTMLDivElement;
  let scrollTop = 0;
  /** The position of the last restored passage, where the user continues reading. */
  let lastPlace: number | null = null;

  function restoreHere(difference: Difference): void {
    lastPlace = difference.fromB;
    restoreChange?.(difference);
  }

  $effect(() => {
    const doc = Text.of(text.split('\n'));
    const { marks, first } = highlightDifferences(other, doc, restoreChange && restoreHere);
    const view = new EditorView({
      parent,
      doc,
      extensions: [
        formattedText((address) => void app.shell.openLink(address)),
        noteImages(app),
        carriedReferences(referenceHost(app, note)),
        noteCopying(app),
        marks,
        EditorState.readOnly.of(true),
        EditorView.contentAttributes.of({
          'aria-label': i18n.messages.history.text,
          'data-testid': 'version-text',
          tabindex: '0',
        }),
      ],
    });
    sheet.scrollTop = scrollTop;
    const place = lastPlace === null ? first : Math.min(lastPlace, doc.length);
    if (place !== null) view.dispatch({ effects: EditorView.scrollIntoView(place, { yMargin: 160 }) });
    if (lastPlace !== null) view.contentDOM.focus({ preventScroll: true });
    return () => view.destroy();
  });
</script>

<div class="sheet" bind:this={sheet} onscroll={() => (scrollTop = sheet.scrollTop)}>
  <h1 class="title" dir="auto">{title}</h1>
  <div bind:this={parent}></div>
</div>

<style>
  h1 {
    margin-bottom: 22px;
  }
  /* The sheet scrolls, together with the title. */
  .sheet :global(.cm-editor .cm-scroller) {
    overflow: visible;
  }
  .sheet :global(.cm-editor .cm-content) {
    min-width: 0;
    padding: 0;
  }
</style>
