import type { EditorState, Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { attachmentAddress } from '../../../src/api/attachments/attachments.ts';
import { addUrlScheme, isUrl } from '../../../src/markdown/addresses.ts';
import { isLiteralAt } from '../../../src/markdown/typing/nodes.ts';
import { canLink, linkTo } from '../commands/link-commands.ts';
import { collapseSelection } from '../marks/refusal.ts';
import { attachmentHost } from '../preview/attachments.ts';
import { droppedText } from './dropped-text.ts';
import { readClipboardHtml, toMarkdown } from './html-to-markdown.ts';
import type { Content, Loss, Picture } from '../../../src/markdown/writing/content.ts';
import { pictureFiles } from './html/picture-files.ts';
import { insertPasted } from './insertion.ts';
import { PendingInsertion, pendingInsertions } from './pending-insertions.ts';
import { parseCells, pasteCells } from './pasted-cells.ts';
import { insertPlainText } from './plain-text.ts';
import { setProblems } from './problems.ts';
import { readPassage } from './references/copied-passage.ts';

export interface PasteStrings extends Readonly<Record<Loss | 'noteLeft', string>> {
  readonly addingPictures: (number: number, count: number) => string;
}

/**
 * Pastes rich text as Markdown, and turns the selection into a link when a URL is pasted over it. Ctrl+Shift+V pastes
 * plain text, because the event then carries no HTML. `notify` shows a message after the editor has closed.
 */
export function pastedContent(words: PasteStrings, notify: (message: string) => void): Extension {
  const report = (view: EditorView, losses: Iterable<Loss>): void =>
    view.dispatch({ effects: setProblems.of(Array.from(losses, (loss) => words[loss])) });

  async function pasteContent(view: EditorView, content: Content, rtf: string): Promise<void> {
    const files = pictureFiles(content.pictures, rtf);
    const place = new PendingInsertion(view);
    const addresses = new Map<Picture, string>();
    for (const [index, [picture, bytes]] of [...files].entries()) {
      place.showProgress(words.addingPictures(index + 1, files.size));
      const address = await stored(view.state, bytes);
      if (address !== null) addresses.set(picture, address);
    }
    const isInserted = await place.finish((target, hasCursor) => {
      const pasted = toMarkdown(content, addresses);
      if (pasted.markdown !== '') insertPasted(target, pasted);
      else if (hasCursor) collapseSelection(view);
      report(view, pasted.losses);
    });
    if (!isInserted) notify(words.noteLeft);
  }

  const handlers = EditorView.domEventHandlers({
    paste({ clipboardData: data }, view) {
      if (data === null || view.state.readOnly || isLiteralAt(view.state, view.state.selection.main.from)) return false;
      const passage = readPassage(data);
      const text = passage?.text ?? data.getData('text/plain');
      if (isUrl(text.trim()) && canBecomeLink(view.state)) {
        linkTo(view, addUrlScheme(text.trim()), false);
        return true;
      }
      // Markdown that was copied in Raftpad stays as it is.
      const html = passage !== null ? '' : data.getData('text/html');
      const content = html === '' ? 'unformatted' : readClipboardHtml(html);
      if (content === 'unformatted') return pastePlainText(view, text, passage !== null);
      if (content === 'too-large') {
        insertPlainText(view, text);
        report(view, ['formatting']);
      } else void pasteContent(view, content, data.getData('text/rtf'));
      return true;
    },
  });
  return [pendingInsertions, handlers, droppedText()];
}

/** Returns false to leave the paste to CodeMirror. */
function pastePlainText(view: EditorView, text: string, isFromNote: boolean): boolean {
  if (isFromNote || text === '') return pasteCells(view, () => parseCells(text));
  insertPlainText(view, text);
  return true;
}

/** Stores an image and returns its URL, or null if the member rejects it. */
async function stored(state: EditorState, bytes: Uint8Array<ArrayBuffer>): Promise<string | null> {
  const name = await state
    .facet(attachmentHost)
    ?.add(bytes)
    .catch(() => undefined);
  return name === undefined ? null : attachmentAddress(name);
}

function canBecomeLink(state: EditorState): boolean {
  const { from, to } = state.selection.main;
  const text = state.sliceDoc(from, to);
  return text.trim() !== '' && !text.includes('\n') && !isUrl(text) && canLink(state);
}
