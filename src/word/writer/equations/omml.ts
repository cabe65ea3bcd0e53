/** The elements of Office Math (ECMA-376, part 1, 22.1). */

/** LibreOffice rejects files whose XML is nested more than 256 levels deep. */
const deepestNesting = 150;

export class OfficeMath {
  readonly name: string;
  readonly children: readonly (OfficeMath | string)[];
  readonly attributes: MathSettings | undefined;
  readonly #levels: number;

  /** Throws RangeError if the elements nest too deeply. */
  constructor(name: string, children: readonly (OfficeMath | string)[], attributes?: MathSettings) {
    this.name = name;
    this.children = children;
    this.attributes = attributes;
    const levels = children.map((child) => (typeof child === 'string' ? 0 : child.#levels));
    this.#levels = 1 + Math.max(0, ...levels);
    if (this.#levels > deepestNesting) throw new RangeError('The equation nests too deeply.');
  }
}

export const element = (name: string, ...children: OfficeMath[]): OfficeMath => new OfficeMath(`m:${name}`, children);

type MathSettings = Readonly<Record<string, string | number>>;

/** The settings must be in the order that the standard specifies. */
export function settingsOf(settings: MathSettings): OfficeMath[] {
  return Object.entries(settings).map(([name, value]) => new OfficeMath(`m:${name}`, [], { 'm:val': value }));
}

/** Returns an element that begins with its settings, as `m:d` begins with `m:dPr`. */
export function elementWith(name: string, settings: MathSettings, ...children: OfficeMath[]): OfficeMath {
  return element(name, element(`${name}Pr`, ...settingsOf(settings)), ...children);
}
