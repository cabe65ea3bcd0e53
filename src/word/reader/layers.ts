/**
 * Finds the drawings that others may cover. We do not lay out pages, so a drawing that floats in front of the text
 * counts as covering everything beneath it on its page.
 */
import { drawingParts, isOpaquePart, shownChildren } from './drawings.ts';
import { cssPropertyOf } from './shape-properties.ts';
import { childAt, findAll, isOn, type WordElement } from './xml.ts';

interface PlacedDrawing {
  readonly element: WordElement;
  /** The drawing whose text box contains this one, or else this one. */
  readonly outermost: WordElement;
  /** The stacking order: 0 in line with the text, and negative behind it. */
  readonly layer: number;
  /** Whether the text flows around it, so that it only overlaps other floating drawings. */
  readonly isWrapped: boolean;
  /** The index of its paragraph or table in the body, and the pages that this spans. */
  readonly block: number;
  readonly firstPage: number;
  readonly lastPage: number;
}

/** Only Word records where its pages happen to end. For other files, this limits how far a drawing reaches. */
const maxBlocksPerPage = 100;

export function coveredDrawings(body: WordElement): Set<WordElement> {
  const drawings = placedDrawings(body);
  const covers = drawings.filter(({ element, layer }) => layer !== 0 && isOpaque(element));
  const covered = drawings.filter((drawing) => covers.some((cover) => mayCover(cover, drawing)));
  return new Set(covered.map(({ element }) => element));
}

/** Whether a paragraph has a picture or filled shape behind its text. */
export const hasArtworkBehind = (paragraph: WordElement): boolean =>
  drawingsIn(paragraph).some((drawing) => placementOf(drawing).layer < 0 && isOpaque(drawing));

/** Whether a paragraph has a picture or filled shape that may lie behind its text boxes. */
export const hasArtwork = (paragraph: WordElement): boolean => drawingsIn(paragraph).some(isOpaque);

const isOpaque = (drawing: WordElement): boolean => drawingParts(drawing).some(isOpaquePart);

function mayCover(cover: PlacedDrawing, drawing: PlacedDrawing): boolean {
  return (
    cover.firstPage <= drawing.lastPage &&
    drawing.firstPage <= cover.lastPage &&
    Math.abs(cover.block - drawing.block) <= maxBlocksPerPage &&
    cover.outermost !== drawing.outermost &&
    cover.layer >= drawing.layer &&
    !(cover.isWrapped && drawing.layer === 0)
  );
}

function placedDrawings(body: WordElement): PlacedDrawing[] {
  let page = 0;
  return findAll(body, 'p', 'tbl').flatMap((element, block) => {
    if (isOn(childAt(element, 'pPr', 'pageBreakBefore'))) page += 1;
    const firstPage = page;
    if (findAll(element, 'br', 'lastRenderedPageBreak').some(isPageBreak)) page += 1;
    const place = { block, firstPage, lastPage: page };
    return drawingsIn(element).flatMap((outermost) =>
      withInnerDrawings(outermost).map((each) => ({ element: each, outermost, ...placementOf(outermost), ...place })),
    );
  });
}

const isPageBreak = ({ name, attributes }: WordElement): boolean => name !== 'br' || attributes.type === 'page';

const drawingsIn = (element: WordElement): WordElement[] =>
  shownChildren(element).flatMap((child) =>
    ['drawing', 'pict', 'object'].includes(child.name) ? child : drawingsIn(child),
  );

const withInnerDrawings = (drawing: WordElement): WordElement[] => [
  drawing,
  ...drawingsIn(drawing).flatMap(withInnerDrawings),
];

function placementOf(drawing: WordElement): Pick<PlacedDrawing, 'layer' | 'isWrapped'> {
  const anchor = childAt(drawing, 'anchor');
  if (anchor !== undefined) {
    const { behindDoc = '0', relativeHeight } = anchor.attributes;
    const height = 1 + (Number(relativeHeight) || 0);
    return {
      layer: ['1', 'true'].includes(behindDoc) ? height - 2 ** 33 : height,
      isWrapped: anchor.children.some(({ name }) => /^wrap(?!None)/.test(name)),
    };
  }
  const shape = drawing.children.find((child) => cssPropertyOf(child, 'position') === 'absolute');
  if (shape === undefined) return { layer: 0, isWrapped: false };
  return {
    layer: Number(cssPropertyOf(shape, 'z-index')) || 1,
    isWrapped: (childAt(shape, 'wrap')?.attributes.type ?? 'none') !== 'none',
  };
}
