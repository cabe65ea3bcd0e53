/** Removes from a note's source what its authors keep among themselves. */
import { ChangeSet, Text } from '@codemirror/state';
import { criticMarksIn, readComment } from '../notes/text/critic-marks.ts';
import { runToCompletion } from '../notes/text/run-to-completion.ts';
import type { TextRange } from '../notes/text/text-range.ts';
import { diagramRemarksIn } from './diagrams.ts';
import { frontMatterOf } from './grammar/front-matter.ts';
import { ParsedNote } from './parsed-note.ts';
import {
  earliest,
  findComments,
  mayHaveRemarks,
  readRemarks,
  remarksInLinks,
  suggestsRemark,
  titleWithoutRemarks,
  union,
} from './remarks.ts';

interface TitledText {
  readonly title: string;
  readonly text: string;
}

/** The title and text for other people. The flags say what the original had. */
export interface NoteForOthers extends TitledText {
  readonly hadRemarks: boolean;
  /** Suggestions count as comments. */
  readonly hadComments: boolean;
  /** The first line with an unpaired mark. Unless it is null, `text` may still have a remark or comment, or lack ordinary words. */
  readonly unclearLine: number | null;
}

/** Keeps commented passages in their current wording. Yields after each block. */
export function* noteForOthers({ title, text: source }: TitledText): Generator<void, NoteForOthers> {
  // These go first, because `readRemarks` would take their marks for unpaired ones.
  const mayHaveLinkRemarks = source.includes('[[') && mayHaveRemarks(source);
  const text = without(source, mayHaveLinkRemarks ? remarksInLinks(yield* ParsedNote.inSteps(source)) : []);
  const remarks = yield* readRemarks(text);
  const mayHaveDiagramRemarks = text.includes('%%') && /mermaid/i.test(text);
  const inDiagrams = mayHaveDiagramRemarks ? diagramRemarksIn(yield* ParsedNote.inSteps(text)) : [];
  const comments = yield* findComments(text);
  const unclearAt = earliest([remarks.unclearAt, comments.unclearAt].filter((position) => position !== null));
  const shownTitle = titleWithoutRemarks(title);
  return {
    title: shownTitle,
    text: without(text, [...remarks.ranges, ...inDiagrams, ...comments.ranges]),
    hadRemarks: remarks.ranges.length > 0 || inDiagrams.length > 0 || text !== source || shownTitle !== title,
    hadComments: comments.ranges.length > 0,
    unclearLine: unclearAt === null ? null : text.slice(0, unclearAt).split('\n').length,
  };
}

interface DocumentNote {
  readonly parsed: ParsedNote;
  /** One entry for each remark or comment that `parsed` lacks. */
  readonly removed: readonly ('remarks' | 'comments')[];
}

/**
 * Parses a note for HTML or Word, which leave out remarks and comments by their nodes. Removes those that have none:
 * remarks in properties and links, and comments whose paragraph has become code or a formula. With `keepsComments`, such a
 * comment stays unless it suggests a remark.
 */
export function parseForDocument(text: string, keepsComments: boolean): DocumentNote {
  const note = ParsedNote.of(text);
  const properties = frontMatterOf(text);
  // Valid properties are left out whole.
  const inProperties = properties?.syntax === 'broken' ? runToCompletion(readRemarks(properties.source)).ranges : [];
  const remarks = [...inProperties, ...remarksInLinks(note)];
  const comments = criticMarksIn(text).filter(
    ({ from, source }) =>
      readComment(source).signature !== null &&
      note.tree.resolveInner(from, 1).name !== 'CriticComment' &&
      (!keepsComments || runToCompletion(suggestsRemark(source))),
  );
  const unparsed = [...remarks, ...comments];
  return {
    parsed: unparsed.length === 0 ? note : ParsedNote.of(without(text, unparsed)),
    removed: [
      ...remarks.map(() => 'remarks' as const),
      ...comments.map(() => (keepsComments ? 'remarks' : 'comments')),
    ],
  };
}

/** Deletes ranges. One that fills its lines takes its line break along, because an empty line would split a list or a table. */
export function hidingChanges(source: Text, ranges: readonly TextRange[]): ChangeSet {
  const withOwnLines = ({ from, to }: TextRange): TextRange => {
    const fillsLines = source.lineAt(from).from === from && source.lineAt(to).to === to;
    return { from, to: fillsLines && to < source.length ? to + 1 : to };
  };
  return ChangeSet.of(union(ranges).map(withOwnLines), source.length);
}

function without(text: string, ranges: readonly TextRange[]): string {
  if (ranges.length === 0) return text;
  const source = Text.of(text.split('\n'));
  return hidingChanges(source, ranges).apply(source).toString();
}
