/** Reads how a shape crops, turns and recolours its picture, in DrawingML or VML. */
import { inSequence, type Turn } from '../../api/files/orientation.ts';
import type { PictureCrop } from '../pending-pictures.ts';
import { childAt, type WordElement } from './xml.ts';

/** Reads a property from the CSS of a VML shape. */
export const cssPropertyOf = ({ attributes: { style } }: WordElement, property: string): string | undefined =>
  style && new RegExp(`(?:^|;) *${property}: *([^;]*)`).exec(style)?.[1];

export const transformOf = (shape: WordElement): WordElement | undefined =>
  childAt(shape, 'spPr', 'xfrm') ?? childAt(shape, 'grpSpPr', 'xfrm');

export const isTrue = (value: string | undefined): boolean => value === '1' || value === 'true';

/** DrawingML flips a shape before rotating it, and VML afterwards. */
export function turnOfShape(shape: WordElement): Turn {
  const rotation = (degrees: number): Turn => ({ isFlipped: false, degrees: Number.isFinite(degrees) ? degrees : 0 });
  const flip = (isHorizontal: boolean, isVertical: boolean): Turn => ({
    isFlipped: isHorizontal !== isVertical,
    degrees: isVertical ? 180 : 0,
  });
  const transform = transformOf(shape)?.attributes;
  if (transform !== undefined)
    return inSequence(flip(isTrue(transform.flipH), isTrue(transform.flipV)), rotation(Number(transform.rot) / 60_000));
  const angle = cssPropertyOf(shape, 'rotation') ?? '';
  const axes = cssPropertyOf(shape, 'flip') ?? '';
  const degrees = Number.parseFloat(angle) / (angle.includes('f') ? 65_536 : 1);
  return inSequence(rotation(degrees), flip(axes.includes('x'), axes.includes('y')));
}

export function isTallShape(shape: WordElement): boolean | null {
  const { cx, cy } = childAt(transformOf(shape), 'ext')?.attributes ?? {};
  return cx === cy ? null : Number(cy) > Number(cx);
}

export function isRotatedInSpace(shape: WordElement): boolean {
  const camera = childAt(shape, 'spPr', 'scene3d', 'camera');
  const angles = Object.values(childAt(camera, 'rot')?.attributes ?? {});
  return (
    camera !== undefined && (camera.attributes.prst !== 'orthographicFront' || angles.some((angle) => angle !== '0'))
  );
}

const colourEffects = ['grayscl', 'biLevel', 'duotone', 'clrChange', 'clrRepl'];
const vmlColourEffects = ['grayscale', 'bilevel', 'gain', 'blacklevel'];

export function isRecoloured({ attributes, children }: WordElement): boolean {
  // Many programs write an empty `lum`, which changes nothing.
  const isEffect = (child: WordElement): boolean =>
    colourEffects.includes(child.name) ||
    (child.name === 'lum' && Object.values(child.attributes).some((value) => value !== '0'));
  return children.some(isEffect) || vmlColourEffects.some((name) => name in attributes);
}

export function cropOf({ name, attributes }: WordElement, parent: WordElement | undefined): PictureCrop | null {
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
