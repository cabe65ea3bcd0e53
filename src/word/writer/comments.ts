import {
  CommentRangeEnd,
  CommentRangeStart,
  CommentReference,
  Paragraph,
  TextRun,
  type ICommentOptions,
  type ParagraphChild,
} from 'docx';
import { directionOf } from '../../notes/markdown/direction.ts';
import { isAmong } from '../../notes/markdown/node-kinds.ts';
import { isCriticMark, partsOfComment } from '../../notes/markdown/note-comments.ts';
import type { ParsedNote } from '../../notes/markdown/parsed-note.ts';
import { threadsOf, type CommentThread } from '../../notes/text/comment-threads.ts';
import { criticMarkAt, type CriticMark, type NoteComment } from '../../notes/text/critic-marks.ts';
import { footnoteNodes } from './footnotes.ts';
import { webTarget } from './links.ts';
import { hyperlink, textRuns, xmlText } from './runs.ts';
import { styleIds } from './styles.ts';

/** The ends of Word's comments, by the position of the mark at which they stand. Null: the comments are left out. */
export type CommentAnchors = ReadonlyMap<number, readonly ParagraphChild[]> | null;

/** Makes each thread a comment of Word with replies. */
export class DocumentComments {
  readonly all: ICommentOptions[] = [];
  readonly #isWanted: boolean;

  constructor(isWanted: boolean) {
    this.#isWanted = isWanted;
  }

  within(note: ParsedNote): CommentAnchors {
    if (!this.#isWanted) return null;
    const threads = marksByFlow(note).flatMap((marks) => threadsOf(marks).threads);
    return new Map(threads.flatMap((thread) => this.#add(thread)));
  }

  /** A comment of Word has one passage, so a thread with several gets its first. */
  #add({ comments, places: [{ start, to }] }: CommentThread): [number, ParagraphChild[]][] {
    const firstId = this.all.length;
    const ids = comments.map((comment, index) => {
      this.all.push({ id: firstId + index, ...(index > 0 && { parentId: firstId }), ...contentOf(comment) });
      return firstId + index;
    });
    const starts = ids.map((id) => new CommentRangeStart(id));
    const ends = ids.flatMap((id) => [new CommentRangeEnd(id), new TextRun({ children: [new CommentReference(id)] })]);
    if (start === null) return [[to, [...starts, ...ends]]];
    return [
      [start.from, starts],
      [to, ends],
    ];
  }
}

/** Returns the marks of the body and those of each footnote, because a passage cannot lead from one to another. Skips remarks. */
function marksByFlow(note: ParsedNote): CriticMark[][] {
  const body: CriticMark[] = [];
  const flows = [body];
  const open = [body];
  note.tree.iterate({
    enter(node) {
      if (isCriticMark(node.name)) open.at(-1)?.push(criticMarkAt(node.from, note.textOf(node)));
      if (isAmong(node.name, footnoteNodes)) open.push([]);
      return node.name !== 'Comment';
    },
    leave({ name }) {
      if (isAmong(name, footnoteNodes)) flows.push(open.pop() ?? []);
    },
  });
  return flows;
}

function contentOf({ signature, text }: NoteComment): Omit<ICommentOptions, 'id'> {
  const direction = directionOf(text) ?? 'ltr';
  const children = partsOfComment(text).flatMap((part) => {
    const target = part.isAddress ? webTarget(part.text) : null;
    if (target === null) return textRuns(part.text, {}, direction);
    return hyperlink(target, textRuns(part.text, { style: styleIds.link }, direction));
  });
  const atMs = Date.parse(signature?.time ?? '');
  return {
    author: xmlText(signature?.name ?? ''),
    ...(atMs > 0 && { date: new Date(atMs) }),
    children: [new Paragraph({ bidirectional: direction === 'rtl', children })],
  };
}
