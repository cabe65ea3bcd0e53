/** Lays out the name flags of remote cursors so that they don't overlap. All lengths are in pixels. */

export interface Caret {
  readonly name: string;
  readonly left: number;
  readonly top: number;
}

export interface Flag {
  /** Whether the flag shows initials because the name doesn't fit. */
  readonly isShort: boolean;
  /** Whether the flag extends to the left of its caret, to avoid the right edge. */
  readonly isLeft: boolean;
  /** How far a short flag is shifted to clear its neighbours. */
  readonly shift: number;
}

export const nameWidth = 160;
export const nameHeight = 18;
export const shortWidth = 22;
/** More names would hide too much of the text. */
const maxNames = 4;

/** Returns a flag for each caret, in an editor of this width. */
export function layOutFlags(carets: readonly Caret[], width: number): Flag[] {
  const places = carets.map(({ name, left, top }) => {
    const isLeft = left + nameWidth > width;
    const from = isLeft ? left - widthOf(name) : left;
    return { left, top, from, to: from + widthOf(name), isLeft, isShort: false, shift: 0 };
  });
  const ordered = [...places].sort((a, b) => a.left - b.left);
  for (const [position, place] of ordered.entries()) {
    const isBeside = (other: typeof place): boolean => other !== place && Math.abs(other.top - place.top) < nameHeight;
    const before = ordered.slice(0, position).filter((other) => other.isShort && isBeside(other));
    const free = Math.max(...before.map(({ left, shift }) => left + shift + shortWidth));
    const covers = (other: typeof place): boolean => other.from < place.to && place.from < other.to;
    place.isShort =
      carets.length > maxNames || free > place.from || places.some((other) => isBeside(other) && covers(other));
    place.shift = Math.max(0, free - place.left);
  }
  return places.map(({ isShort, isLeft, shift }) => ({ isShort, isLeft, shift }));
}

/** Estimates a flag's width, because measuring it would force a layout on every keystroke. */
const widthOf = (name: string): number => Math.min(nameWidth, 14 + 7 * name.replace(/[\u2e80-\uffdc]/g, 'xx').length);
