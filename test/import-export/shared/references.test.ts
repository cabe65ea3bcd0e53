import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { referenceParser, fileReferencesIn } from '../../../src/import-export/shared/references.ts';
import { runToCompletion } from '../../../src/notes/text/run-to-completion.ts';

const blockReference = '((6512bd43-d9ca-46e0-8b65-2dca0a1b2c3d))';
const references = [blockReference, '[[Plan]]', '![a](b c.png)', '[a][map]', '[map]: map.pdf', '<img src="a.png">'];
const otherText = [`\`${blockReference}\``, '<a href="a.md">b', '</a>', 'text', '```', '%%', '---', 'a | [[b]]', '-|-'];

const line = fc.tuple(
  fc.constantFrom('', '', '', '  ', '    ', '> ', '- ', '- [ ] ', '# '),
  fc.constantFrom(...references, ...otherText),
  fc.constantFrom('\n', '\n\n', '\n\n', ' '),
);

it('finds the same references in a selective parse as in a full one', async () => {
  const notes = fc.array(line, { maxLength: 12, size: 'max' }).map((lines) => lines.flat().join(''));
  const agrees = (text: string): void => {
    expect(fileReferencesIn(text, runToCompletion(referenceParser.parse(text)))).toEqual(fileReferencesIn(text));
  };
  await fc.assert(fc.property(notes, agrees), { numRuns: 500 });
});
