import { Text } from '@codemirror/state';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { tagsAndLinksOf } from '../../src/markdown/note-contents.ts';
import { ParsedNote } from '../../src/markdown/parsed-note.ts';
import { VisibleText } from '../../src/markdown/visible-text.ts';
import { tagChanges, type TagEdit } from '../../src/markdown/tags/tag-edits.ts';
import { hasTag } from '../../src/markdown/tags/tag-names.ts';
import { runToCompletion } from '../../src/notes/text/run-to-completion.ts';
import { oneSeed } from '../support/seeded-random.ts';
import { randomLine } from './support/random-notes.ts';
import { sampleSize } from '../support/thorough.ts';

const name = fc.constantFrom('trip', 'trip/spain', 'lisbon', '旅行', '1a1a1a');
const names = fc.array(name, { minLength: 1, maxLength: 3 });
const places = [
  ...[
    "Bring § along, and §'s map.",
    'We saw § 3 times',
    '§ is lovely',
    'Land in § (gate 4)',
    'Letters: §',
    '下次§，带上',
  ],
  ...['- §', '- [ ] Book §', '1. § first', '> §', '**§**', '| a | b |\n| - | - |\n| § | `§` |', '§\n===', '§.'],
];
const block = fc.oneof(
  randomLine.map(({ source }) => source),
  fc.tuple(fc.constantFrom(...places), name).map(([place, tag]) => place.replaceAll('§', `#${tag}`)),
  fc.tuple(names, fc.constantFrom(' ', ', ')).map(([tags, gap]) => tags.map((tag) => `#${tag}`).join(gap)),
);
const properties = names.chain((tags) =>
  fc.constantFrom(
    '',
    `---\ntags: ${tags.join(' ')}\n---\n`,
    `---\ntags: [${tags.join(', ')}]\n---\n`,
    `---\ntitle: Q1: plans\ntags:\n${tags.map((tag) => `  - ${tag}\n`).join('')}---\n`,
  ),
);
const note = fc
  .tuple(properties, fc.array(block, { minLength: 1, maxLength: 6 }), fc.constantFrom('', '\n'))
  .map(([head, blocks, end]) => head + blocks.join('\n\nThen\n\n') + end);
const edit: fc.Arbitrary<TagEdit> = fc.oneof(
  fc.record({ type: fc.constantFrom('add', 'remove'), tag: name }),
  fc.record({ type: fc.constantFrom('move', 'rename'), tag: name, to: fc.oneof(name, fc.constant('home')) }),
);

/** Returns the visible words, ignoring the properties, tag-only lines and each tag's `#`. */
function wordsOf(text: string): string[] {
  const body = text.replace(/^---\n[^]*?\n---(?:\n|$)/, '').replace(/^#[^\s,.]+(?:,? #[^\s,.]+)*$(?!\n===)/gm, '');
  return new VisibleText(ParsedNote.of(body)).text.replaceAll('#', '').match(/\S+/g) ?? [];
}

it('adding, moving, renaming and removing tags leaves all other visible words unchanged', async () => {
  await fc.assert(
    fc.property(note, fc.array(edit, { minLength: 1, maxLength: 4 }), (source, edits) => {
      for (const each of edits) {
        if (each.type === 'move' && !hasTag(tagsAndLinksOf(source).tags, each.tag)) continue;
        const text = Text.of(source.split('\n'));
        const after = runToCompletion(tagChanges(text, each))!.apply(text).toString();
        const tags = tagsAndLinksOf(after).tags.map((tag) => `${tag}/`);
        if (each.type === 'remove') expect(tags.filter((tag) => tag.startsWith(`${each.tag}/`))).toEqual([]);
        if (each.type === 'move') expect(tags.some((tag) => tag.startsWith(`${each.to}/`))).toBe(true);
        // A rename changes the tag in a sentence too, but not in code.
        const expected =
          each.type === 'rename'
            ? source.replace(new RegExp(`(?<!\`)#${each.tag}(?![a-z\\d])`, 'g'), `#${each.to}`)
            : source;
        expect(wordsOf(after)).toEqual(wordsOf(expected));
        source = after;
      }
    }),
    { seed: oneSeed(), numRuns: sampleSize(750) },
  );
});
