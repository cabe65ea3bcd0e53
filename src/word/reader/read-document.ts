import { writeCell } from '../../markdown/writing/write-markdown.ts';
import { fingerprintProperty } from '../fingerprints.ts';
import { BlockReader, flattenBlocks, withoutTrackedSplits } from './blocks.ts';
import { bodyTextAmongHeadings } from './body-text.ts';
import { attributionOf, textOfSpans, type WordBlock, type WordComment, type WordDocument } from './document.ts';
import { pageFill } from './fills.ts';
import { coveredDrawings } from './layers.ts';
import { WordNumbering } from './numbering.ts';
import { UnreadableWordFileError, WordParts, type WordArchive, type WordPart } from './parts.ts';
import { hasContent, hasVisibleParts, SpanReader, type ReadingScope } from './spans.ts';
import { WordStyles } from './styles.ts';
import { childAt, findAll, indexBy, valueAt, type WordElement } from './xml.ts';

interface DocumentSource {
  readonly main: WordPart;
  readonly body: WordElement;
  readonly styles: WordStyles;
  readonly numbering: WordElement | undefined;
  readonly footnoteParts: readonly WordPart[];
}

/** Throws OversizedWordFileError, UnreadableWordFileError, and other errors if the archive is not an intact Word document. */
export async function readDocument(archive: WordArchive): Promise<WordDocument> {
  const parts = new WordParts(archive);
  const root = await parts.read('');
  const [main] = await parts.relatedTo(root, 'officeDocument');
  const body = childAt(main?.root, 'body');
  if (main === undefined || body === undefined) throw new Error('The archive contains no Word document.');
  const xmlOf = async (type: string, owner = main) => (await parts.relatedTo(owner, type))[0]?.root;

  const source: DocumentSource = {
    main,
    body,
    styles: new WordStyles(await xmlOf('styles')),
    numbering: await xmlOf('numbering'),
    footnoteParts: await parts.relatedTo(main, 'footnotes', 'endnotes'),
  };
  // A link can precede its heading, whose address depends on its computed number. Such links take a second pass.
  const first = readBody(source, new Map());
  const { headings } = first.scope;
  const needsSecondPass = headings.size > 0 && first.scope.simplified.has('links');
  const { scope, blocks, footnotes } = needsSecondPass ? readBody(source, headings) : first;

  const { pictures, pendingPictures, simplified } = scope;
  const hasLosses = simplified.has('objects') || simplified.has('unknown-content');
  if (hasLosses && !blocks.some(showsAnything)) throw new UnreadableWordFileError();
  if (footnotes.length > 0 && hasOwnFootnoteMarks(body)) simplified.add('numbering');
  const margins = await parts.relatedTo(main, 'header', 'footer');
  if (margins.some((part) => part.root !== undefined && hasVisibleParts(part.root)))
    simplified.add('headers-and-footers');

  const threading = findAll(await xmlOf('commentsExtended'), 'commentEx');
  if (threading.some(({ attributes }) => attributes.done === '1')) simplified.add('resolved-comments');
  const [commentPart] = await parts.relatedTo(main, 'comments');
  if (findAll(commentPart?.root, 'drawing', 'pict').length > 0) simplified.add('objects');
  const comments = commentPart === undefined ? [] : commentsOf(commentPart, threading, scope);
  const exported = fingerprintsIn(await xmlOf('custom-properties', root));
  return { blocks, footnotes, comments, pictures, pendingPictures, simplified, exported };
}

