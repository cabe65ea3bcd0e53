/** Records what copied text refers to elsewhere in its note. The plain text on the clipboard remains exactly the selection. */
import type { EditorState } from '@codemirror/state';
import { attachmentsIn } from '../../../../src/api/attachments/attachments.ts';
import { definitionsByKey, definitionsNeededBy, labelsOf } from '../../../../src/markdown/labels.ts';
import { ParsedNote, type SourceRange } from '../../../../src/markdown/parsed-note.ts';
import { withoutCriticMarks } from '../../../../src/notes/text/critic-marks.ts';
import { contains } from '../../../../src/markdown/typing/nodes.ts';
import { fullSyntaxTree } from '../../syntax/full-syntax-tree.ts';
import { mayHaveHeadingLinks } from './heading-links.ts';

export interface NoteOrigin {
  /** The group's folder. Empty on a visitor's page. */
  readonly group: string;
  readonly note: string;
  readonly title: string;
}

export interface CopiedPassage extends NoteOrigin {
  readonly text: string;
  /** The footnotes and link definitions that the text needs but does not contain, as Markdown. */
  readonly definitions: string;
}

/** The part of `DataTransfer` that is used here. */
export interface ClipboardData {
  getData(type: string): string;
  setData(type: string, data: string): void;
}

const mediaType = 'application/x-raftpad-passage+json';

/** Also kept in memory, because "Paste as plain text" hides all other types on the clipboard. */
let lastCopy: CopiedPassage | null = null;

export function recordCopy(state: EditorState, text: string, origin: NoteOrigin): void {
  const definitions = text.includes('[') ? definitionsForSelection(state) : '';
  // Any web page can read the clipboard on a paste, so it gets the title only if a link needs it.
  const title = mayHaveHeadingLinks(text + definitions) ? origin.title : '';
  lastCopy = { ...origin, title, text, definitions };
}

/** Adds the recorded passage to a clipboard that has its text, for other windows and browsers. */
export function writePassage(data: ClipboardData | null): void {
  const passage = data && readPassage(data);
  if (passage !== null) data?.setData(mediaType, JSON.stringify(passage));
}

/** Returns null if the text comes from another app. */
export function readPassage(data: Pick<ClipboardData, 'getData'>): CopiedPassage | null {
  const text = data.getData('text/plain').replaceAll('\r\n', '\n');
  const passage = parsePassage(data.getData(mediaType)) ?? lastCopy;
  return passage?.text === text ? passage : null;
}

export const lastCopyMemory = {
  save: (): CopiedPassage | null => (lastCopy !== null && hasReferences(lastCopy) ? lastCopy : null),
  restore: (saved: CopiedPassage): void => void (lastCopy = saved),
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
  const { references, definitions } = labelsOf(new ParsedNote(fullSyntaxTree(state), doc));
  const used = references.filter(({ node }) => node.from < copied.to && copied.from < node.to);
  return definitionsNeededBy(used, definitionsByKey(definitions))
    .filter((definition) => !contains(copied, definition))
    .map(({ node }) => withoutCriticMarks(unindented(state, node)).trimEnd())
    .join('\n\n');
}

/** Takes a block out of the quote or list around it. */
function unindented(state: EditorState, { from, to }: SourceRange): string {
  const column = from - state.doc.lineAt(from).from;
  return state.sliceDoc(from, to).replace(new RegExp(`\n[> ]{0,${column}}`, 'g'), '\n');
}
