/**
 * Merge bugs that take several steps to trigger. Each step finishes before the next begins, so the outcome does not
 * depend on the seed.
 */
import { describe, expect, it, onTestFinished } from 'vitest';
import { seeds } from '../support/seeded-random.ts';
import { Office } from './support/office.ts';
import { sampleSize } from '../support/thorough.ts';

/** Long enough for streams to close or open, for an election, and for drafts to start or merge. */
const stepMs = 10_000;

async function begin(laptops: number, seed: number, lines: readonly string[]) {
  const office = await Office.open({ laptops, seed });
  onTestFinished(() => office.close());
  const { time } = office;
  const note = await office.createNote(lines.join('\n'));
  const laptopOf = (name: string) => office.laptops.find((laptop) => laptop.name === name)!;
  return {
    office,
    note,
    meet: async (...rooms: string[]): Promise<void> => {
      office.arrange(...rooms);
      await time.pass(stepMs);
    },
    /** Replaces the `old` that follows `after`. */
    edit: async (name: string, after: string, old: string, insert: string): Promise<void> => {
      const window = await time.finish(laptopOf(name).open(note));
      expect(window.text).toContain(after + old);
      const from = window.text.indexOf(after + old) + after.length;
      window.replace({ from, to: from + old.length, insert });
      await time.pass(stepMs);
    },
    deleteNote: (name: string) => time.finish(laptopOf(name).call('notes.delete', { note })),
  };
}

describe.each(seeds(sampleSize(5)))('with any timing (seed %i)', (seed) => {
  it('a line that both sides moved and one edited is never duplicated without a warning', async () => {
    const line = 'Call the ferry office today';
    const lines = ['Trip', 'Pack two tents', line, 'Buy gas and bread', 'Print our map', 'Water all plants', 'Lock up'];
    const { office, note, meet, edit } = await begin(3, seed, lines);
    await meet('AC');
    // Bo moves the line up.
    await edit('Bo', 'tents', `\n${line}`, '');
    await edit('Bo', 'Trip', '', `\n${line}`);
    // Ana shortens it, and moves it down.
    await edit('Ana', 'office', ' today', '');
    await edit('Ana', 'tents', '\nCall the ferry office', '');
    await edit('Ana', 'plants', '', '\nCall the ferry office');

    const { text } = (await office.gather())[0]!;
    const copies = text.split('\n').filter((each) => each.startsWith('Call the ferry office'));
    const hasWarning = office.warningsIn(note).some((warning) => warning.text.includes('ferry'));
    expect(copies.length, text).toBeOneOf(hasWarning ? [1, 2] : [1]);
  });

  it('a line survives if two sides joined it to different neighbours and a third laptop missed their merge', async () => {
    // A joined line keeps the identity of its longer part, so the "Call" line is shorter than the one above and longer
    // than the one below.
    const lines = ['Trip', 'Pack two warm green hiking tents', 'Call the ferry office', 'Buy gas and bread'];
    const { office, meet, edit } = await begin(5, seed, lines);
    await meet('ACE', 'BD');
    // Ana joins the "Call" line to the one below, and Bo joins it to the one above.
    await edit('Ana', 'office', '\n', ' ');
    await edit('Bo', 'tents', '\n', ' ');
    await edit('Ana', 'tents', '', '\nPrint maps');
    // Bo returns. Dee still has his version, and splits its last line.
    await meet('ABCE');
    await edit('Dee', 'gas', ' ', '\n');
    await edit('Dee', 'bread', '', '\nLock up');

    const { text } = (await office.gather())[0]!;
    for (const part of [
      'Pack two warm green hiking tents',
      'Call the ferry office',
      'Print maps',
      'Buy gas',
      'and bread',
      'Lock up',
    ])
      expect(text).toContain(part);
  });

  it("a deleted note survives if a merge adds a colleague's words to the deleter's line", async () => {
    const { office, meet, edit, deleteNote } = await begin(3, seed, ['Trip', 'Pack two tents', 'Lock up']);
    await meet('BC');
    // Both add words to one line. Ana deletes the note without having seen Bo's.
    await edit('Bo', 'tents', '', ' and insulin');
    await edit('Ana', 'two', '', ' warm');
    await deleteNote('Ana');

    expect(await office.gather()).toMatchObject([{ text: 'Trip\nPack two warm tents and insulin\nLock up' }]);
  });
});
