import { EditorState, Text } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { mount, unmount } from 'svelte';
import type { Attachment } from 'svelte/attachments';
import { inlineCommentsAsMarkdown } from '../../../src/markdown/readable-comments.ts';
import { formattedText } from '../../editor/editor.ts';
import { attachmentHost, type AttachmentHost } from '../../editor/preview/attachments.ts';
import { diagrams } from '../../editor/preview/diagrams.ts';
import { fileChips } from '../../editor/preview/file-chips.ts';
import { pictureStyle } from '../../editor/preview/images.ts';
import Icon from '../../ui/Icon.svelte';
import { diagramHost } from '../shared/enlarge.ts';
import { highlightDifferences } from '../shared/differences/differences.ts';

/** The attachments are still in the backup, so each is only an icon and its label. */
const iconsOnly: AttachmentHost = {
  add: () => Promise.reject(new Error('A backup cannot be edited.')),
  act: () => undefined,
  draw({ part }, target) {
    if (part !== 'picture' && part !== 'icon') return () => undefined;
    const icon = mount(Icon, { target, props: { name: part === 'picture' ? 'image' : 'attachment', size: 16 } });
    return () => void unmount(icon);
  },
};

interface SavedNote {
  readonly saved: string;
  /** The group's version, whose differences are marked. */
  readonly present: string;
  readonly label: string;
  readonly openLink: (address: string) => void;
}

/** Shows a note of a backup, formatted and read-only. */
export function savedNoteView({ saved, present, label, openLink }: SavedNote): Attachment<HTMLElement> {
  return (parent) => {
    const doc = Text.of(inlineCommentsAsMarkdown(saved).split('\n'));
    const extensions = [
      formattedText(openLink),
      [attachmentHost.of(iconsOnly), pictureStyle, fileChips, diagrams(diagramHost)],
      highlightDifferences(inlineCommentsAsMarkdown(present), doc).marks,
      EditorState.readOnly.of(true),
      EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
    ];
    const view = new EditorView({ parent, doc, extensions });
    return () => view.destroy();
  };
}