function readBody(
  { main, body, styles, numbering, footnoteParts }: DocumentSource,
  headings: ReadingScope['headings'],
) {
  const unreadFootnotes = footnotesIn(footnoteParts);
  const footnotes: WordBlock[][] = [];
  const page = { tracking: {}, backdrop: pageFill(main.root) };
  const scope: ReadingScope = {
    styles,
    numbering: { original: new WordNumbering(numbering, styles), accepted: new WordNumbering(numbering, styles) },
    bodyText: bodyTextAmongHeadings(body, styles),
    coveredDrawings: coveredDrawings(body),
    headings,
    pictures: new Map(),
    pendingPictures: [],
    simplified: new Set(),
    footnote({ name, attributes }, { inserted }) {
      const key = `${name} ${attributes.id}`;
      const found = unreadFootnotes.get(key);
      if (found === undefined) {
        scope.simplified.add('unknown-content');
        return '';
      }
      unreadFootnotes.delete(key);
      const blocks = new BlockReader(scope, found.part).read(found.element, page);
      if (inserted === undefined) return `[^${footnotes.push(withoutTrackedSplits(blocks))}]`;
      // A suggestion changes only one place, so a suggested footnote is written inline.
      const runs = flattenBlocks(blocks).flatMap((span) => (span.type === 'run' && !span.deleted ? span.run : []));
      return `^[${writeCell([{ type: 'paragraph', runs }], scope.pictures)}]`;
    },
  };
  return { scope, footnotes, blocks: withoutTrackedSplits(new BlockReader(scope, main).read(body, page)) };
}

const showsAnything = (block: WordBlock): boolean =>
  block.type === 'table' ? block.rows.some(({ cells }) => cells.some(hasContent)) : hasContent(block.spans);

/**
 * Whether the document's footnote marks differ from a note's, which numbers footnotes and endnotes in a single sequence
 * from 1.
 */
function hasOwnFootnoteMarks(body: WordElement): boolean {
  const defaults = { numFmt: 'decimal', numStart: '1', numRestart: 'continuous' };
  return findAll(body, 'footnotePr', 'footnoteReference', 'endnoteReference').some(
    (element) =>
      element.name === 'endnoteReference' ||
      element.attributes.customMarkFollows === '1' ||
      Object.entries(defaults).some(([name, value]) => (valueAt(element, name) ?? value) !== value),
  );
}

/** Indexes footnotes and endnotes by the element name and ID of their references. */
function footnotesIn(parts: readonly WordPart[]) {
  const all = parts.flatMap((part) => findAll(part.root, 'footnote', 'endnote').map((element) => ({ part, element })));
  return new Map(all.map((each) => [`${each.element.name}Reference ${each.element.attributes.id}`, each]));
}

/** Reads the comments. `threading` holds the reply structure, which identifies each comment by its last paragraph. */
function commentsOf(part: WordPart, threading: readonly WordElement[], scope: ReadingScope): WordComment[] {
  const elements = findAll(part.root, 'comment');
  const reader = new SpanReader(scope, part);
  const textOf = (paragraph: WordElement): string => {
    const spans = reader.read(paragraph, { tracking: {}, paragraph: childAt(paragraph, 'pPr') });
    return textOfSpans(spans.flatMap((span) => (span.type === 'run' && span.deleted === undefined ? span : [])));
  };
  const keyOf = (comment: WordElement): string => findAll(comment, 'p').at(-1)?.attributes.paraId ?? '';
  const ids = new Map(elements.map((comment) => [keyOf(comment), comment.attributes.id]));
  const links = indexBy(threading, 'paraId');
  return elements.map((comment) => {
    const parentKey = links.get(keyOf(comment))?.attributes.paraIdParent;
    const parent = parentKey === undefined ? null : ids.get(parentKey);
    return {
      ...attributionOf(comment),
      id: comment.attributes.id ?? '',
      parent: threading.length === 0 ? undefined : parent,
      text: findAll(comment, 'p').map(textOf).join('\n').trim(),
    };
  });
}

function fingerprintsIn(properties: WordElement | undefined): Set<string> {
  const own = findAll(properties, 'property').filter((each) => each.attributes.name?.startsWith(fingerprintProperty));
  return new Set(own.flatMap(({ children }) => children[0]?.text.split(' ') ?? []));
}
