import { imageAt } from '../../../src/api/attachments/attachments.ts';
import { escapeHtml, partHtml, type HtmlTarget } from '../../../src/markdown/html.ts';
import { isFootnoteLabel } from '../../../src/markdown/labels.ts';
import { openableUrlAt } from '../../../src/markdown/addresses.ts';
import { definitionsOutside } from '../paste/references/copied-passage.ts';
import { picturePlaceholder } from './clipboard-claim.ts';
import { SelectedPart } from './selected-part.ts';

export interface CopiedPicture {
  readonly type: 'attachment' | 'diagram';
  /** An attachment's name, or a diagram's source. */
  readonly source: string;
  /** In pixels, if the note specifies one. */
  readonly width: number | null;
  /** The HTML for the `alt` attribute, for the caption, and for the place of a picture that is left out. */
  readonly description: string;
  readonly caption: string;
  readonly fallback: string;
}

export interface EmbeddedImage {
  readonly dataUrl: string;
  /** The size in a note without a specified width. */
  readonly width: number;
  readonly height: number;
}

/** For all images of one passage. Mail servers commonly refuse much more. */
export const maxEmbeddedBytes = 10 * 2 ** 20;

/** The width of a note's text, in pixels. Mail programs show a photo at its full size unless told otherwise. */
const maxShownWidth = 640;

const attachedImage = /<img src="([^"]*)" alt="([^"]*)"(?: width="(\d+)")?[^>]*><span class="caption">(.*?)<\/span>/gs;

/**
 * Renders a passage like the export, but for pasting into apps that get no style sheet or files. The note's text is
 * escaped, so every tag matched here comes from the renderer.
 */
export class ClipboardHtml {
  readonly pictures: CopiedPicture[] = [];
  /** Has a `<picture 0>` in the place of each picture. */
  readonly #html: string;

  constructor(part: SelectedPart) {
    const target: HtmlTarget = {
      linkTo: openableUrlAt,
      linkToNote: () => null,
      showsImage: (address) => imageAt(address) !== null,
      formula: (tex) => `<code>${escapeHtml(tex)}</code>`,
      diagram: (source, code) => {
        const fallback = code.replace(/<small>[^<]*<\/small>|%%(?!\{)[^\n<]*/g, '');
        return `<div>${this.#add({ type: 'diagram', source, width: null, description: '', caption: '', fallback })}</div>\n`;
      },
      idPrefix: '',
    };
    const html = [part, ...footnotesOf(part)].map((each) => partHtml(each, target)).join('');
    this.#html = withoutStyleSheet(
      html.replace(attachedImage, (_image, address: string, description: string, width?: string, caption = '') =>
        this.#add({
          type: 'attachment',
          source: imageAt(address) ?? '',
          width: width === undefined ? null : Number(width),
          description,
          caption: String(caption),
          fallback: String(caption) === '' ? picturePlaceholder : `[${String(caption)}]`,
        }),
      ),
    );
  }

  /** True for a selection within a remark or an address, which HTML does not show. */
  get isEmpty(): boolean {
    return this.#html.replace(/<(?!picture|hr|table)[^>]*>/g, '').trim() === '';
  }

  write(images: readonly (EmbeddedImage | null)[] = []): string {
    return this.#html.replace(/<picture (\d+)>/g, (_place, index: string) => {
      const picture = this.pictures[Number(index)];
      const image = images[Number(index)] ?? null;
      if (picture === undefined || image === null) return picture?.fallback ?? '';
      const caption = picture.caption === '' ? '' : `<br><small>${picture.caption}</small>`;
      return imageTag(image, ` alt="${picture.description}"`, picture.width) + caption;
    });
  }

  #add(picture: CopiedPicture): string {
    return `<picture ${this.pictures.push(picture) - 1}>`;
  }
}

export function imageTag(image: EmbeddedImage, attributes: string, wantedWidth: number | null = null): string {
  const width = Math.min(wantedWidth ?? image.width, maxShownWidth);
  const height = Math.max(1, Math.round((width * image.height) / image.width));
  return `<img src="${image.dataUrl}" width="${width}" height="${height}"${attributes}>`;
}

/** The footnotes that the passage refers to, but does not contain. */
function footnotesOf({ state, note, nodes, content }: SelectedPart): SelectedPart[] {
  if (!nodes.some(({ name }) => name === 'FootnoteReference')) return [];
  return definitionsOutside(note, content)
    .filter(isFootnoteLabel)
    .map(({ node }) => new SelectedPart(state, note, node));
}

function withoutStyleSheet(html: string): string {
  return html
    .replaceAll('<table>', '<table border="1" cellpadding="6" style="border-collapse:collapse">')
    // Many programs ignore an item's own number.
    .replace(/<ol(?=(?: dir="\w+")?><li(?: dir="\w+")? value="(\d+)")/g, '<ol start="$1"')
    .replace(/(?<=<li(?: dir="\w+")?) class="task"/g, ' style="list-style:none"')
    .replace(/<span class="box">(✓?)<\/span>/g, (_box, tick) => (tick === '' ? '☐ ' : '☑ '))
    .replace(/<(\/?)(mark|del|details|summary)\b[^>]*>/g, olderTag)
    .replace(/<p class="callout-title[^"]*"/g, '<p style="font-weight:bold"')
    .replace(/(?<=<pre>)<small>[^<]*<\/small>/g, '')
    .replace(/(?<=<div[^<>]* class="footnote">)(<sup>\d*<\/sup> )(<p[^>]*>)/g, '$2$1')
    .replace(/<pre>.*?<\/pre>|<[^>]*>|(?<=<br>\n) +| {2,}/gs, keptSpaces)
    .replace(/<(t[dh])\b([^>]*)>(.*?)<\/\1>/gs, spreadsheetCell)
    // Unwrap a single paragraph, so that it is pasted inline.
    .replace(/^<p(?: dir="rtl")?>((?:(?!<\/p>).)*)<\/p>\s*$/s, '$1');
}

/** LibreOffice drops the text of an element that it does not know. */
const olderTags: Readonly<Record<string, readonly [name: string, attributes: string]>> = {
  mark: ['span', ' style="background:#fff3a3"'],
  del: ['s', ''],
  details: ['div', ''],
  summary: ['div', ' style="font-weight:bold"'],
};

function olderTag(_tag: string, slash: string, element: string): string {
  const [name = element, attributes = ''] = olderTags[element] ?? [];
  return slash === '' ? `<${name}${attributes}>` : `</${name}>`;
}

/** HTML would collapse an indent or a run of spaces. */
const keptSpaces = (match: string): string =>
  match.startsWith('<') ? match : '&nbsp;'.repeat(Math.max(1, match.length - 1)) + (match.length > 1 ? ' ' : '');

/** The only content that every spreadsheet shows unchanged in every locale. From 12 digits, Excel shows an exponent. */
const wholeNumber = /^(?:0|-?[1-9]\d{0,10})$/;

/**
 * Marks a cell as text, because a spreadsheet would otherwise run `=1+1`, shorten `007` and turn `3.4` into a date. Calc
 * reads `sdnum`, and Excel reads `mso-number-format`.
 */
function spreadsheetCell(cell: string, name: string, attributes: string, content: string): string {
  if (wholeNumber.test(content.replace(/<[^>]*>/g, '').trim())) return cell;
  const [style = '', declarations] = / style="([^"]*)"/.exec(attributes) ?? [];
  const styles = [declarations, String.raw`mso-number-format:'\@'`].filter(Boolean).join('; ');
  return `<${name}${attributes.replace(style, '')} sdnum="1033;0;@" style="${styles}">${content}</${name}>`;
}
