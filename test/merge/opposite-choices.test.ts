import { ChangeSet, type Text } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { openConflictsIn } from '../../src/markdown/open-versions.ts';
import { resolvePropertyConflict } from '../../src/markdown/property-versions.ts';
import type { StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { applyStep } from '../../src/notes/stamps/steps.ts';
import { nextStamp } from '../../src/notes/stamps/version-vector.ts';
import { keepVersion, quotedProperty, type VersionChoice } from '../../src/text/second-version.ts';
import { boHeading, committed, editBy, edited, log, merge } from './apart.ts';

const sentence = `Plan\nWe meet at ten.\n${boHeading}\n> We meet at eight.\n\nEnd`;
const conflicts = {
  sentence,
  'whole note': `Tea\n${boHeading}\n> Coffee for all\n`,
  'longer version': `- tea\n- milk\n${boHeading}\n> - milk and honey\n\n- eggs`,
  'shorter version': `- milk and honey\n${boHeading}\n> - milk\n\n- eggs`,
  'two lines': `- go north\n- then rest\n${boHeading} (↑2)\n> - go south\n> - then eat\n\n# End`,
  Chinese: `计划\n十点开会。\n${boHeading}\n> 八点开会。\n\n结束`,
  property: `---\nstatus: final\nowner: Ana\n---\n${boHeading} (↑ status)\n> status: review\n\nEnd`,
};

function chosen(text: string, editor: string, choice: VersionChoice, writer = editor): StampedNote {
  const note = committed(text);
  const versions = [...openConflictsIn(note.text)][0]!;
  const keep = quotedProperty(versions.heading.text) === null ? keepVersion : resolvePropertyConflict;
  return applyStep(
    note,
    ChangeSet.of(keep(versions, choice), text.length),
    nextStamp(note.vector, writer),
    editBy(editor),
  );
}

const versionsIn = (text: Text): string[] =>
  [...openConflictsIn(text)]
    .flatMap(({ from, firstTo, second }) => [text.sliceString(from, firstTo), second.join('\n')])
    .sort();

describe.each(Object.entries(conflicts))('resolving a conflict twice (%s)', (_kind, text) => {
  it.each([
    ['first', 'second'],
    ['second', 'first'],
  ] as const)('reopens it if the log kept the %s version and a draft the %s', (ana, bo) => {
    const { note, findings } = merge(chosen(text, 'Ana', ana, log), chosen(text, 'Bo', bo));
    expect(versionsIn(note.text), note.text.toString()).toEqual(versionsIn(committed(text).text));
    expect([findings[0]?.kind, note.warnings]).toEqual(['two-versions', []]);
  });

  it.each(['first', 'second', 'both'] as const)('settles it if both people choose %s', (choice) => {
    const ana = chosen(text, 'Ana', choice, log);
    expect(merge(ana, chosen(text, 'Bo', choice)).note.text.toString()).toBe(ana.text.toString());
  });
});

it.each<[VersionChoice, string[], VersionChoice, string[]]>([
  ['both', [], 'second', []],
  ['both', [], 'first', []],
  ['first', ['ten.{> Bring tea.}'], 'second', []],
  ['first', [], 'second', ['eight.{> Bring tea.}']],
])(
  'neither choice is lost if Ana keeps %s and edits %j, while Bo keeps %s and edits %j',
  (ana, anaEdits, bo, boEdits) => {
    const sides = [
      edited(chosen(sentence, 'Ana', ana), 'Ana', anaEdits),
      edited(chosen(sentence, 'Bo', bo), 'Bo', boEdits),
    ] as const;
    expect(
      merge(...sides)
        .note.text.toString()
        .match(/ten|eight/g)
        ?.sort(),
    ).toEqual(['eight', 'ten']);
  },
);

it('editing the version that both people chose is not a conflict', () => {
  const ana = edited(chosen(sentence, 'Ana', 'first'), 'Ana', ['ten{> sharp}']);
  expect(merge(ana, chosen(sentence, 'Bo', 'first')).note.text.toString()).toBe('Plan\nWe meet at ten sharp.\nEnd');
});
