/** The original plain text of a Word file, with the positions of its tracked changes and comments. See `plain-text.ts`. */
import type { Run } from '../../markdown/writing/content.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import type { Attribution, ParagraphRole, WordDocument } from '../reader/document.ts';
import { toPlainText } from '../plain-text.ts';
import { segmentsOf, type LineRole, type Segment } from './segments.ts';

export interface FileText {
  readonly text: string;
  /** The text with all changes accepted. */
  readonly accepted: string;
  /** The run that each character belongs to, or null for a line or cell boundary. */
  readonly runs: readonly (Run | null)[];
  /** The tracked changes, in document order. */
  readonly changes: readonly TrackedChange[];
  /** The passage of each comment, by its ID. */
  readonly passages: ReadonlyMap<string, TextRange>;
  /** Whether each task is ticked, by the position of its line. */
  readonly tasks: ReadonlyMap<number, boolean>;
  readonly hasTitle: boolean;
}

/** `origin` is the segment's range in the original text without list labels, which stays the same from one review round to the next. */
export type FileSegment = Segment & { readonly origin: TextRange };

/** A tracked change, or a part of one. */
export interface FileEdit {
  readonly by: Attribution;
  readonly segments: readonly FileSegment[];
  readonly origin: TextRange;
  /** Present instead of segments if the edit gives this line another role. */
  readonly restyledLine?: FileSegment;
}

/** The text that one person has deleted and inserted at one place. It includes the edits that others have made within the insertion. */
export interface TrackedChange extends FileEdit, TextRange {
  /** Its start in `FileText.accepted`. */
  readonly acceptedFrom: number;
  /** The role of the line in which the change begins. */
  readonly role: LineRole;
  /** Present if the change only gives the line another role. Its range is then the start of the line. */
  readonly newRole?: ParagraphRole;
}

export function fileSegmentsOf(document: WordDocument): FileSegment[] {
  let end = 0;
  return segmentsOf(document)
    .filter(({ inserted, deleted }) => !deleted || deleted.author !== inserted?.author)
    .map((segment) => {
      const from = end;
      if (!isNumbering(segment)) end += originalTextOf(segment).length;
      return { ...segment, origin: { from, to: end } };
    });
}

export function fileTextOf(segments: readonly FileSegment[]): FileText {
  const tasks = new Map<number, boolean>();
  const runs: (Run | null)[] = [];
  const changes: TrackedChange[] = [];
  const passages = new Map<string, TextRange>();
  let text = '';
  let accepted = '';
  let role: LineRole = { type: 'paragraph' };
  let changeEnd = 0;
  for (const [index, segment] of segments.entries()) {
    const from = text.length;
    const acceptedFrom = accepted.length;
    const by = editorOf(segment);
    if (by !== undefined && index >= changeEnd) {
      changeEnd = endOfChange(segments, index, by);
      const own = segments.slice(index, changeEnd).filter(({ type }) => type !== 'anchor');
      const to = from + own.map(originalTextOf).join('').length;
      changes.push({ from, to, acceptedFrom, by, segments: own, origin: originOf(own), role });
    }
    text += originalTextOf(segment);
    if (segment.deleted === undefined) accepted += segmentText(segment);
    while (runs.length < text.length) runs.push(segment.type === 'run' ? segment.run : null);
    if (segment.type === 'anchor') passages.set(segment.comment, { from, ...passages.get(segment.comment), to: from });
    if (segment.type !== 'line' || segment.inserted !== undefined) continue;
    role = segment.role;
    if (role.type === 'item' && role.isTicked !== null) tasks.set(from, role.isTicked);
    const { restyled } = segment;
    if (restyled)
      changes.push({
        from: from + 1,
        to: from + 1,
        acceptedFrom,
        by: restyled.by,
        segments: [],
        origin: { from: segment.origin.to, to: segment.origin.to },
        restyledLine: segment,
        role,
        newRole: restyled.role,
      });
  }
  return {
    text,
    accepted,
    runs,
    changes,
    passages,
    tasks,
    hasTitle: segments.find((each) => each.type === 'line')?.role.type === 'title',
  };
}

/** Returns the edit from the first to the last tracked segment, or null if there is none. */
export function fileEditOf(all: readonly FileSegment[]): FileEdit | null {
  const segments = all.slice(all.findIndex(editorOf), all.findLastIndex(editorOf) + 1);
  const by = segments[0] && editorOf(segments[0]);
  return by === undefined ? null : { by, segments, origin: originOf(segments) };
}

function originOf(segments: readonly FileSegment[]): TextRange {
  return { from: segments[0]?.origin.from ?? 0, to: segments.at(-1)?.origin.to ?? 0 };
}

const isNumbering = (segment: Segment): boolean => segment.type === 'run' && segment.isNumbering === true;

/** Returns the text without list labels, which change whenever a reviewer adds an item. */
export const typedTextOf = (segments: readonly Segment[]): string =>
  segments.map((segment) => (isNumbering(segment) ? '' : segmentText(segment))).join('');

/** Returns the segments of a change that remain if it is accepted. */
export const replacementOf = ({ segments }: TrackedChange): Segment[] => segments.filter(({ deleted }) => !deleted);

export function segmentText(segment: Segment): string {
  return segment.type === 'run' ? toPlainText(segment.run) : { line: '\n', cell: '\t', anchor: '' }[segment.type];
}

function originalTextOf(segment: Segment): string {
  const isLabel = segment.type === 'run' && segment.isLabel === true;
  return segment.inserted !== undefined || isLabel ? '' : segmentText(segment);
}

export const editorOf = ({ inserted, deleted }: Segment): Attribution | undefined => inserted ?? deleted;

/**
 * Finds the end of a change. It extends across unchanged letters within a word, and across anything that others have
 * typed inside its inserted text.
 */
function endOfChange(segments: readonly Segment[], start: number, { author }: Attribution): number {
  let end = start;
  let isInNewLine = false;
  let gap = '';
  let hasOthers = false;
  for (let index = start, segment = segments[index]; segment !== undefined; segment = segments[++index]) {
    if (segment.type === 'anchor') continue;
    const isOwn = editorOf(segment)?.author === author;
    if (segment.type === 'line' || segment.inserted === undefined)
      isInNewLine = isOwn && segment.inserted !== undefined;
    if (isOwn || isInNewLine) {
      if (hasOthers && (gap !== '' || !segment.inserted || !segments[end - 1]?.inserted)) break;
      end = index + 1;
      gap = '';
      hasOthers = false;
    } else if (segment.inserted !== undefined) hasOthers = true;
    else {
      gap += segmentText(segment);
      if (segment.deleted !== undefined || !/^[\p{LC}\p{M}\p{N}]{1,40}$/u.test(gap)) break;
    }
  }
  return end;
}
