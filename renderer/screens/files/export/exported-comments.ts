import { diagramRemarksIn } from '../../../../src/markdown/diagrams.ts';
import { hasRightToLeft } from '../../../../src/markdown/direction.ts';
import { escapeHtml } from '../../../../src/markdown/html.ts';
import { isCriticMark, partsOfComment, passageText, type CommentPart } from '../../../../src/markdown/note-comments.ts';
import type { ParsedNote } from '../../../../src/markdown/parsed-note.ts';
import { readableComment } from '../../../../src/markdown/readable-comments.ts';
import { suggestsRemark } from '../../../../src/markdown/remarks.ts';
import { VisibleText } from '../../../../src/markdown/visible-text.ts';
import { threadsOf } from '../../../../src/text/comment-threads.ts';
import { criticMarkAt, type CriticMark, type NoteComment } from '../../../../src/notes/text/critic-marks.ts';
import { runToCompletion } from '../../../../src/notes/text/run-to-completion.ts';
import { addUrlScheme } from '../../../../src/markdown/addresses.ts';

export interface CommentStrings {
  readonly heading: string;
  time(atMs: number): string;
}

export interface ExportedComments {
  /** Returns the HTML reference number for the thread whose comments start at `position`. */
  readonly comment: (position: number) => string;
  readonly list: string;
}

/** Renders threads as numbered endnotes, because a printed page has no room for cards. */
export function exportedComments(note: ParsedNote, words: CommentStrings): ExportedComments {
  const threads = threadsWithoutRemarks(note);
  if (threads.length === 0) return { comment: () => '', list: '' };
  const shown = new VisibleText(note, undefined, ['Comment'], diagramRemarksIn(note));
  const numbers = new Map<number | undefined, string>();
  const items = threads.map(({ comments, places }, index) => {
    for (const { tail } of places)
      numbers.set(tail.find(({ type }) => type === 'comment')?.from, `<sup><mark>[${index + 1}]</mark></sup>`);
    const passage = escapeHtml(passageText(shown, places[0]));
    const paragraphs = comments.map((comment) => paragraphOf(comment, words));
    return `<li>${passage === '' ? '' : `<mark>${passage}</mark>`}${paragraphs.join('')}</li>\n`;
  });
  return {
    comment: (position) => numbers.get(position) ?? '',
    list: `<section>\n<hr>\n<h2>${escapeHtml(words.heading)}</h2>\n<ol>\n${items.join('')}</ol></section>\n`,
  };
}

/** Leaves out the threads inside remarks, and the suggestions that add or quote one. */
function threadsWithoutRemarks(note: ParsedNote) {
  const marks: CriticMark[] = [];
  note.tree.iterate({
    enter(node) {
      if (isCriticMark(node.name)) marks.push(criticMarkAt(node.from, note.textOf(node)));
      return node.name !== 'Comment';
    },
  });
  return threadsOf(marks).threads.flatMap((thread) => {
    const comments = thread.comments.filter(({ source }) => !runToCompletion(suggestsRemark(source)));
    return comments.length === 0 ? [] : { ...thread, comments };
  });
}

function paragraphOf({ signature, text }: NoteComment, words: CommentStrings): string {
  const atMs = Date.parse(signature?.time ?? '');
  const time = atMs > 0 ? ` <small>${escapeHtml(words.time(atMs))}</small>` : '';
  // A `dir` attribute isolates the name, which would otherwise reorder the date.
  const direction = hasRightToLeft(signature?.name ?? '') ? ' dir="auto"' : '';
  const head = signature === null ? '' : `<strong${direction}>${escapeHtml(signature.name)}</strong>${time}<br>`;
  return `<p>${head}${partsOfComment(readableComment(text)).map(htmlOf).join('')}</p>`;
}

function htmlOf({ text, isAddress }: CommentPart): string {
  const html = escapeHtml(text).replaceAll('\n', '<br>');
  return isAddress ? `<a href="${escapeHtml(addUrlScheme(text))}" rel="noreferrer">${html}</a>` : html;
}
