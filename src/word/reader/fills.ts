/** Finds the colour behind text: that of its shading, table cell, text box or page. */
import type { WordStyles } from './styles.ts';
import { childAt, findAll, type WordElement } from './xml.ts';

/** Six lower-case hex digits, or `unknownFill`. Undefined if whatever lies beneath shows through. */
export type Fill = string | undefined;

/** A picture, a pattern or a theme colour. */
export const unknownFill = 'unknown';
export const black = '000000';
export const white = 'ffffff';

const namedColours = new Map(
  Object.entries({ black, white, red: 'ff0000', green: '00ff00', blue: '0000ff', yellow: 'ffff00', bg1: white }),
);

/** Reads a colour such as `4472C4`, `#4472c4 [3204]` or `white`. */
export function colourOf(value: string | undefined): Fill {
  if (value === undefined || value === 'auto') return undefined;
  const [name = ''] = value.toLowerCase().replace('#', '').split(' ');
  return /^[\da-f]{6}$/.test(name) ? name : (namedColours.get(name) ?? unknownFill);
}

export function shadingFill(shading: WordElement | undefined): Fill {
  const { val: pattern = 'clear', color, fill } = shading?.attributes ?? {};
  if (pattern === 'solid') return colourOf(color) ?? black;
  if (pattern === 'nil') return undefined;
  return pattern === 'clear' ? colourOf(fill) : unknownFill;
}

export function pageFill(document: WordElement | undefined): Fill {
  const background = childAt(document, 'background');
  return background?.children.length ? unknownFill : colourOf(background?.attributes.color);
}

export function shapeFill(shape: WordElement): Fill {
  const properties = childAt(shape, 'spPr');
  if (properties === undefined) {
    const { filled = 't', fillcolor } = shape.attributes;
    if (filled.startsWith('f')) return undefined;
    const isPlain = (childAt(shape, 'fill')?.attributes.type ?? 'solid') === 'solid';
    return isPlain ? (colourOf(fillcolor) ?? white) : unknownFill;
  }
  if (childAt(properties, 'noFill') !== undefined) return undefined;
  const [colour] = childAt(properties, 'solidFill')?.children ?? [];
  // The children of a colour lighten or darken it.
  return (colour?.children.length === 0 ? colourOf(colour.attributes.val) : undefined) ?? unknownFill;
}

export interface CellPlace {
  readonly row: number;
  readonly column: number;
  readonly isLastRow: boolean;
  readonly isLastColumn: boolean;
}

/** The bits of a table's `tblLook`, which switch parts of its style on and off. */
const looks = { firstRow: 0x20, lastRow: 0x40, firstColumn: 0x80, lastColumn: 0x100, noHBand: 0x200, noVBand: 0x400 };
const defaultLook = '04A0';

/** Returns a function that finds the fill that a table or its style gives to a cell without its own shading. */
export function tableFills(table: WordElement, styles: WordStyles): (place: CellPlace) => Fill {
  const properties = childAt(table, 'tblPr');
  const look = childAt(properties, 'tblLook')?.attributes ?? {};
  const has = (name: keyof typeof looks): boolean =>
    look[name] === undefined
      ? (Number.parseInt(look.val ?? defaultLook, 16) & looks[name]) !== 0
      : ['1', 'true'].includes(look[name]);
  const inherited = styles.stylesOf(properties);
  const regions = inherited.flatMap((style) => findAll(style, 'tblStylePr'));
  const fillOf = (parts: readonly WordElement[]): Fill =>
    parts.map((part) => shadingFill(childAt(part, 'tcPr', 'shd'))).find(Boolean);
  const whole = fillOf(inherited) ?? shadingFill(styles.property(properties, 'shd'));

  return ({ row, column, isLastRow, isLastColumn }) => {
    const band = (index: number, hasHeader: boolean): number => 1 + ((index + Number(hasHeader)) % 2);
    const applying = [
      has('firstRow') && row === 0 && 'firstRow',
      has('lastRow') && isLastRow && 'lastRow',
      has('firstColumn') && column === 0 && 'firstCol',
      has('lastColumn') && isLastColumn && 'lastCol',
      !has('noHBand') && `band${band(row, has('firstRow'))}Horz`,
      !has('noVBand') && `band${band(column, has('firstColumn'))}Vert`,
    ];
    return fillOf(applying.flatMap((type) => regions.filter(({ attributes }) => attributes.type === type))) ?? whole;
  };
}
