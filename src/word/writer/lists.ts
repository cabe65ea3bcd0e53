import type { ILevelsOptions, NumberingDefinition } from 'docx';
import { indentTwips } from './styles.ts';

/** Identifies a list's numbering. */
export interface ListNumbering {
  readonly reference: NumberingDefinition;
  readonly instance: number;
}

/** Word supports nine list levels. Deeper items are clamped to the last. */
export const deepestLevel = 8;

const bulletSigns = ['•', '◦', '▪'];

/** Uses Word's automatic numbering, so that lists renumber when someone adds an item. */
export class DocumentLists {
  readonly #bullets = definitionOf('bullets', (level) => ({
    format: 'bullet',
    text: bulletSigns[level % bulletSigns.length] ?? '',
  }));
  readonly #numbersByStart = new Map<number, NumberingDefinition>();
  #count = 0;

  /** `start` is the first item's number, or null for bullets. Each numbered list has its own counter. */
  begin(start: number | null): ListNumbering {
    if (start === null) return { reference: this.#bullets, instance: 0 };
    const reference =
      this.#numbersByStart.get(start) ??
      definitionOf(`numbers${start}`, (level) => ({ format: 'decimal', text: `%${level + 1}.`, start }));
    this.#numbersByStart.set(start, reference);
    this.#count += 1;
    return { reference, instance: this.#count };
  }
}

function definitionOf(
  reference: string,
  signOf: (level: number) => Omit<ILevelsOptions, 'level'>,
): NumberingDefinition {
  const levels = Array.from({ length: deepestLevel + 1 }, (_unused, level) => ({
    level,
    alignment: 'left' as const,
    ...signOf(level),
    style: { paragraph: { indent: { left: (level + 1) * indentTwips, hanging: indentTwips } } },
  }));
  return { reference, levels };
}
