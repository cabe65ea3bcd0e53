import {
  CommentRangeEnd,
  CommentRangeStart,
  CommentReference,
  Paragraph,
  TextRun,
  type ICommentOptions,
  type XmlComponent,
} from 'docx';
import { directionOf } from '../../markdown/direction.ts';
import { isOneOf } from '../../markdown/node-kinds.ts';
import { isCriticMark, partsOfComment } from '../../markdown/note-comments.ts';
import type { ParsedNote } from '../../markdown/parsed-note.ts';
import { threadsOf } from '../../text/comment-threads.ts';
import { criticMarkAt, type CriticMark, type NoteComment } from '../../notes/text/critic-marks.ts';
import { suggestionsAmong } from '../../text/suggestions.ts';
import type { WordLossKind } from '../types.ts';
import type { DocumentAnnotations } from './annotations.ts';
import { footnoteNodes, type NoteFootnotes } from './footnotes.ts';
import { webTarget } from '../web-target.ts';
import { hyperlink, textRuns } from './runs.ts';
import { styleIds } from './styles.ts';
import { SuggestedNote } from './suggested-note.ts';

/** The range markers of Word comments, by the position of their mark or footnote. Null if comments are not exported. */
export type CommentAnchors = ReadonlyMap<number, readonly XmlComponent[]> | null;

interface CommentsOfNote {
  readonly comments: CommentAnchors;
  readonly suggested: SuggestedNote | null;
}

/**
 * Turns each thread into a Word comment with replies. A suggestion that becomes a tracked change keeps only its
 * replies.
 */
export class DocumentComments {
  readonly all: ICommentOptions[] = [];
  readonly #isWanted: boolean;
  readonly #annotations: DocumentAnnotations;

  constructor(isWanted: boolean, annotations: DocumentAnnotations) {
    this.#isWanted = isWanted;
    this.#annotations = annotations;
  }

  within(note: ParsedNote, footnotes: NoteFootnotes, lose: (kind: WordLossKind) => void): CommentsOfNote {
    if (!this.#isWanted) return { comments: null, suggested: null };
    const threads = placedThreadsOf(note, footnotes);
    const suggestions = suggestionsAmong(
      threads.map(({ thread }) => thread),
      note,
    );
    const suggested = suggestions.length === 0 ? null : new SuggestedNote(note, suggestions);
    for (const { thread } of suggestions) if (!suggested?.tracked.has(thread)) lose('suggestions');

    const anchors = new Map<number, XmlComponent[]>();
    const anchorAt = (at: number, more: XmlComponent[]) => anchors.set(at, [...(anchors.get(at) ?? []), ...more]);
    for (const { thread, from, to } of threads) {
      const ids = this.#add(suggested?.tracked.has(thread) ? thread.comments.slice(1) : thread.comments);
      anchorAt(from, ids.map(startOf));
      anchorAt(to, ids.flatMap(endOf));
    }
    return { comments: anchors, suggested };
  }

  /** Adds a thread's comments and returns their IDs. */
  #add(comments: readonly NoteComment[]): number[] {
    const ids: number[] = [];
    for (const { signature, text } of comments) {
      const { id, author, time } = this.#annotations.add(signature, 'comment', text);
      // The library would stamp an undated comment with the export time.
      const date = { toISOString: () => time } as Date;
      const [parentId] = ids;
      this.all.push({ id, author, date, ...(parentId !== undefined && { parentId }), children: [paragraphOf(text)] });
      ids.push(id);
    }
    return ids;
  }
}

const startOf = (id: number): XmlComponent => new CommentRangeStart(id);
const endOf = (id: number): XmlComponent[] => [
  new CommentRangeEnd(id),
  new TextRun({ children: [new CommentReference(id)] }),
];

/**
 * A Word comment has a single range, so a thread with several passages uses its first. LibreOffice can reject a whole
 * file over a comment in a footnote, so those are anchored to the footnote's reference in the body.
 */
function placedThreadsOf(note: ParsedNote, footnotes: NoteFootnotes) {
  return flowsOf(note, footnotes).flatMap(({ marks, reference }) =>
    threadsOf(marks).threads.map((thread) => {
      const [{ start, to }] = thread.places;
      return { thread, from: reference ?? start?.from ?? to, to: reference ?? to };
    }),
  );
}

/** The body or a footnote. A passage cannot span two flows. */
interface TextFlow {
  readonly marks: CriticMark[];
  /** The position of the footnote's reference. Undefined for text in the body. */
  readonly reference: number | undefined;
}

/** Groups the comment marks by flow, ignoring any inside remarks (`%%…%%`). */
function flowsOf(note: ParsedNote, footnotes: NoteFootnotes): TextFlow[] {
  const body: TextFlow = { marks: [], reference: undefined };
  const flows = [body];
  const open = [body];
  note.tree.iterate({
    enter(node) {
      const flow = open.at(-1) ?? body;
      if (isCriticMark(node.name)) flow.marks.push(criticMarkAt(node.from, note.textOf(node)));
      if (isOneOf(node.name, footnoteNodes))
        open.push({ marks: [], reference: footnotes.referenceTo(node.from) ?? flow.reference });
      return node.name !== 'Comment';
    },
    leave({ name }) {
      if (isOneOf(name, footnoteNodes)) flows.push(...open.splice(-1));
    },
  });
  return flows;
}

function paragraphOf(text: string): Paragraph {
  const direction = directionOf(text) ?? 'ltr';
  const children = partsOfComment(text).flatMap((part) => {
    const target = part.isAddress ? webTarget(part.text) : null;
    if (target === null) return textRuns(part.text, {}, direction);
    return hyperlink(target, textRuns(part.text, { style: styleIds.link }, direction));
  });
  return new Paragraph({ bidirectional: direction === 'rtl', children });
}
