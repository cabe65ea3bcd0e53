/**
 * Gives paragraphs their roles and list labels. Markdown can only count “1.”, “2.” and so on, so any other label becomes text. Below the
 * first level, such a paragraph is also a bullet item, which preserves its indentation.
 */
import { attributionOf, isOriginal, plainRun } from './document.ts';
import type { Attribution, ParagraphRole, RunSpan, Tracking, WordParagraph, WordSpan } from './document.ts';
import type { ListLabel } from './numbering.ts';
import type { ReadingScope } from './spans.ts';
import { childAt, type WordElement } from './xml.ts';

interface LabelledRole {
  readonly role: ParagraphRole;
  /**
   * The list label to insert as literal text, such as `(b)`. Empty if there is none, or if Markdown's own list marker
   * replaces it.
   */
  readonly label: string;
}

export const checkbox = /^[☐☑☒]/;
/**
 * Matches bullets that carry meaning, such as letters and ticks. Excludes the letter o, Word's default second-level
 * bullet.
 */
const meaningfulBullet = /^(?!o$).*[\p{L}\p{N}✓✔√✗✘×]/u;

export class ParagraphLabels {
  readonly #scope: ReadingScope;
  /** Set if a reviewer has split the next paragraph from the previous one, or joined the two. */
  #boundary: Tracking = {};

  constructor(scope: ReadingScope) {
    this.#scope = scope;
  }

  /** Call this for each paragraph in order. `mark` is the tracking of its paragraph mark. */
  next(
    element: WordElement,
    spans: readonly WordSpan[],
    mark: Tracking,
  ): Pick<WordParagraph, 'role' | 'restyled' | 'spans'> {
    const { numbering, simplified } = this.#scope;
    const properties = childAt(element, 'pPr');
    const runs = spans.filter((span) => span.type === 'run');
    // Word neither numbers nor counts a paragraph that holds only a section break.
    if (runs.length === 0 && childAt(properties, 'sectPr') !== undefined) return { role: { type: 'paragraph' }, spans };
    const isNew = runs.length > 0 && !runs.some(isOriginal);
    const change = isNew ? undefined : (childAt(properties, 'pPrChange') ?? childAt(properties, 'numPr', 'ins'));
    const former = change === undefined ? properties : childAt(change, 'pPr');
    const wanted = change && this.#roleOf(element, properties, numbering.original.next(properties, false));
    const original = this.#roleOf(element, former, numbering.original.next(former, mark.inserted === undefined));
    const accepted = this.#roleOf(element, properties, numbering.accepted.next(properties, mark.deleted === undefined));

    const tracking = this.#trackingOfLabel(runs, mark);
    const by = change && attributionOf(change);
    const isRestyled = by && wanted && JSON.stringify(wanted.role) !== JSON.stringify(original.role);
    if (by && JSON.stringify(wanted) === JSON.stringify(original)) simplified.add('tracked-formatting');
    return {
      role: original.role,
      restyled: isRestyled ? { role: wanted.role, by } : undefined,
      spans: [...this.#labelSpans(original.label, accepted.label, tracking, by), ...spans],
    };
  }

  #roleOf(element: WordElement, properties: WordElement | undefined, label: ListLabel | null): LabelledRole {
    const { styles, bodyText, simplified } = this.#scope;
    const role: ParagraphRole = bodyText.has(element) ? { type: 'paragraph' } : styles.roleOf(properties);
    if (label === null) return { role, label: '' };
    if (label.isSimplified) simplified.add('numbering');
    const { level, number, text } = label;
    const isDecoration = number === null && !meaningfulBullet.test(text) && !checkbox.test(text);
    if (role.type !== 'paragraph' && role.type !== 'quote') return { role, label: isDecoration ? '' : text };

    const item = { type: 'item', level, number, isTicked: null } as const;
    if (isDecoration || text === `${number}.`) return { role: item, label: '' };
    if (number === null && checkbox.test(text)) return { role: { ...item, isTicked: text !== '☐' }, label: '' };
    return { role: level === 0 && number !== null ? role : { ...item, number: null }, label: text };
  }

  /** A label counts as inserted or deleted if its paragraph's text is, or if the preceding paragraph mark is. */
  #trackingOfLabel(runs: readonly RunSpan[], mark: Tracking): Tracking {
    const tracking: { inserted?: Attribution | undefined; deleted?: Attribution | undefined } = {};
    for (const side of ['inserted', 'deleted'] as const) {
      const isWhole = runs.every((run) => run[side] !== undefined);
      const continued = this.#boundary[side];
      tracking[side] = (isWhole ? (runs[0] ?? mark)[side] : undefined) ?? continued;
      this.#boundary = { ...this.#boundary, [side]: isWhole && continued === undefined ? undefined : mark[side] };
    }
    return tracking;
  }

  #labelSpans(original: string, accepted: string, tracking: Tracking, restyledBy: Attribution | undefined): RunSpan[] {
    if (tracking.inserted !== undefined) return labelSpans(accepted, tracking);
    if (tracking.deleted !== undefined || original === accepted) return labelSpans(original, tracking);
    if (restyledBy !== undefined)
      return [...labelSpans(original, { deleted: restyledBy }), ...labelSpans(accepted, { inserted: restyledBy })];
    this.#scope.simplified.add('renumbering');
    return labelSpans(original, tracking);
  }
}

function labelSpans(label: string, tracking: Tracking): RunSpan[] {
  return label === '' ? [] : [{ type: 'run', run: plainRun(`${label} `), isNumbering: true, ...tracking }];
}
