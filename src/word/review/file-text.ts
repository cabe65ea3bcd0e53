/** The original plain text of a Word file, with the positions of its tracked changes and comments. See `plain-text.ts`. */
import type { SourceRange } from '../../notes/markdown/parsed-note.ts';
import type { Run } from '../../notes/markdown/writing/content.ts';
import type { Attribution, ParagraphRole, WordDocument } from '../reader/document.ts';
import { plainOf } from './plain-text.ts';
import { segmentsOf, type LineRole, type Segment } from './segments.ts';

export interface FileText {
  readonly text: string;
  /** The text with all changes accepted. */
  readonly accepted: string;
  /** The run of each character. Null for a boundary. */
  readonly runs: readonly (Run | null)[];
  /** In the order of the text. */
  readonly changes: readonly TrackedChange[];
  /** The passage of each comment, by its ID. */
  readonly passages: ReadonlyMap<string, SourceRange>;
  readonly hasTitle: boolean;
}

/** The text that one person has deleted and inserted at one place. It includes the edits that others have made within the insertion. */
export interface TrackedChange extends SourceRange {
  readonly by: Attribution;
  /** Its start in `FileText.accepted`. */
  readonly acceptedFrom: number;
  readonly segments: readonly Segment[];
  /** The role of the line in which the change begins. */
  readonly role: LineRole;
  /** Present if the change only gives the line another role. Its range is then the start of the line. */
  readonly newRole?: ParagraphRole;
}

export function fileTextOf(document: WordDocument): FileText {
  const segments = segmentsOf(document).filter(
    ({ inserted, deleted }) => !deleted || deleted.author !== inserted?.author,
  );
  const runs: (Run | null)[] = [];
  const changes: TrackedChange[] = [];
  const passages = new Map<string, SourceRange>();
  let [text, accepted] = ['', ''];
  let role: LineRole = { type: 'paragraph' };
  let changeEnd = 0;
  for (const [index, segment] of segments.entries()) {
    const [from, acceptedFrom] = [text.length, accepted.length];
    const by = editorOf(segment);
    if (by !== undefined && index >= changeEnd) {
      changeEnd = endOfChange(segments, index, by);
      const own = segments.slice(index, changeEnd).filter(({ type }) => type !== 'anchor');
      changes.push({ from, to: from + own.map(originalTextOf).join('').length, acceptedFrom, by, segments: own, role });
    }
    text += originalTextOf(segment);
    if (segment.deleted === undefined) accepted += textOfSegment(segment);
    while (runs.length < text.length) runs.push(segment.type === 'run' ? segment.run : null);
    if (segment.type === 'anchor') passages.set(segment.comment, { from, ...passages.get(segment.comment), to: from });
    if (segment.type !== 'line' || segment.inserted !== undefined) continue;
    role = segment.role;
    const { restyled } = segment;
    if (restyled)
      changes.push({
        from: from + 1,
        to: from + 1,
        acceptedFrom,
        by: restyled.by,
        segments: [],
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
    hasTitle: segments.find((each) => each.type === 'line')?.role.type === 'title',
  };
}

/** Returns the segments of a change that remain if it is accepted. */
export const replacementOf = ({ segments }: TrackedChange): Segment[] => segments.filter(({ deleted }) => !deleted);

export function textOfSegment(segment: Segment): string {
  return segment.type === 'run' ? plainOf(segment.run) : { line: '\n', cell: '\t', anchor: '' }[segment.type];
}

function originalTextOf(segment: Segment): string {
  const isLabel = segment.type === 'run' && segment.isLabel === true;
  return segment.inserted !== undefined || isLabel ? '' : textOfSegment(segment);
}

const editorOf = ({ inserted, deleted }: Segment): Attribution | undefined => inserted ?? deleted;

/** A change continues across the unchanged letters of one word, and across whatever others have typed into its new text. */
function endOfChange(segments: readonly Segment[], start: number, { author }: Attribution): number {
  let end = start;
  let isInNewLine = false;
  let [gap, hasOthers] = ['', false];
  for (let index = start, segment = segments[index]; segment !== undefined; segment = segments[++index]) {
    if (segment.type === 'anchor') continue;
    const isOwn = editorOf(segment)?.author === author;
    if (segment.type === 'line' || segment.inserted === undefined)
      isInNewLine = isOwn && segment.inserted !== undefined;
    if (isOwn || isInNewLine) {
      if (hasOthers && (gap !== '' || !segment.inserted || !segments[end - 1]?.inserted)) break;
      [end, gap, hasOthers] = [index + 1, '', false];
    } else if (segment.inserted !== undefined) hasOthers = true;
    else {
      gap += textOfSegment(segment);
      if (segment.deleted !== undefined || !/^[\p{LC}\p{M}\p{N}]{1,40}$/u.test(gap)) break;
    }
  }
  return end;
}
