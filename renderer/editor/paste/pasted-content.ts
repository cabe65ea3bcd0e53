import { syntaxTree } from '@codemirror/language';
import type { EditorState, Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { attachmentAddress } from '../../../src/api/attachments/attachments.ts';
import { linkTo } from '../commands/link-commands.ts';
import { attachmentHost } from '../preview/attachments.ts';
import { completeAddress, isAddress } from '../syntax/addresses.ts';
import type { Content, Loss, Picture } from './html/content.ts';
import { pictureFiles } from './html/picture-files.ts';
import { readClipboardHtml, toMarkdown } from './html-to-markdown.ts';
import { insertPasted, insertText, replacingSelection } from './insertion.ts';
import { cellsInText, pasteCells } from './pasted-cells.ts';
import { setProblems } from './problems.ts';

export type PasteWords = Readonly<Record<Loss | 'noteLeft', string>>;

/**
 * Pastes formatted content as Markdown, and makes a link of selected text if an address is pasted. Ctrl+Shift+V pastes plain
 * text, because the clipboard then has no HTML. `notify` shows a message after the editor has closed.
 */
export function pastedContent(words: PasteWords, notify: (message: string) => void): Extension {
  const report = (view: EditorView, losses: Iterable<Loss>): void =>
    view.dispatch({ effects: setProblems.of(Array.from(losses, (loss) => words[loss])) });

  async function pasteContent(view: EditorView, content: Content, rtf: string): Promise<void> {
    const files = pictureFiles(content.pictures, rtf);
    const keepNewSelection = replacingSelection(view);
    const pasted = toMarkdown(content, files.size === 0 ? new Map() : await stored(view.state, files));
    if (!view.dom.isConnected) return notify(words.noteLeft);
    keepNewSelection();
    if (pasted.markdown !== '') insertPasted(view, pasted);
    report(view, pasted.losses);
  }

  return EditorView.domEventHandlers({
    paste({ clipboardData: data }, view) {
      if (data === null || view.state.readOnly || isInCode(view.state)) return false;
      const text = data.getData('text/plain');
      if (isAddress(text.trim()) && canBecomeLink(view.state)) {
        linkTo(view, completeAddress(text.trim()), false);
        return true;
      }
      // Markdown that was copied in Raftpad stays as it is.
      const html = data.types.includes('text/markdown') ? '' : data.getData('text/html');
      const content = html === '' ? 'unformatted' : readClipboardHtml(html);
      if (content === 'unformatted') return pasteCells(view, () => cellsInText(text));
      if (content === 'too-large') {
        insertText(view, text, 'input.paste');
        report(view, ['formatting']);
      } else void pasteContent(view, content, data.getData('text/rtf'));
      return true;
    },
  });
}

/** Leaves out each picture that the member refuses. */
async function stored(
  state: EditorState,
  files: ReadonlyMap<Picture, Uint8Array<ArrayBuffer>>,
): Promise<Map<Picture, string>> {
  const addresses = new Map<Picture, string>();
  for (const [picture, bytes] of files) {
    const name = await state
      .facet(attachmentHost)
      ?.add(bytes)
      .catch(() => undefined);
    if (name !== undefined) addresses.set(picture, attachmentAddress(name));
  }
  return addresses;
}

function canBecomeLink(state: EditorState): boolean {
  const { from, to } = state.selection.main;
  const text = state.sliceDoc(from, to);
  return text.trim() !== '' && !text.includes('\n') && !isAddress(text);
}

function isInCode(state: EditorState): boolean {
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(state.selection.main.from, -1);
  while (node !== null && !node.name.endsWith('Code')) node = node.parent;
  return node !== null;
}
