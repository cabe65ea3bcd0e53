import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isFirstBlock, ParsedNote } from '../../src/markdown/parsed-note.ts';
import { SelectiveParser } from '../../src/markdown/selective-parser.ts';
import { runToCompletion } from '../../src/notes/text/run-to-completion.ts';
import { randomNote } from './support/random-notes.ts';
import { sampleSize } from '../support/thorough.ts';

const parser = new SelectiveParser((text) => /#[^\s#]|\[\[|\[[ xX]\]/.test(text));

/** Describes each node of these kinds by its range and its ancestors. */
function nodesIn({ tree }: ParsedNote, kinds = ['NoteTag', 'NoteLink', 'Task']): string[] {
  const found: string[] = [];
  tree.iterate({
    enter({ name, from, to, node }) {
      if (!kinds.includes(name)) return;
      const path = [`${name} ${from}-${to} ${name === 'Task' && isFirstBlock(node)}`];
      for (let outer = node.parent; outer !== null; outer = outer.parent) path.push(outer.name);
      found.push(path.join(' in '));
    },
  });
  return found;
}

const line = fc.tuple(
  fc.constantFrom('', '', '', '', '', ' ', '  ', '    ', '\t', '> ', '- ', '2. ', '# ', '[^1]: '),
  fc.constantFrom(
    ...['#tag', '#tag', '[[Link]]', '[ ] task', 'text', 'text', '', 'key: value', '[a]: https://example.org'],
    ...['```', '~~~', '$$', '%%', '<!--', '-->', '---', '===', '`', '<summary>', '</summary>', '<pre>', 'a | b', '-|-'],
  ),
  fc.constantFrom('\n', '\n\n', '\n\n', '\n\n\n', '\n \n', ' '),
);
const jumbledNote = fc
  .tuple(fc.constantFrom('', '', '\n\n', '---\nkey: value\n\n'), fc.array(line, { maxLength: 25, size: 'max' }))
  .map((parts) => parts.flat(2).join(''));

it.each([
  ['well-formed notes', randomNote.map(({ source }) => source), sampleSize(500)],
  ['notes with unbalanced marks', jumbledNote, sampleSize(7_500)],
])('finds the same nodes as the full parser in %s', async (_kind, notes, numRuns) => {
  const agrees = (text: string): void => {
    expect(nodesIn(runToCompletion(parser.parse(text)))).toEqual(nodesIn(ParsedNote.of(text)));
  };
  await fc.assert(fc.property(notes, agrees), { numRuns });
});

it('does not parse blocks that cannot match', () => {
  const note = runToCompletion(parser.parse('## Plan\n\n- tents\n- pegs\n\n#camp\n\na | b\n-|-\n'));
  expect(nodesIn(note, ['ATXHeading2', 'ListItem', 'Table'])).toEqual([]);
  expect(nodesIn(note)).toHaveLength(1);
});
