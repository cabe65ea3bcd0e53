/** Records the Markdown of copied text, and what it refers to elsewhere in its note. Other apps get only what the note shows. */
import type { EditorState } from '@codemirror/state';
import { attachmentsIn } from '../../../../src/api/attachments/attachments.ts';
import {
  definitionsByKey,
  definitionsNeededBy,
  labelsOf,
  type LabelDefinition,
} from '../../../../src/markdown/labels.ts';
import { ParsedNote } from '../../../../src/markdown/parsed-note.ts';
import { withoutCriticMarks } from '../../../../src/notes/text/critic-marks.ts';
import { contains } from '../../../../src/markdown/typing/nodes.ts';
import type { TextRange } from '../../../../src/notes/text/text-range.ts';
import { fullSyntaxTree } from '../../syntax/full-syntax-tree.ts';
import { mayHaveHeadingLinks } from './heading-links.ts';

export interface NoteOrigin {
  /** The group's folder. Empty on a visitor's page. */
  readonly group: string;
  readonly note: string;
  readonly title: string;
}

export interface CopiedPassage extends NoteOrigin {
  /** The selection as Markdown. */
  readonly text: string;
  /** The footnotes and link definitions that the text needs but does not contain, as Markdown. */
  readonly definitions: string;
  /** Set if the clipboard has the passage as an image, whose HTML contains this ID. */
  readonly imageId?: string;
}

/** The part of `DataTransfer` that is used here. */
export interface ClipboardData {
  getData(type: string): string;
}

const mediaType = 'application/x-raftpad-passage+json';

/** Also kept in memory, because "Copy as Markdown" and images cannot add a type of their own to the clipboard. */
let lastCopy: CopiedPassage | null = null;

export const lastPassage = (): CopiedPassage | null => lastCopy;

export function setLastPassage(passage: CopiedPassage | null): void {
  lastCopy = passage;
}

export function recordCopy(state: EditorState, text: string, origin: NoteOrigin): void {
  const definitions = text.includes('[') ? definitionsForSelection(state) : '';
  // Any web page can read the clipboard on a paste, so it gets the title only if a link needs it.
  const title = mayHaveHeadingLinks(text + definitions) ? origin.title : '';
  lastCopy = { ...origin, title, text, definitions };
}

/** Returns the entry that lets any Raftpad window or visitor's page paste a passage exactly. */
export const passageEntry = (passage: CopiedPassage): Record<string, string> => ({
  [mediaType]: JSON.stringify(passage),
});

/** Returns null if the text comes from another app, or is pasted as plain text. */
export function readPassage(data: ClipboardData): CopiedPassage | null {
  const passage = parsePassage(data.getData(mediaType));
  if (passage !== null || lastCopy === null) return passage;
  const text = data.getData('text/plain').replaceAll('\r\n', '\n');
  const html = data.getData('text/html');
  const { imageId } = lastCopy;
  const isLast = text === '' ? imageId !== undefined && html.includes(imageId) : html === '' && text === lastCopy.text;
  return isLast ? lastCopy : null;
}

export const lastCopyMemory = {
  save: (): CopiedPassage | null => (lastCopy !== null && hasReferences(lastCopy) ? lastCopy : null),
  restore: setLastPassage,
};

const hasReferences = ({ text, title, definitions }: CopiedPassage): boolean =>
  definitions !== '' || title !== '' || attachmentsIn(text).length > 0;

function parsePassage(json: string): CopiedPassage | null {
  try {
    const passage = JSON.parse(json) as CopiedPassage;
    const fields: unknown[] = [passage.group, passage.note, passage.title, passage.text, passage.definitions];
    return fields.every((field) => typeof field === 'string') ? passage : null;
  } catch {
    return null;
  }
}

function definitionsForSelection(state: EditorState): string {
  const { doc, selection } = state;
  if (!doc.toString().includes(']:')) return '';
  // Without a selection, the editor copies the line.
  const copied = selection.main.empty ? doc.lineAt(selection.main.head) : selection.main;
  return definitionsOutside(new ParsedNote(fullSyntaxTree(state), doc), copied)
    .map(({ node }) => withoutCriticMarks(unindented(state, node)).trimEnd())
    .join('\n\n');
}

/** Returns the definitions that a range needs but does not contain. */
export function definitionsOutside(note: ParsedNote, range: TextRange): LabelDefinition[] {
  const { references, definitions } = labelsOf(note);
  const used = references.filter(({ node }) => node.from < range.to && range.from < node.to);
  return definitionsNeededBy(used, definitionsByKey(definitions)).filter((definition) => !contains(range, definition));
}

/** Takes a block out of the quote or list around it. */
function unindented(state: EditorState, { from, to }: TextRange): string {
  const column = from - state.doc.lineAt(from).from;
  return state.sliceDoc(from, to).replace(new RegExp(`\n[> ]{0,${column}}`, 'g'), '\n');
}
