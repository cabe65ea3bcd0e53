import { Facet, Prec, StateEffect, StateField } from '@codemirror/state';
import type { EditorState, Extension } from '@codemirror/state';
import { dropCursor, EditorView, showPanel } from '@codemirror/view';
import type { Command, Panel } from '@codemirror/view';
import { attachmentLimits, attachmentMarkdown, attachmentTypes } from '../../src/api/attachments.ts';
import { failureCode } from '../lib/failure.ts';
import type { FailureCode } from '../lib/rpc.ts';
import { isAddress } from './addresses.ts';
import { imageHost, leaveCaption } from './images.ts';
import { insertText } from './pasted-content.ts';
import { decodeText } from '../../src/api/text-encoding.ts';

export interface DroppedFileWords {
  readonly notText: (file: string) => string;
  readonly tooLong: (file: string) => string;
  readonly notInserted: (file: string) => string;
  readonly noteLeft: string;
  readonly close: string;
}

interface FileWords extends DroppedFileWords {
  readonly failures: Readonly<Record<FailureCode, string>>;
  /** Shows a message after the editor has closed. */
  notify(message: string): void;
}

const fileWords = Facet.define<FileWords>();

/** Above this size, a file has more characters than a note can hold, in every encoding. */
const largestTextBytes = 4_000_000;

/** Inserts dropped and pasted images and text files, or explains why a file cannot go into a note. */
export function droppedFiles(words: FileWords): Extension {
  const handlers = EditorView.domEventHandlers({
    drop(event, view) {
      const files = Array.from(event.dataTransfer?.files ?? []);
      if (files.length === 0) return false;
      // The selection moves along if others write while the files are read.
      view.dispatch({ selection: { anchor: view.posAtCoords(event, false) } });
      void insertFiles(view, files);
      return true;
    },
    paste({ clipboardData: data }, view) {
      if (data === null || data.files.length === 0) return false;
      // Office programs add a picture to copied text. Browsers may add the address to a copied picture.
      const text = data.getData('text/plain').trim();
      if (data.types.includes('text/html') && text !== '' && !isAddress(text)) return false;
      void insertFiles(view, Array.from(data.files));
      return true;
    },
  });
  return [dropCursor(), fileWords.of(words), problems(words.close), Prec.high(handlers)];
}

/** Opens the file dialog of the system, and inserts the chosen images. */
export const chooseImages: Command = (view) => {
  const input = document.createElement('input');
  input.type = 'file';
  input.multiple = true;
  input.accept = Object.values(attachmentTypes).join();
  input.addEventListener('change', () => void insertFiles(view, Array.from(input.files ?? [])));
  input.click();
  return true;
};

interface Converted {
  readonly type: 'image' | 'text' | 'problem';
  readonly text: string;
}

async function insertFiles(view: EditorView, files: readonly File[]): Promise<void> {
  const [words] = view.state.facet(fileWords);
  if (words === undefined || view.state.readOnly) return;
  view.focus();
  const replaced = selectedText(view.state);
  const results: Converted[] = [];
  for (const file of files) results.push(await convert(file, view.state, words));
  if (!view.dom.isConnected) {
    return words.notify(`${words.notInserted(files.map(({ name }) => name).join(', '))} ${words.noteLeft}`);
  }
  // Large files take seconds. Text that the person has selected meanwhile must stay.
  if (selectedText(view.state) !== replaced) view.dispatch({ selection: { anchor: view.state.selection.main.to } });
  const inserted = results.filter(({ type }) => type !== 'problem');
  if (inserted.length > 0) insertConverted(view, inserted);
  const messages = results.filter(({ type }) => type === 'problem').map(({ text }) => text);
  if (messages.length > 0) view.dispatch({ effects: setProblems.of(messages) });
}

function selectedText(state: EditorState): string {
  return state.sliceDoc(state.selection.main.from, state.selection.main.to);
}

/** An image gets a line of its own, and the cursor continues below. */
function insertConverted(view: EditorView, parts: readonly Converted[]): void {
  leaveCaption(view);
  const { from } = view.state.selection.main;
  const before = parts[0]?.type === 'image' && from > view.state.doc.lineAt(from).from ? '\n' : '';
  const after = parts.at(-1)?.type === 'image' ? '\n' : '';
  insertText(view, before + parts.map(({ text }) => text).join('\n') + after, 'input.drop');
}

/** The member recognises images by their content. The type of the file only keeps SVG from becoming text. */
async function convert(file: File, state: EditorState, words: FileWords): Promise<Converted> {
  const problem = (text: string): Converted => ({ type: 'problem', text });
  const failed = (code: FailureCode): Converted => problem(`${words.notInserted(file.name)} ${words.failures[code]}`);
  const hasImageType = file.type.startsWith('image/');
  if (file.size > attachmentLimits.bytes) {
    return hasImageType ? failed('image-too-large') : problem(words.tooLong(file.name));
  }
  // A folder cannot be read at all.
  const buffer = await file.arrayBuffer().catch(() => null);
  if (buffer === null) return problem(words.notText(file.name));
  const content = new Uint8Array(buffer);
  try {
    const name = await state.facet(imageHost)?.add(content);
    if (name !== undefined) return { type: 'image', text: attachmentMarkdown(name, file.name.replace(/\.\w+$/, '')) };
  } catch (error) {
    const code = failureCode(error);
    // A text needs no member: the window keeps it until the member is back.
    if (hasImageType || (code !== 'not-an-image' && code !== 'disconnected')) return failed(code);
  }
  if (file.size > largestTextBytes) return problem(words.tooLong(file.name));
  const text = decodeText(content);
  return text === null ? problem(words.notText(file.name)) : { type: 'text', text };
}

const setProblems = StateEffect.define<readonly string[]>();

/** Shows why files were not inserted, until the text changes here or the message is closed. */
function problems(close: string): Extension {
  return StateField.define<readonly string[]>({
    create: () => [],
    update(messages, transaction) {
      const next = transaction.effects.find((effect) => effect.is(setProblems));
      if (next !== undefined) return next.value;
      return transaction.isUserEvent('input') || transaction.isUserEvent('delete') ? [] : messages;
    },
    provide: (field) => showPanel.from(field, (messages) => (messages.length === 0 ? null : panelOf(messages, close))),
  });
}

function panelOf(messages: readonly string[], close: string): (view: EditorView) => Panel {
  return (view) => {
    const dom = document.createElement('div');
    dom.className = 'cm-file-problem';
    dom.setAttribute('role', 'alert');
    const text = document.createElement('span');
    text.textContent = messages.join('\n');
    const button = document.createElement('button');
    button.type = 'button';
    button.className = 'cm-button';
    button.textContent = close;
    button.addEventListener('click', () => {
      view.dispatch({ effects: setProblems.of([]) });
      view.focus();
    });
    dom.append(text, button);
    return { dom, top: true };
  };
}
