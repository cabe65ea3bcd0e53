import { EditorState, Text } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { mount, unmount } from 'svelte';
import type { Attachment } from 'svelte/attachments';
import { inlineCommentsAsMarkdown } from '../../../../src/markdown/readable-comments.ts';
import { copying } from '../../../editor/copy/copying.ts';
import { formattedText } from '../../../editor/editor.ts';
import { carriedReferences } from '../../../editor/paste/references/carried-references.ts';
import { attachmentHost, type AttachmentHost } from '../../../editor/preview/attachments.ts';
import { diagrams } from '../../../editor/preview/diagrams.ts';
import { fileChips } from '../../../editor/preview/file-chips.ts';
import { pictureStyle } from '../../../editor/preview/images.ts';
import Icon from '../../../ui/Icon.svelte';
import { diagramHost } from '../enlarge.ts';
import { highlightDifferences } from './differences.ts';

/** The attachments are not in the group yet, so each is only an icon and its label. */
const iconsOnly: AttachmentHost = {
  add: () => Promise.reject(new Error('This text cannot be edited.')),
  act: () => undefined,
  draw({ part }, target) {
    if (part !== 'picture' && part !== 'icon') return () => undefined;
    const icon = mount(Icon, { target, props: { name: part === 'picture' ? 'image' : 'attachment', size: 16 } });
    return () => void unmount(icon);
  },
};

/** Scrolls only the editor. By default, the page would scroll too, to whichever text comes last. */
const scrollsAlone = EditorView.scrollHandler.of((view, { head }) => {
  view.scrollDOM.scrollTop = view.lineBlockAt(head).top - view.scrollDOM.clientHeight / 3;
  return true;
});

interface SavedNote {
  readonly saved: string;
  /** The group's version, whose differences are marked. */
  readonly present: string;
  /** Whether to scroll to the first difference. The parent must limit the editor's height. */
  readonly revealsDifference?: boolean;
  readonly label: string;
  readonly openLink: (address: string) => void;
}

/** Shows a note of a backup, or recovered text, formatted and read-only. */
export function savedNoteView({
  saved,
  present,
  revealsDifference = false,
  label,
  openLink,
}: SavedNote): Attachment<HTMLElement> {
  return (parent) => {
    const doc = Text.of(inlineCommentsAsMarkdown(saved).split('\n'));
    const differences = highlightDifferences(inlineCommentsAsMarkdown(present), doc);
    const extensions = [
      formattedText(openLink),
      [attachmentHost.of(iconsOnly), pictureStyle, fileChips, diagrams(diagramHost())],
      [carriedReferences({ origin: () => ({ group: '', note: '', title: '' }) }), copying({ addressOf: () => null })],
      differences.marks,
      EditorState.readOnly.of(true),
      EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
    ];
    const view = new EditorView({ parent, doc, extensions: [extensions, revealsDifference ? scrollsAlone : []] });
    if (revealsDifference && differences.first !== null)
      view.dispatch({ effects: EditorView.scrollIntoView(differences.first) });
    return () => view.destroy();
  };
}
