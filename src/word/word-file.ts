/**
 * Exports notes as one Word file. The `docx` library is large, so only load this file on demand.
 *
 * The writers in `writer/` walk each note's syntax tree and add to the document's shared parts: links, lists,
 * footnotes, pictures and comments. Threads become Word comments, suggestions become tracked changes where possible,
 * and anything that Word cannot represent is counted as a loss. For importing, see `word-note.ts` and
 * `review/plan-review.ts`.
 */
import { Document, Footer, Packer, PageNumber, Paragraph, TextRun, type ParagraphChild } from 'docx';
import { directionOf } from '../markdown/direction.ts';
import { parseForDocument } from '../markdown/for-others.ts';
import { fingerprintProperties } from './fingerprints.ts';
import type { WordFile, WordLossKind, WordNote, WordSource } from './types.ts';
import { DocumentAnnotations } from './writer/annotations.ts';
import { noteToBlocks } from './writer/blocks.ts';
import { DocumentComments } from './writer/comments.ts';
import { DocumentFootnotes } from './writer/footnotes.ts';
import { DocumentLinks } from './writer/links.ts';
import { DocumentLists } from './writer/lists.ts';
import { LossTally } from './writer/losses.ts';
import { DocumentPictures } from './writer/pictures.ts';
import { hyperlink, textRuns, xmlText, type RunFormat } from './writer/runs.ts';
import { DocumentSize } from './writer/size.ts';
import { colours, pageOf, styleIds, styles } from './writer/styles.ts';

/** Each note begins on a new page. Several notes get a list of their titles first. Throws TooLargeForWordError. */
export async function buildWordFile(source: WordSource): Promise<WordFile> {
  const notes = source.notes.map((note) => ({ ...note, ...parseForDocument(note.text, source.hasComments) }));
  const losses = new LossTally();
  const links = new DocumentLinks(notes, source.links);
  const annotations = new DocumentAnnotations();
  const comments = new DocumentComments(source.hasComments, annotations);
  const footnotes = new DocumentFootnotes();
  const lists = new DocumentLists();
  const size = new DocumentSize();
  const pictures = new DocumentPictures(source, size);

  const contents = notes.length === 1 ? [] : contentsOf(source, links);
  const bodies = notes.flatMap(({ parsed, removed, ...note }) => {
    const lose = (kind: WordLossKind): void => losses.add(kind, note);
    for (const kind of removed) lose(kind);
    if (note.hadTitleRemark) lose('remarks');
    const ownFootnotes = footnotes.within(parsed);
    const scope = {
      note: parsed,
      links: links.within(note.note),
      ...comments.within(parsed, ownFootnotes, lose),
      annotations,
      footnotes: ownFootnotes,
      lists,
      pictures,
      size,
      lose,
    };
    return [titleOf(note, links, contents.length > 0), ...noteToBlocks(scope)];
  });

  const document = new Document({
    title: xmlText(source.title),
    creator: '',
    lastModifiedBy: '',
    customProperties: fingerprintProperties(annotations.fingerprints),
    features: { trackRevisions: source.hasComments },
    styles,
    comments: { children: comments.all },
    footnotes: footnotes.all,
    sections: [
      {
        properties: { page: pageOf(source.paper) },
        footers: { default: pageNumber() },
        children: [...contents, ...bodies],
      },
    ],
  });
  return { bytes: new Uint8Array(await Packer.toArrayBuffer(document)), losses: losses.all };
}

function pageNumber(): Footer {
  const number = new TextRun({ children: [PageNumber.CURRENT], size: '9pt', color: colours.muted });
  return new Footer({ children: [new Paragraph({ alignment: 'center', children: [number] })] });
}

function contentsOf({ title, notes }: WordSource, links: DocumentLinks): Paragraph[] {
  const entries = notes.map((entry) => {
    const { bidirectional, children } = lineOf(entry.title, { style: styleIds.link });
    const link = hyperlink(links.targetOf(entry.note), children);
    return new Paragraph({ style: styleIds.listItem, bidirectional, children: [link] });
  });
  return [new Paragraph({ style: styleIds.title, ...lineOf(title) }), ...entries];
}

function titleOf({ note, title }: WordNote, links: DocumentLinks, pageBreakBefore: boolean): Paragraph {
  const { bidirectional, children } = lineOf(title);
  const bookmark = links.bookmarkOf(note);
  return new Paragraph({ style: styleIds.title, pageBreakBefore, bidirectional, children: [bookmark, ...children] });
}

function lineOf(text: string, format: RunFormat = {}): { bidirectional: boolean; children: ParagraphChild[] } {
  const direction = directionOf(text) ?? 'ltr';
  return { bidirectional: direction === 'rtl', children: textRuns(text, format, direction) };
}
