/** Serialises a paragraph's runs as Markdown that renders to exactly their text. */
import { isBetweenPrices } from '../grammar/prices.ts';
import { ParsedNote } from '../parsed-note.ts';
import { VisibleText } from '../visible-text.ts';
import type { Mark, Picture, Run } from './content.ts';

/** The address of each picture that a note can show. */
export type PictureUrls = ReadonlyMap<Picture, string>;

/** A character, or a run that cannot be divided. */
interface Piece {
  readonly type: Run['type'];
  readonly text: string;
  readonly address?: string;
  /** The formatting that encloses this piece: style marks and any link URL. */
  readonly wrappers: readonly string[];
}

const delimiters: ReadonlyMap<string, readonly [open: string, close: string]> = new Map<Mark, [string, string]>([
  ['struck', ['~~', '~~']],
  ['highlighted', ['==', '==']],
  ['bold', ['**', '**']],
  ['italic', ['*', '*']],
  ['raised', ['<sup>', '</sup>']],
  ['lowered', ['<sub>', '</sub>']],
]);

/**
 * Markdown doesn't allow delimiters everywhere, and backslashes make a note hard to edit. We therefore try several
 * serialisations, from the cleanest to the safest, and use the first that parses back to the right text.
 */
export function writeRuns(runs: readonly Run[], addresses: PictureUrls): string {
  const pieces = piecesOf(runs, addresses);
  const text = pieces.map((piece) => (piece.type === 'footnote' ? shownTextOf(piece.text) : piece.text)).join('');
  const isPlain = pieces.every(({ type, wrappers }) => type === 'text' && wrappers.length === 0);
  if (isPlain && !/[\\`*_[<&~=%$^{]/.test(text)) return protectLines(text);
  const attempts = [
    () => write(pieces, protectHidden),
    () => write(pieces, escape),
    () => write(withinWords(pieces), escape),
    () => write(without(withinWords(pieces), ['bold', 'italic', 'highlighted']), escape),
  ];
  for (const attempt of attempts) {
    const markdown = protectLines(attempt());
    if (squeezed(shownTextOf(markdown)) === squeezed(text)) return markdown;
  }
  return protectLines(write(apart(pieces), escape));
}

const shownTextOf = (markdown: string): string => new VisibleText(ParsedNote.of(markdown)).text;
const squeezed = (text: string): string => text.replace(/\s+/g, ' ').trim();

function piecesOf(runs: readonly Run[], addresses: PictureUrls): Piece[] {
  const pieces: Piece[] = [];
  for (const run of runs) {
    const wrappers = [...(run.link === null ? [] : [run.link]), ...run.marks];
    const last = pieces.at(-1);
    if (run.type === 'picture') pieces.push(...picturePieces(run.picture, addresses.get(run.picture), wrappers));
    else if (run.type === 'text' || run.text.trim() === '') pieces.push(...characters(run.text, wrappers));
    // Merge adjacent code spans, or their backticks would run together.
    else if (run.type === 'code' && last?.type === 'code')
      pieces.splice(-1, 1, { ...last, text: last.text + run.text });
    else pieces.push({ type: run.type, text: run.text, wrappers });
  }
  return pieces;
}

const characters = (text: string, wrappers: readonly string[]): Piece[] =>
  Array.from(text.replaceAll('\u00a0', ' '), (character) => ({ type: 'text', text: character, wrappers }));

/** Converts a picture. The app never loads web images, so one inside a link would only obscure the link. */
function picturePieces({ description }: Picture, address: string | undefined, wrappers: readonly string[]): Piece[] {
  const isStored = address?.startsWith('attachments/') === true;
  if (address === undefined || (!isStored && description !== '' && wrappers.some(isLink)))
    return characters(description === '' ? '' : `${description} `, wrappers);
  return [{ type: 'picture', text: isStored ? description : description || address, address, wrappers: [] }];
}

const isLink = (wrapper: string): boolean => !delimiters.has(wrapper);
const isSpace = (piece: Piece): boolean => piece.type === 'text' && /\s/.test(piece.text);

/** Applies each wrapper to the longest possible span. A span never starts or ends with a space, or crosses a line break. */
function write(pieces: readonly Piece[], protect: (text: string) => string, outer: readonly string[] = []): string {
  let markdown = '';
  let text = '';
  const add = (part: string): void => {
    markdown += protect(text).replace(/!$/, part.startsWith('[') ? '\\!' : '!') + part;
    text = '';
  };
  for (let at = 0, piece = pieces[0]; piece !== undefined; piece = pieces[at]) {
    const open = isSpace(piece) ? [] : piece.wrappers.filter((wrapper) => !outer.includes(wrapper));
    const stretches = open.map((wrapper) => ({ wrapper, end: endOf(wrapper, pieces, at) }));
    const [longest] = stretches.sort((a, b) => b.end - a.end);
    if (longest !== undefined) {
      const { wrapper, end } = longest;
      add(wrap(wrapper, write(pieces.slice(at, end), protect, [...outer, wrapper])));
    } else if (piece.type === 'text') text += piece.text;
    else add(writePiece(piece));
    at = longest?.end ?? at + 1;
  }
  add('');
  return markdown;
}

function endOf(wrapper: string, pieces: readonly Piece[], start: number): number {
  let end = start;
  for (let at = start, piece = pieces[at]; piece !== undefined && piece.text !== '\n'; piece = pieces[++at]) {
    if (!piece.wrappers.includes(wrapper)) break;
    if (!isSpace(piece)) end = at + 1;
  }
  return end;
}

function wrap(wrapper: string, inner: string): string {
  const [open, close] = delimiters.get(wrapper) ?? (inner === wrapper ? ['', ''] : ['[', `](${wrapper})`]);
  // `[!` would begin a callout.
  return open + (open === '[' ? inner.replace(/^!(?!\[)/, '\\!') : inner) + close;
}

function writePiece({ type, text, address = '' }: Piece): string {
  if (type === 'footnote') return text;
  if (type === 'formula') return isBetweenPrices(text) ? `\${}${text}$` : `$${text}$`;
  if (type === 'picture') return `![${text === address ? '' : escape(text).replaceAll('|', '\\|')}](${address})`;
  const fence = '`'.repeat(longestRun(text, /`+/g) + 1);
  const space = /^`|`$|^ .* $/.test(text) ? ' ' : '';
  return fence + space + text + space + fence;
}

export const longestRun = (text: string, pattern: RegExp): number =>
  (text.match(pattern) ?? []).reduce((most, { length }) => Math.max(most, length), 0);

/** Escapes text that an export would omit, and delimiters that could pair with one in the next cell. */
const protectHidden = (text: string): string =>
  text.replace(/`|\[(?=\[)|(?<=!)\[|%(?=%)|<(?=!--)|\{(?=>>|==)|(?<=^|\s)\^(?=[\w-]+ *$)/gm, '\\$&');

/** Escapes Markdown syntax, except for an underscore within a word or a symbol between spaces. */
const escape = (text: string): string =>
  text.replace(/[\\`*_[\]<&~=%$^{]/g, (sign, at: number) => {
    const around = text.slice(Math.max(0, at - 1), at + 2);
    return /^[\p{L}\p{N}][_=][\p{L}\p{N}]$|^ [*_<&~=%^] $/u.test(around) ? sign : `\\${sign}`;
  });

/** Keeps a line from becoming a heading, an item, a quote, a table or code. */
function protectLines(markdown: string): string {
  const lines = markdown.split('\n').map((line) =>
    line
      .trim()
      .replace(
        /^(?=#{1,6}(?:\s|$)|[-+*](?:\s|$)|>|[-=_|:\s]+$|\*[* ]+$|```[^`]*$|~~~|\$\$|\[[^\]]*\]:|\[[ xX]\](?!\()|\[!(?!\[))/,
        '\\',
      )
      .replace(/^(\d{1,9})([.)](?:\s|$))/, '$1\\$2'),
  );
  return lines
    .join('\n')
    .replace(/\n{3,}/g, '\n\n')
    .trim();
}

/** Moves leading and trailing punctuation out of formatted spans, because `a**(b)**c` doesn't parse as bold. */
function withinWords(pieces: readonly Piece[]): Piece[] {
  const result = [...pieces];
  for (const order of [[...result.keys()], [...result.keys()].reverse()]) {
    let before: readonly string[] = [];
    for (const at of order) {
      const piece = result[at];
      if (piece === undefined) continue;
      const isEdge = piece.type === 'text' && !/[\p{L}\p{N}]/u.test(piece.text);
      const stays = (wrapper: string): boolean => before.includes(wrapper) || !needsWord(wrapper);
      before = isEdge ? piece.wrappers.filter(stays) : piece.wrappers;
      result[at] = { ...piece, wrappers: before };
    }
  }
  return result;
}

const needsWord = (wrapper: string): boolean => /^[*~=]/.test(delimiters.get(wrapper)?.[0] ?? '');

const without = (pieces: readonly Piece[], marks: readonly string[]): Piece[] =>
  pieces.map((piece) => ({ ...piece, wrappers: piece.wrappers.filter((wrapper) => !marks.includes(wrapper)) }));

/**
 * Surrounds formulas and strikethrough with spaces, so that they always parse. Their meaning matters more than an extra
 * space.
 */
function apart(pieces: readonly Piece[]): Piece[] {
  const result: Piece[] = [];
  for (const piece of without(pieces, ['bold', 'italic', 'highlighted'])) {
    const last = result.at(-1);
    if (last !== undefined && !isSpace(last) && !isSpace(piece)) {
      const isEdge = last.wrappers.includes('struck') !== piece.wrappers.includes('struck');
      const wrappers = last.wrappers.filter((wrapper) => piece.wrappers.includes(wrapper));
      if (isEdge || last.type === 'formula' || piece.type === 'formula') result.push(...characters(' ', wrappers));
    }
    result.push(piece);
  }
  return result;
}
