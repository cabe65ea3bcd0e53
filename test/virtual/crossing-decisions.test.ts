import { Text } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { withoutCriticMarks, writeComment } from '../../src/notes/text/critic-marks.ts';
import { keepVersion, conflictAt } from '../../src/text/second-version.ts';
import { SplitGroup } from './rejoin/split-group.ts';

const comment = (name: string, text: string): string =>
  writeComment({ name, time: '2026-03-14T09:30:00Z', thread: 'k3f9x2' }, text);

describe.each([
  ['with a leader', 3, 'ABC'],
  ['with a sequencer', 7, 'ABC'],
  ['offline', 3, ''],
])('%s', (_where, laptops, room) => {
  it('choosing opposite sides of a merge warning at once asks again, instead of joining the texts', async () => {
    const group = await SplitGroup.open({ laptops });
    const { office } = group;
    const people = group.laptops.slice(0, 2);
    const note = await office.createNote('The red door may be opened by staff.');
    await group.arrange('');
    const splices = [
      { from: 16, to: 16, insert: ' not' },
      { from: 30, to: 35, insert: 'guests' },
    ];
    await office.time.finish(
      Promise.all(people.map((each, i) => each.call('notes.edit', { note, splices: [splices[i]!] }))),
    );
    await office.gather();
    const { doubt: warning } = office.warningsIn(note)[0]!;

    await group.arrange(room);
    const choices = ([0, 1] as const).map((take) =>
      people[take]!.call('doubts.settle', { note, doubt: warning, take }),
    );
    await office.time.finish(Promise.all(choices));
    await office.time.pass(5_000);
    expect((await office.gather())[0]!.text).not.toMatch(/door.*door/);
    expect(office.warningsIn(note)).toHaveLength(1);
  });

  it('replacing the same word at once gives a conflict, instead of joining the replacements', async () => {
    const group = await SplitGroup.open({ laptops });
    const { office } = group;
    const note = await office.createNote('The bus costs 10 euros.');
    await group.arrange(room);
    const edits = ['15', '20'].map((insert, i) =>
      group.laptops[i]!.call('notes.edit', { note, splices: [{ from: 14, to: 16, insert }] }),
    );
    await office.time.finish(Promise.all(edits));
    await office.time.pass(5_000);
    const { text } = (await office.gather())[0]!;
    expect(text.match(/costs \d+ euros/g)?.sort(), text).toEqual(['costs 15 euros', 'costs 20 euros']);
  });

  it('a reply to a line that someone is deleting leaves the next line intact, in either order', async () => {
    const group = await SplitGroup.open({ laptops });
    const { office } = group;
    const line = `We need {==chairs==}${comment('Bo', 'How many?')} soon.\n`;
    const people = group.laptops.slice(0, 3);
    const races = [];
    for (const next of ['## Budget', '- [ ] Tea', '| a |\n| - |', '```\ncode\n```'])
      for (const deleter of people)
        for (const replier of people.filter((each) => each !== deleter))
          races.push({ next, deleter, replier, note: await office.createNote(`${line}${next}\n\nEnd`) });

    await group.arrange(room);
    const at = line.indexOf(' soon');
    for (const { note, deleter, replier } of races) {
      const edits = [
        deleter.call('notes.edit', { note, splices: [{ from: 0, to: line.length, insert: '' }] }),
        replier.call('notes.edit', { note, splices: [{ from: at, to: at, insert: comment('Chen', 'Twenty.') }] }),
      ];
      await office.time.finish(Promise.all(edits));
    }
    await office.time.pass(5_000);
    await office.gather();
    for (const { note, next, deleter } of races) {
      const text = await group.read(deleter, note);
      expect(withoutCriticMarks(text)).toBe(`${next}\n\nEnd`);
      expect(text.slice(0, 2), text).toBe(next.slice(0, 2));
      expect(text.match(/Twenty/g), text).toHaveLength(1);
    }
  });
});

it.each([
  ['both are offline', ''],
  ['only the first is offline', 'BC'],
  ['only the second is offline', 'AC'],
  ['both are online', 'ABC'],
])('two people who keep opposite versions get the conflict back if %s', async (_case, room) => {
  const group = await SplitGroup.open({ laptops: 3 });
  const { office } = group;
  const [ana, bo] = group.laptops;
  const text = Text.of(['We meet at ten.', '> **Bo · 2026-03-14 09:30**', '> We meet at eight.', '', 'Bring tea.']);
  const versions = conflictAt(text, text.line(2))!;
  const note = await office.createNote(text.toString());
  await group.arrange(room);
  const choices = [
    ana.call('notes.edit', { note, splices: [keepVersion(versions, 'first')] }),
    bo.call('notes.edit', { note, splices: [keepVersion(versions, 'second')] }),
  ];
  await office.time.finish(Promise.all(choices));
  const [merged] = await office.gather();
  expect(merged!.text).toMatch(/^We meet at eight\.\n> \*\*Ana .*\n> We meet at ten\.\n\nBring tea\.$/);
  expect(office.wasToldOfMerge(note)).toBe(true);
});
