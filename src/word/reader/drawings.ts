/** Lists what a drawing contains. Word writes drawings as DrawingML, as the older VML, or as both. */
import type { PictureCrop } from '../pending-pictures.ts';
import { childAt, findAll, type WordElement } from './xml.ts';

export interface DrawnPicture {
  readonly type: 'picture';
  readonly relationship: string | undefined;
  readonly crop: PictureCrop | null;
}

type DrawingPart =
  | DrawnPicture
  | { readonly type: 'text-box'; readonly content: WordElement }
  /** An `object` is a shape or a chart. A `cover` is anything that may conceal part of a picture. */
  | { readonly type: 'object' | 'cover' | 'hidden' };

const closedShapes = ['wsp', 'sp', 'shape', 'rect', 'roundrect', 'oval', 'polyline', 'contentPart'];
const objects = [...closedShapes, 'line', 'arc', 'curve', 'graphicFrame', 'drawing', 'pict'];

export function drawingParts(element: WordElement, parent?: WordElement): DrawingPart[] {
  const { name, attributes, children } = element;
  if (isHidden(element)) return [{ type: 'hidden' }];
  if (name === 'txbxContent') return [{ type: 'text-box', content: element }];
  if (name === 'blip' || name === 'imagedata') {
    const relationship = attributes.embed ?? attributes.link ?? attributes.id;
    // WPS Office gives every shape an empty `imagedata`.
    return relationship === undefined ? [] : [{ type: 'picture', relationship, crop: cropOf(element, parent) }];
  }
  const parts = children.flatMap((child) => drawingParts(child, element));
  if (name === 'object' || (parts.length === 0 && objects.includes(name))) parts.push({ type: 'object' });
  if (mayCover(element, parts)) parts.push({ type: 'cover' });
  return parts;
}

function isHidden(element: WordElement): boolean {
  const properties = childAt(element, 'docPr') ?? childAt(element, 'nvPicPr', 'cNvPr') ?? childAt(element, 'cNvPr');
  const { hidden } = properties?.attributes ?? {};
  return hidden === '1' || hidden === 'true' || /visibility: *hidden/.test(element.attributes.style ?? '');
}

/**
 * Whether a drawing might hide part of a picture. Without laying out the pages, we cannot tell what a filled shape or
 * floating picture overlaps.
 */
function mayCover(element: WordElement, parts: readonly DrawingPart[]): boolean {
  const { name, attributes } = element;
  const hasPicture = parts.some(({ type }) => type === 'picture');
  if (name === 'pic')
    return findAll(element, 'prstGeom', 'custGeom').some((outline) => outline.attributes.prst !== 'rect');
  if (name === 'anchor')
    return hasPicture && attributes.behindDoc !== '1' && childAt(element, 'wrapNone') !== undefined;
  const isTransparent = attributes.filled?.startsWith('f') ?? childAt(element, 'spPr', 'noFill') !== undefined;
  return closedShapes.includes(name) && !hasPicture && !isTransparent;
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
