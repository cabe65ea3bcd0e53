/**
 * Decides whether a run is visible in Word. Notes have no colours or font sizes, so importing text hidden by those
 * would reveal it.
 */
import type { WordStyles } from './styles.ts';
import { isOn, valueAt, type WordElement } from './xml.ts';

/** The properties that apply to a run. */
export interface RunFormatting {
  /** The `rPr` of the run. */
  readonly format?: WordElement | undefined;
  /** The `pPr` of its paragraph. */
  readonly paragraph?: WordElement | undefined;
  /** The `shd` of its table cell. */
  readonly cellShading?: WordElement | undefined;
}

const [black, white] = ['000000', 'ffffff'];
const highlights = new Map<string | undefined, string>(
  Object.entries({ black, white, red: 'ff0000', green: '00ff00', blue: '0000ff', yellow: 'ffff00' }),
);
const maxIllegibleHalfPoints = 4;

type Visibility =
  | 'shown'
  | 'faint' // tiny or white, but perhaps meant to be read, for example on a dark picture
  | 'redacted' // in the colour of its background
  | 'hidden';

export function visibilityOf(formatting: RunFormatting, styles: WordStyles): Visibility {
  const { format, paragraph, cellShading } = formatting;
  const property = (name: string): WordElement | undefined => styles.runProperty(format, paragraph, name);
  if (isOn(property('vanish'))) return 'hidden';

  const highlight = isOn(property('highlight')) ? valueAt(property('highlight')) : undefined;
  const shading = [property('shd'), styles.property(paragraph, 'shd'), cellShading].map(fillOf).find(Boolean);
  const background = highlights.get(highlight) ?? highlight ?? shading;
  // The automatic colour adapts to shading, but not to highlighting.
  const colour = explicitColour(valueAt(property('color'))) ?? (highlight === undefined ? 'auto' : black);
  if (colour === background) return 'redacted';
  const isTiny = Number(valueAt(property('sz'))) <= maxIllegibleHalfPoints;
  return isTiny || (colour === white && background === undefined) ? 'faint' : 'shown';
}

function fillOf(shading: WordElement | undefined): string | undefined {
  const { val: pattern = 'clear', color, fill } = shading?.attributes ?? {};
  if (pattern === 'solid') return explicitColour(color) ?? black;
  return pattern === 'clear' ? explicitColour(fill) : undefined;
}

const explicitColour = (value: string | undefined): string | undefined =>
  value === 'auto' ? undefined : value?.toLowerCase();
