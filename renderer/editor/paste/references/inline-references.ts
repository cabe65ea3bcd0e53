import { ChangeSet, Text, type ChangeSpec } from '@codemirror/state';
import { definitionsByKey, isFootnoteLabel, labelsOf } from '../../../../src/markdown/labels.ts';
import { ParsedNote } from '../../../../src/markdown/parsed-note.ts';

/** Footnotes can refer to each other in a cycle. */
const maxDepth = 2;

/** Writes footnotes as `^[source]` and links as `[text](address)`, for a comment or suggestion, which cannot add definitions to its note. */
export function withInlineReferences(text: string, definitions: string): string {
  const byKey = definitionsByKey(labelsOf(ParsedNote.of(definitions)).definitions);

  function inlined(source: string, depth: number): string {
    const changes = labelsOf(ParsedNote.of(source)).references.map((label): ChangeSpec => {
      const { node, key } = label;
      const content = byKey.get(key)?.content;
      if (content === undefined) return [];
      if (isFootnoteLabel(label))
        return { from: node.from, to: node.to, insert: `^[${depth < maxDepth ? inlined(content, depth + 1) : '…'}]` };
      return { from: node.getChild('LinkLabel')?.from ?? node.to, to: node.to, insert: `(${content})` };
    });
    return ChangeSet.of(changes, source.length)
      .apply(Text.of(source.split('\n')))
      .toString();
  }

  return inlined(text, 0);
}
