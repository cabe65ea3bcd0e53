import { slugOf } from '../../notes/markdown/places.ts';
import { writeCell } from '../../notes/markdown/writing/write-markdown.ts';
import { fingerprintProperty } from '../fingerprints.ts';
import { BlockReader, flattened, withoutTrackedSplits } from './blocks.ts';
import { attributionOf, type WordBlock, type WordComment, type WordDocument } from './document.ts';
import { WordNumbering } from './numbering.ts';
import { WordParts, type WordArchive, type WordPart } from './parts.ts';
import type { ReadingScope } from './spans.ts';
import { WordStyles } from './styles.ts';
import { childAt, findAll, indexBy, plainTextOf, type WordElement } from './xml.ts';

/** Throws OversizedWordFileError, and other errors if the archive is not an intact Word document. */
export async function readDocument(archive: WordArchive): Promise<WordDocument> {
  const parts = new WordParts(archive);
  const root = await parts.read('');
  const [main] = await parts.relatedTo(root, 'officeDocument');
  const body = childAt(main?.root, 'body');
  if (main === undefined || body === undefined) throw new Error('The archive contains no Word document.');
  const xmlOf = async (type: string, owner = main) => (await parts.relatedTo(owner, type))[0]?.root;

  const styles = new WordStyles(await xmlOf('styles'));
  const unreadFootnotes = footnotesIn(await parts.relatedTo(main, 'footnotes', 'endnotes'));
  const footnotes: WordBlock[][] = [];
  const scope: ReadingScope = {
    styles,
    numbering: new WordNumbering(await xmlOf('numbering')),
    headings: headingAddresses(body, styles),
    pictures: new Map(),
    simplified: new Set(),
    footnote({ name, attributes }, { inserted }) {
      const key = `${name} ${attributes.id}`;
      const found = unreadFootnotes.get(key);
      if (found === undefined) return '';
      unreadFootnotes.delete(key);
      const blocks = new BlockReader(scope, found.part).read(found.element);
      if (inserted === undefined) return `[^${footnotes.push(withoutTrackedSplits(blocks))}]`;
      // A suggestion changes only one place, so a suggested footnote is written inline.
      const runs = flattened(blocks).flatMap((span) => (span.type === 'run' && !span.deleted ? span.run : []));
      return `^[${writeCell([{ type: 'paragraph', runs }], scope.pictures)}]`;
    },
  };
  const blocks = withoutTrackedSplits(new BlockReader(scope, main).read(body));

  const { pictures, simplified } = scope;
  const margins = await parts.relatedTo(main, 'header', 'footer');
  if (margins.some((part) => findAll(part.root, 't', 'delText', 'drawing').length > 0))
    simplified.add('headers-and-footers');
  const threading = findAll(await xmlOf('commentsExtended'), 'commentEx');
  if (threading.some(({ attributes }) => attributes.done === '1')) simplified.add('resolved-comments');
  const commentList = await xmlOf('comments');
  if (findAll(commentList, 'drawing', 'pict').length > 0) simplified.add('objects');
  const comments = commentsOf(findAll(commentList, 'comment'), threading);
  const exported = fingerprintsIn(await xmlOf('custom-properties', root));
  return { blocks, footnotes, comments, pictures, simplified, exported };
}

/** The keys are the name and the ID of a reference. */
function footnotesIn(parts: readonly WordPart[]) {
  const all = parts.flatMap((part) => findAll(part.root, 'footnote', 'endnote').map((element) => ({ part, element })));
  return new Map(all.map((each) => [`${each.element.name}Reference ${each.element.attributes.id}`, each]));
}

function headingAddresses(body: WordElement, styles: WordStyles): ReadingScope['headings'] {
  const addresses = new Map<string, string>();
  let bookmarks: WordElement[] = [];
  for (const element of findAll(body, 'p', 'bookmarkStart')) {
    if (element.name === 'bookmarkStart') {
      bookmarks.push(element);
      continue;
    }
    if (styles.roleOf(childAt(element, 'pPr')).type === 'heading')
      for (const { attributes } of [...bookmarks, ...findAll(element, 'bookmarkStart')])
        addresses.set(attributes.name ?? '', `#${slugOf(plainTextOf(element))}`);
    bookmarks = [];
  }
  return addresses;
}

/** `threading` identifies a comment by its last paragraph. */
function commentsOf(elements: readonly WordElement[], threading: readonly WordElement[]): WordComment[] {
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
      text: findAll(comment, 'p').map(plainTextOf).join('\n').trim(),
    };
  });
}

function fingerprintsIn(properties: WordElement | undefined): Set<string> {
  const own = findAll(properties, 'property').filter((each) => each.attributes.name?.startsWith(fingerprintProperty));
  return new Set(own.flatMap(({ children }) => children[0]?.text.split(' ') ?? []));
}
