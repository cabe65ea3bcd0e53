import type { ILevelsOptions, NumberingDefinition } from 'docx';
import { indentTwips } from './styles.ts';

/** Names the numbering of one list. */
export interface ListNumbering {
  readonly reference: NumberingDefinition;
  readonly instance: number;
}

/** Word has nine levels. Deeper items keep the last one. */
export const deepestLevel = 8;

const bulletSigns = ['•', '◦', '▪'];

/** Gives lists the numbering of Word, so that they count on when a person adds an item. */
export class DocumentLists {
  readonly #bullets = definitionOf('bullets', (level) => ({
    format: 'bullet',
    text: bulletSigns[level % bulletSigns.length] ?? '',
  }));
  readonly #numbersByStart = new Map<number, NumberingDefinition>();
  #count = 0;

  /** `start`: the number of the first item, or null for bullets. Each numbered list counts by itself. */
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
