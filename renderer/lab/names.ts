import { initialsOfNames } from '../ui/people/initials.ts';

/** The maximum width of a name, in ems. Real laptop names can be too long for the drawings. */
const longestName = 8.5;

/** Estimates the width in pixels, because measuring would force a layout in each frame. */
export function textWidth(text: string, fontSize: number): number {
  return fontSize * Array.from(text, widthOf).reduce((sum, width) => sum + width, 0);
}

function widthOf(character: string): number {
  if (/[\u1100-\u115f\u2e80-\uffdc\u{1f300}-\u{1faff}mwMW★]/u.test(character)) return 1;
  return /[ .·fijlrtI]/.test(character) ? 0.33 : /\p{Lu}/u.test(character) ? 0.7 : 0.6;
}

/** Truncates text to a width in pixels. */
export function truncateToWidth(text: string, width: number, fontSize: number): string {
  if (textWidth(text, fontSize) <= width) return text;
  let kept = '';
  for (const character of text) {
    if (kept !== '' && textWidth(`${kept}${character}…`, fontSize) > width) break;
    kept += character;
  }
  return `${kept.trimEnd()}…`;
}

/** Returns the largest font size between the limits at which a text fits. */
export const fontSizeToFit = (text: string, width: number, smallest: number, largest: number): number =>
  Math.max(smallest, Math.min(largest, width / textWidth(text, 1)));

export const shortenName = (name: string): string => truncateToWidth(name, longestName, 1);

/** Returns the width of a column with the shortened names, in pixels. */
export function columnWidth(names: readonly string[], fontSize: number): number {
  return Math.round(Math.max(32, ...names.map((name) => textWidth(shortenName(name), fontSize)))) + 12;
}

/** Cached, because every animation frame asks for the same names. */
let latest = { names: '', initials: [] as readonly string[] };

/** Returns the unique initials for a member's circle. */
export function initialsOf(member: number, { names }: { readonly names: readonly string[] }): string {
  const key = names.join('\n');
  if (latest.names !== key) latest = { names: key, initials: initialsOfNames(names) };
  return latest.initials[member] ?? '?';
}
