/**
 * Decides whether a run is visible in Word. Notes have no colours or font sizes, so importing text hidden by those
 * would reveal it.
 */
import { black, colourOf, shadingFill, unknownFill, white, type Fill } from './fills.ts';
import type { WordStyles } from './styles.ts';
import { isOn, valueAt, type WordElement } from './xml.ts';

/** The properties that apply to a run. */
export interface RunFormatting {
  /** The `rPr` of the run. */
  readonly format?: WordElement | undefined;
  /** The `pPr` of its paragraph. */
  readonly paragraph?: WordElement | undefined;
  /** The fill of its table cell, text box or page. */
  readonly backdrop?: Fill;
}

const maxIllegibleHalfPoints = 4;
/** Per channel, out of 255. */
const maxIllegibleContrast = 16;

type Visibility =
  | 'shown'
  | 'faint' // white, on a picture or another background whose colour we cannot tell
  | 'illegible' // tiny, or in the colour of its background
  | 'hidden';

export function visibilityOf(formatting: RunFormatting, styles: WordStyles): Visibility {
  const { format, paragraph, backdrop = white } = formatting;
  const property = (name: string): WordElement | undefined => styles.runProperty(format, paragraph, name);
  if (isOn(property('vanish'))) return 'hidden';
  if (Number(valueAt(property('sz'))) <= maxIllegibleHalfPoints) return 'illegible';

  const highlight = isOn(property('highlight')) ? colourOf(valueAt(property('highlight'))) : undefined;
  // The automatic colour adapts to shading, but not to highlighting.
  const colour = colourOf(valueAt(property('color'))) ?? (highlight && black);
  if (colour === undefined) return 'shown';
  const shading = shadingFill(property('shd')) ?? shadingFill(styles.property(paragraph, 'shd'));
  const background = highlight ?? shading ?? backdrop;
  if (background === unknownFill) return looksAlike(colour, white) ? 'faint' : 'shown';
  return looksAlike(colour, background) ? 'illegible' : 'shown';
}

function looksAlike(first: string, second: string): boolean {
  const channel = (colour: string, at: number): number => Number.parseInt(colour.slice(at, at + 2), 16);
  return [0, 2, 4].every((at) => Math.abs(channel(first, at) - channel(second, at)) <= maxIllegibleContrast);
}
