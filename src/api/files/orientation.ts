/** Which way up a picture is. Everything that measures, shows, imports or exports a picture asks `turnOf`. */
import { blocksOf, exifIn, orientationOf, withoutBlocks } from './photo-blocks.ts';

/** What makes the stored pixels upright: first a left-to-right flip, and then a clockwise rotation. */
export interface Turn {
  readonly isFlipped: boolean;
  readonly degrees: number;
}

export const noTurn: Turn = { isFlipped: false, degrees: 0 };

/** For Exif orientations 1 to 8. */
const exifTurns: readonly Turn[] = [
  noTurn,
  { isFlipped: true, degrees: 0 },
  { isFlipped: false, degrees: 180 },
  { isFlipped: true, degrees: 180 },
  { isFlipped: true, degrees: 270 },
  { isFlipped: false, degrees: 90 },
  { isFlipped: true, degrees: 90 },
  { isFlipped: false, degrees: 270 },
];

export const turnOf = (bytes: Uint8Array): Turn => exifTurns[orientationOf(bytes) - 1] ?? noTurn;

/** Returns the nearest Exif orientation. */
export function exifOrientationOf({ isFlipped, degrees }: Turn): number {
  const nearest = (Math.round(degrees / 90) * 90) % 360;
  return 1 + exifTurns.findIndex((turn) => turn.isFlipped === isFlipped && turn.degrees === nearest);
}

export const isTurned = (turn: Turn): boolean => exifOrientationOf(turn) !== 1;

/** Returns the turn that has the effect of one after the other, with `degrees` from 0 up to 360. */
export function inSequence(...turns: readonly Turn[]): Turn {
  return turns.reduce((first, { isFlipped, degrees }) => {
    const sum = degrees + (isFlipped ? -first.degrees : first.degrees);
    return { isFlipped: first.isFlipped !== isFlipped, degrees: ((sum % 360) + 360) % 360 };
  }, noTurn);
}

export interface PixelSize {
  readonly width: number;
  readonly height: number;
}

/** Converts the stored size to the shown one, or back. */
export function turnedSize({ width, height }: PixelSize, turn: Turn): PixelSize {
  return exifOrientationOf(turn) >= 5 ? { width: height, height: width } : { width, height };
}

/** For a picture that is turned by other means. Some programs apply the Exif orientation too, and would turn it twice. */
export function withoutExif(bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  return withoutBlocks(
    bytes,
    blocksOf(bytes).filter((block) => exifIn(block) !== null),
  );
}
