/** Footnotes and reference links, which are tied to their definitions by a label that is valid only within one note. */
import type { SyntaxNode } from '@lezer/common';
import { withoutCriticMarks } from '../notes/text/critic-marks.ts';
import type { TextRange } from '../notes/text/text-range.ts';
import { isOneOf } from './node-kinds.ts';
import { labelKey, labelRangeOf, type ParsedNote } from './parsed-note.ts';

/** One occurrence of a label. The range includes its brackets. */
export interface Label extends TextRange {
  /** The spelling in the note, without brackets: `^1` or `report`. */
  readonly name: string;
  /** The normalised label. */
  readonly key: string;
  /** The whole reference or definition. */
  readonly node: SyntaxNode;
}

export interface LabelDefinition extends Label {
  /** The text after the label, on one line and without comments. */
  readonly content: string;
  /** The references inside this definition. A footnote can contain links and other footnotes. */
  readonly references: readonly Label[];
}

export interface Labels {
  /** Includes brackets that have no definition, and are therefore plain text. */
  readonly references: readonly Label[];
  readonly definitions: readonly LabelDefinition[];
}

export type DefinitionsByKey = ReadonlyMap<string, LabelDefinition>;

export const isFootnoteLabel = ({ name }: Label): boolean => name.startsWith('^');

export function labelsOf(note: ParsedNote): Labels {
  const references: Label[] = [];
  const definitions: LabelDefinition[] = [];
  const firstReferences: number[] = [];
  const labelAt = ({ from, to }: TextRange, node: SyntaxNode): Label => {
    const written = note.slice(from, to).replace(/:$/, '');
    return { from, to: from + written.length, name: written.slice(1, -1), key: labelKey(written), node };
  };
  const isDefinition = (name: string): boolean => isOneOf(name, ['FootnoteDefinition', 'LinkReference']);
  note.tree.iterate({
    enter(each) {
      if (isDefinition(each.name)) firstReferences.push(references.length);
      else if (isOneOf(each.name, ['FootnoteReference', 'Reference', 'ImageReference']))
        references.push(labelAt(labelRangeOf(each.node), each.node));
    },
    leave(each) {
      if (!isDefinition(each.name)) return;
      const label = labelAt(each.node.firstChild ?? each, each.node);
      const content = withoutCriticMarks(note.slice(label.to + ':'.length, each.to))
        .replace(/\n[\s>]*/g, ' ')
        .trim();
      definitions.push({ ...label, content, references: references.slice(firstReferences.pop()) });
    },
  });
  return { references, definitions };
}

/** If a label is defined twice, the first definition wins. */
export function definitionsByKey(definitions: readonly LabelDefinition[]): DefinitionsByKey {
  const byKey = new Map<string, LabelDefinition>();
  for (const definition of definitions) if (!byKey.has(definition.key)) byKey.set(definition.key, definition);
  return byKey;
}

/** Returns the definitions of `labels`, followed by any that they reference transitively. */
export function definitionsNeededBy(labels: readonly Label[], definitions: DefinitionsByKey): LabelDefinition[] {
  const keys = new Set(labels.map(({ key }) => key));
  for (const key of keys) for (const inner of definitions.get(key)?.references ?? []) keys.add(inner.key);
  return [...keys].flatMap((key) => definitions.get(key) ?? []);
}
