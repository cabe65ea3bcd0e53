/** Chooses labels for pasted footnotes and reference links, so that the pasted text and the note both keep their sources. */
import { ChangeSet, Text, type ChangeSpec } from '@codemirror/state';
import {
  definitionsByKey,
  definitionsNeededBy,
  isFootnoteLabel,
  labelsOf,
  type DefinitionsByKey,
  type Label,
  type LabelDefinition,
} from '../../../../src/markdown/labels.ts';
import { ParsedNote } from '../../../../src/markdown/parsed-note.ts';
import type { TextRange } from '../../../../src/notes/text/text-range.ts';

interface PastedText {
  isPasted(range: TextRange): boolean;
  /** The definitions that were copied along with the text, as Markdown. */
  readonly carried: string;
  readonly isFromOtherNote: boolean;
}

interface Relabelling {
  readonly changes: ChangeSpec;
  /** The definitions that the note still lacks, as Markdown. */
  readonly missing: string;
}

/** `note` already contains the pasted text. */
export function relabel(note: ParsedNote, paste: PastedText): Relabelling {
  const { references, definitions } = labelsOf(note);
  const carried = labelsOf(ParsedNote.of(paste.carried));
  const pastedReferences = references.filter(({ node }) => paste.isPasted(node));
  const pastedDefinitions = definitions.filter((label) => paste.isPasted(label));
  const incoming = definitionsByKey([...pastedDefinitions, ...carried.definitions]);
  const existing = definitionsByKey(definitions.filter((label) => !paste.isPasted(label)));

  // Brackets that are plain text in the note must not start to cite another note's source.
  const bystanders = paste.isFromOtherNote ? references.filter(({ node }) => !paste.isPasted(node)) : [];
  const taken = new Set([...existing.keys(), ...bystanders.map(({ key }) => key)]);
  const unusedName = unusedNames([...references, ...definitions, ...carried.references, ...carried.definitions]);
  const findEqual = equalDefinitions(incoming, existing);
  const carriedDefinitions = new Set(carried.definitions);
  const names = new Map<string, string>();
  const missing: LabelDefinition[] = [];
  for (const definition of definitionsNeededBy([...pastedReferences, ...pastedDefinitions], incoming)) {
    const equal = findEqual(definition);
    if (equal?.key === definition.key) continue;
    if (equal !== undefined && carriedDefinitions.has(definition)) names.set(definition.key, equal.name);
    else {
      if (taken.has(definition.key)) names.set(definition.key, unusedName(definition));
      if (carriedDefinitions.has(definition)) missing.push(definition);
    }
  }

  const changeOf = (label: Label): ChangeSpec => {
    const name = names.get(label.key);
    if (name !== undefined) return renamed(label, name);
    const wasPlainText = paste.isFromOtherNote && !incoming.has(label.key);
    return wasPlainText && existing.has(label.key) ? { from: label.from, insert: '\\' } : [];
  };
  const inCarried = ChangeSet.of([...carried.references, ...carried.definitions].map(changeOf), paste.carried.length);
  const relabelled = inCarried.apply(Text.of(paste.carried.split('\n')));
  return {
    changes: [...pastedReferences, ...pastedDefinitions].map(changeOf),
    missing: missing
      .map(({ node }) => relabelled.sliceString(inCarried.mapPos(node.from), inCarried.mapPos(node.to)).trimEnd())
      .join('\n\n'),
  };
}

/**
 * Returns a function that finds an existing definition equivalent to an incoming one, preferring one with the same
 * label.
 */
function equalDefinitions(
  incoming: DefinitionsByKey,
  existing: DefinitionsByKey,
): (definition: LabelDefinition) => LabelDefinition | undefined {
  const byContent = new Map(Array.from(existing.values(), (each) => [each.content, each]));
  const meaningOf = (definition: LabelDefinition, all: DefinitionsByKey): string =>
    JSON.stringify(definitionsNeededBy([definition], all).map((each) => [isFootnoteLabel(each), each.content]));
  return (definition) =>
    [existing.get(definition.key), byContent.get(definition.content)].find(
      (other) =>
        other?.content === definition.content && meaningOf(other, existing) === meaningOf(definition, incoming),
    );
}

/** Returns a source of numeric labels that are not among `used`. */
function unusedNames(used: readonly Label[]): (label: Label) => string {
  const keys = new Set(used.map(({ key }) => key));
  const lastNumbers = { '^': 0, '': 0 };
  return (label) => {
    const prefix = isFootnoteLabel(label) ? '^' : '';
    do lastNumbers[prefix] += 1;
    while (keys.has(`${prefix}${lastNumbers[prefix]}`));
    return `${prefix}${lastNumbers[prefix]}`;
  };
}

/** In `[report]` and `[report][]`, the label is also the visible text, which must not change. */
function renamed(label: Label, name: string): ChangeSpec {
  const { from, to, node } = label;
  const isVisible = !isFootnoteLabel(label) && node.getChild('LinkLabel')?.from !== from;
  return isVisible
    ? { from: to - 1, to: node.to - 1, insert: `][${name}` }
    : { from: from + 1, to: to - 1, insert: name };
}
