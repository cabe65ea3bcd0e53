/** Lists what a drawing contains. Word writes drawings as DrawingML, as the older VML, or as both. */
import type { PictureCrop } from '../pending-pictures.ts';
import { shapeFill, type Fill } from './fills.ts';
import { childAt, findAll, type WordElement } from './xml.ts';

export interface DrawnPicture {
  readonly type: 'picture';
  readonly relationship: string | undefined;
  readonly crop: PictureCrop | null;
  /** Whether its outline, or another member of its group, conceals a part of it. */
  readonly isCovered?: boolean;
}

type DrawingPart =
  | DrawnPicture
  | { readonly type: 'text-box'; readonly content: WordElement; readonly fill?: Fill }
  /** An `object` is a shape or a chart. `filled` accompanies any shape that conceals what lies beneath it. */
  | { readonly type: 'object' | 'filled' | 'hidden' };

const closedShapes = ['wsp', 'sp', 'shape', 'rect', 'roundrect', 'oval', 'polyline', 'contentPart'];
const objects = [...closedShapes, 'line', 'arc', 'curve', 'graphicFrame', 'drawing', 'pict'];

export function drawingParts(element: WordElement, parent?: WordElement): DrawingPart[] {
  const { name, attributes } = element;
  if (isHidden(element)) return [{ type: 'hidden' }];
  if (name === 'txbxContent') return [{ type: 'text-box', content: element }];
  if (name === 'blip' || name === 'imagedata') {
    const relationship = attributes.embed ?? attributes.link ?? attributes.id;
    // WPS Office gives every shape an empty `imagedata`.
    return relationship === undefined ? [] : [{ type: 'picture', relationship, crop: cropOf(element, parent) }];
  }
  const parts = stackedParts(element);
  if (name === 'object' || (parts.length === 0 && objects.includes(name))) parts.push({ type: 'object' });
  if (parts.some(isPicture)) return hasOwnOutline(element) ? parts.map(covered) : parts;
  const fill = closedShapes.includes(name) ? shapeFill(element) : undefined;
  if (fill === undefined) return parts;
  return [...parts.map((part) => (part.type === 'text-box' ? { fill, ...part } : part)), { type: 'filled' }];
}

/** Of several versions of the same content, we read the last, which is meant for programs other than Word. */
export const shownChildren = ({ name, children }: WordElement): readonly WordElement[] =>
  name === 'AlternateContent' ? children.slice(-1) : children;

/** Reads a property from the CSS of a VML shape. */
export const styleOf = ({ attributes: { style } }: WordElement, property: string): string | undefined =>
  style && new RegExp(`(?:^|;) *${property}: *([^;]*)`).exec(style)?.[1];

export const isOpaquePart = (part: DrawingPart): boolean => isPicture(part) || part.type === 'filled';

const isPicture = ({ type }: DrawingPart): boolean => type === 'picture';
const covered = (part: DrawingPart): DrawingPart => (part.type === 'picture' ? { ...part, isCovered: true } : part);

/** Returns the parts of an element's children. In a group, each child is drawn over the earlier ones. */
function stackedParts(element: WordElement): DrawingPart[] {
  const above: (Bounds | null)[] = [];
  const fromTop = shownChildren(element)
    .toReversed()
    .map((child) => {
      const parts = drawingParts(child, element);
      if (!parts.some(isOpaquePart)) return parts;
      const bounds = boundsOf(child);
      const isCovered = parts.some(isPicture) && above.some((other) => mayOverlap(bounds, other));
      above.push(bounds);
      return isCovered ? parts.map(covered) : parts;
    });
  return fromTop.reverse().flat();
}

type Bounds = Readonly<Record<'left' | 'top' | 'width' | 'height', number>>;

/** Returns a shape's place in its group, or null if it is rotated or unknown. */
function boundsOf(shape: WordElement): Bounds | null {
  const transform = childAt(shape, 'spPr', 'xfrm') ?? childAt(shape, 'grpSpPr', 'xfrm');
  const { x = styleOf(shape, 'left') ?? 0, y = styleOf(shape, 'top') ?? 0 } =
    childAt(transform, 'off')?.attributes ?? {};
  const { cx = styleOf(shape, 'width'), cy = styleOf(shape, 'height') } = childAt(transform, 'ext')?.attributes ?? {};
  const bounds = { left: Number(x), top: Number(y), width: Number(cx), height: Number(cy) };
  const isRotated = Number(transform?.attributes.rot ?? styleOf(shape, 'rotation') ?? 0) !== 0;
  return isRotated || Object.values(bounds).some(Number.isNaN) ? null : bounds;
}

const mayOverlap = (a: Bounds | null, b: Bounds | null): boolean =>
  a === null ||
  b === null ||
  (a.left < b.left + b.width && b.left < a.left + a.width && a.top < b.top + b.height && b.top < a.top + a.height);

/** Whether a picture is cut to a shape other than a rectangle. */
function hasOwnOutline(element: WordElement): boolean {
  const outlines = findAll(childAt(element, 'spPr'), 'prstGeom', 'custGeom');
  return outlines.some(({ attributes }) => attributes.prst !== 'rect');
}

function isHidden(element: WordElement): boolean {
  const properties = childAt(element, 'docPr') ?? childAt(element, 'nvPicPr', 'cNvPr') ?? childAt(element, 'cNvPr');
  const { hidden } = properties?.attributes ?? {};
  return hidden === '1' || hidden === 'true' || styleOf(element, 'visibility') === 'hidden';
}

function cropOf({ name, attributes }: WordElement, parent: WordElement | undefined): PictureCrop | null {
  const rectangle = childAt(parent, 'srcRect')?.attributes;
  const share = (side: keyof PictureCrop): number => {
    const value = (name === 'blip' ? rectangle?.[side.charAt(0)] : attributes[`crop${side}`]) ?? '';
    const defaultUnit = name === 'blip' ? 100_000 : 1;
    const unit = value.endsWith('%') ? 100 : value.endsWith('f') ? 65_536 : defaultUnit;
    // Ignore negative crop values, which add a margin.
    return Math.max(0, Number.parseFloat(value) / unit) || 0;
  };
  const crop = { left: share('left'), top: share('top'), right: share('right'), bottom: share('bottom') };
  return Object.values(crop).some((each) => each > 0) ? crop : null;
}
