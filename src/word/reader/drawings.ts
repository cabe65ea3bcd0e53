/** Lists what a drawing contains. Word writes drawings as DrawingML, as the older VML, or as both. */
import { inSequence, isTurned, noTurn } from '../../api/files/orientation.ts';
import type { PendingPicture } from '../pending-pictures.ts';
import { shapeFill, type Fill } from './fills.ts';
import {
  cropOf,
  isRecoloured,
  isRotatedInSpace,
  isTallShape,
  isTrue,
  cssPropertyOf,
  transformOf,
  turnOfShape,
} from './shape-properties.ts';
import { childAt, findAll, type WordElement } from './xml.ts';

export interface DrawnPicture extends Omit<PendingPicture, 'path'> {
  readonly type: 'picture';
  readonly relationship: string | undefined;
  /** Whether it is recoloured, or rotated in three dimensions. */
  readonly hasEffects: boolean;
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
    if (relationship === undefined) return [];
    const crop = cropOf(element, parent);
    return [{ type: 'picture', relationship, crop, turn: noTurn, isTall: null, hasEffects: isRecoloured(element) }];
  }
  const parts = stackedParts(element).map((part) => (part.type === 'picture' ? placedIn(element, part) : part));
  if (name === 'object' || (parts.length === 0 && objects.includes(name))) parts.push({ type: 'object' });
  if (parts.some(isPicture)) return hasOwnOutline(element) ? parts.map(covered) : parts;
  const fill = closedShapes.includes(name) ? shapeFill(element) : undefined;
  if (fill === undefined) return parts;
  return [...parts.map((part) => (part.type === 'text-box' ? { fill, ...part } : part)), { type: 'filled' }];
}

/** Of several versions of the same content, we read the last, which is meant for programs other than Word. */
export const shownChildren = ({ name, children }: WordElement): readonly WordElement[] =>
  name === 'AlternateContent' ? children.slice(-1) : children;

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

/** Applies the transform of the picture's own shape, or of a group around it. */
function placedIn(shape: WordElement, picture: DrawnPicture): DrawnPicture {
  return {
    ...picture,
    turn: inSequence(picture.turn, turnOfShape(shape)),
    isTall: picture.isTall ?? (isTurned(picture.turn) ? null : isTallShape(shape)),
    hasEffects: picture.hasEffects || isRotatedInSpace(shape),
  };
}

type Bounds = Readonly<Record<'left' | 'top' | 'width' | 'height', number>>;

/** Returns a shape's place in its group, or null if it is rotated or unknown. */
function boundsOf(shape: WordElement): Bounds | null {
  const transform = transformOf(shape);
  const { x = cssPropertyOf(shape, 'left') ?? 0, y = cssPropertyOf(shape, 'top') ?? 0 } =
    childAt(transform, 'off')?.attributes ?? {};
  const { cx = cssPropertyOf(shape, 'width'), cy = cssPropertyOf(shape, 'height') } =
    childAt(transform, 'ext')?.attributes ?? {};
  const bounds = { left: Number(x), top: Number(y), width: Number(cx), height: Number(cy) };
  const isRotated = turnOfShape(shape).degrees % 180 !== 0;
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
  return isTrue(hidden) || cssPropertyOf(element, 'visibility') === 'hidden';
}
