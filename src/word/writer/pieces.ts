/** The content of a paragraph as plain data, so that two wordings can be compared before they become runs. */
import { ImportedXmlComponent, type ParagraphChild, type XmlComponent } from 'docx';
import type { Direction } from '../../markdown/direction.ts';
import type { CommentSignature } from '../../notes/text/critic-marks.ts';
import { objectPlaceholder } from '../plain-text.ts';
import type { NoteScope } from './note-scope.ts';
import { hyperlink, isChinese, textRuns, type HyperlinkTarget, type RunFormat } from './runs.ts';

export type PieceContent =
  | { readonly type: 'text'; readonly text: string; readonly format: RunFormat }
  /** A picture, equation or footnote number, with its Markdown `source`. */
  | { readonly type: 'object'; readonly child: XmlComponent; readonly source: string }
  /** A zero-width marker for the start or end of a comment. */
  | { readonly type: 'anchor'; readonly child: XmlComponent };

export type ParagraphPiece = PieceContent & {
  readonly link: HyperlinkTarget | null;
  readonly change?: { readonly type: 'ins' | 'del'; readonly signature: CommentSignature | null };
};

export function paragraphChildrenOf(
  pieces: readonly ParagraphPiece[],
  direction: Direction,
  { annotations, size }: NoteScope,
): ParagraphChild[] {
  const isInChinese = isChinese(pieces.map((piece) => (piece.type === 'text' ? piece.text : ' ')).join(''));

  function write(piece: ParagraphPiece): XmlComponent[] {
    const { change } = piece;
    const context = { isInChinese, isDeleted: change?.type === 'del' };
    const runs = piece.type === 'text' ? textRuns(piece.text, piece.format, direction, context) : [piece.child];
    size.addElements(runs.length);
    if (change === undefined) return runs;
    const { id, author, time } = annotations.add(
      change.signature,
      change.type,
      piece.type === 'text' ? piece.text : objectPlaceholder,
    );
    const attributes = { 'w:id': id, 'w:author': author, ...(time !== undefined && { 'w:date': time }) };
    const tracked = new ImportedXmlComponent(`w:${change.type}`, attributes);
    for (const run of runs) tracked.push(run);
    return [tracked];
  }

  return byLink(pieces).flatMap(({ link, linked }) => {
    // The library's types only cover its own elements.
    const children = linked.flatMap(write) as ParagraphChild[];
    return link === null ? children : hyperlink(link, children);
  });
}

/** Groups consecutive pieces that have the same link target, or none. */
function byLink(pieces: readonly ParagraphPiece[]) {
  const groups: { readonly link: HyperlinkTarget | null; readonly linked: ParagraphPiece[] }[] = [];
  for (const piece of pieces) {
    const last = groups.at(-1);
    if (last !== undefined && JSON.stringify(last.link) === JSON.stringify(piece.link)) last.linked.push(piece);
    else groups.push({ link: piece.link, linked: [piece] });
  }
  return groups;
}
