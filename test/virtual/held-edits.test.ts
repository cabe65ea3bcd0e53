/** Every edit is checked against the text that its author saw, wherever it has waited. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { delays } from './stories/delays.ts';
import { playStory } from './stories/play-story.ts';
import type { Laptop } from './support/laptop.ts';
import type { NoteWindow } from './support/note-window.ts';
import { Office } from './support/office.ts';

type Key = (window: NoteWindow) => void;

const typing = (text: string): Key[] => text.split('').map((letter) => (window) => window.type(letter));
const overtyping = (from: number, to: number, text: string): Key[] => [
  (window) => window.replace({ from, to, insert: text.charAt(0) }),
  ...typing(text.slice(1)),
];
const backspacing = (from: number, to: number, text: string): Key[] => [
  (window) => window.replace({ from: to - 1, to, insert: '' }),
  ...Array.from({ length: to - from - 1 }, (): Key => (window) => window.backspace()),
  ...typing(text),
];

/** Returns the two versions of a conflict that is the whole text, the one by `author` first. */
function versionsIn(text: string, author: string): string[] {
  const [, first, name, second = ''] = /^(.*)\n> \*\*(\w+) · .*\n> (.*)\n$/.exec(text) ?? [];
  if (first === undefined) return [text];
  return name === author ? [second, first] : [first, second];
}

describe('on three laptops', () => {
  let office: Office;
  let ana: Laptop;
  let bo: Laptop;
  beforeEach(async () => {
    office = await Office.open({ laptops: 3 });
    const followers = office.laptops.filter(({ member }) => member.status().cluster?.role === 'follower');
    [ana, bo] = followers as [Laptop, Laptop];
  });
  afterEach(() => office.close());

  const holds = {
    'is busy': async (ms: number): Promise<void> => {
      bo.hardware.pause(ms);
      await office.time.delay(ms);
    },
    'is disconnected from its window': async (ms: number, window: NoteWindow): Promise<void> => {
      window.session.disconnected();
      await office.time.delay(ms);
      await window.session.open();
    },
    // The window reopens the note only once the member has caught up.
    'is restarting': async (ms: number, window: NoteWindow): Promise<void> => {
      bo.crash();
      await office.time.delay(ms);
      await bo.start();
      window.session.disconnected();
      await office.time.delay(3_000);
      await window.session.open();
    },
  };

  /** Ana and Bo type at the same time, while Bo's edits are held. */
  async function cross(base: string, ofAna: Key[], ofBo: Key[], hold: keyof typeof holds, ms: number) {
    const { time } = office;
    const note = await office.createNote(base);
    const windows = await time.finish(Promise.all([ana.open(note), bo.open(note)]));
    await time.pass(60_000);
    async function press(window: NoteWindow, keys: Key[], delayMs: number): Promise<void> {
      await time.delay(delayMs);
      for (const key of keys) {
        key(window);
        await time.delay(150);
      }
    }
    await time.finish(
      Promise.all([
        holds[hold](ms, windows[1]),
        press(windows[0], ofAna, 0),
        press(windows[1], ofBo, ms === 0 ? 0 : 50),
      ]),
    );
    await time.pass(10_000);
    return { text: (await office.gather())[0]!.text, warnings: office.warningsIn(note).length };
  }

  describe.each([
    ['is busy', 0],
    ['is busy', 300],
    ['is busy', 4_000],
    ['is disconnected from its window', 300],
    ['is restarting', 2_000],
  ] as const)("if Bo's member %s for %i ms", (hold, ms) => {
    it.each<[string, Key[], Key[], string, string]>([
      ['by typing over it', overtyping(6, 8, '35'), overtyping(6, 8, '24'), '35', '24'],
      ['with Backspace', backspacing(6, 8, '35'), backspacing(6, 8, '24'), '35', '24'],
      ['one digit each', overtyping(7, 8, '5'), overtyping(6, 7, '2'), '15', '20'],
    ])('a number that both replace %s becomes a conflict', async (_how, ofAna, ofBo, first, second) => {
      const { text, warnings } = await cross('Bring 10 cups.', ofAna, ofBo, hold, ms);
      expect([versionsIn(text, ana.name), warnings]).toEqual([[`Bring ${first} cups.`, `Bring ${second} cups.`], 0]);
    });

    it('people who type in different words get no warning', async () => {
      const result = await cross('Bring 10 cups.', overtyping(5, 5, ' us'), overtyping(13, 13, ' now'), hold, ms);
      expect(result).toEqual({ text: 'Bring us 10 cups now.', warnings: 0 });
    });
  });

  it.each(Object.keys(holds) as (keyof typeof holds)[])(
    "a tick on a task that is replaced while Bo's member %s gets a warning",
    async (hold) => {
      const result = await cross('- [ ] Buy bread', overtyping(6, 15, 'Pay rent'), overtyping(3, 4, 'x'), hold, 2_500);
      expect(result).toEqual({ text: '- [x] Pay rent', warnings: 1 });
    },
  );

  it('the same correction by both appears once', async () => {
    const result = await cross('Bring 10 cups.', overtyping(6, 8, '35'), overtyping(6, 8, '35'), 'is busy', 300);
    expect(result).toEqual({ text: 'Bring 35 cups.', warnings: 0 });
  });

  it('a property that both replace gets a warning, because its conflict would not be under the cursor', async () => {
    const base = '---\ncups: 10\n---\nText';
    expect((await cross(base, overtyping(10, 12, '35'), overtyping(10, 12, '24'), 'is busy', 300)).warnings).toBe(1);
  });
});

it("a keystroke in flight during a stall stays out of the other person's version", async () => {
  const story = {
    base: '| day | cooks |\n| --- | --- |\n| Monday |  |\n',
    a: [{ after: 'Monday | ', type: 'Ines' }],
    b: [{ after: 'Monday | ', type: 'Omar' }],
  };
  const { text } = await playStory(
    story,
    delays.find(({ name }) => name === 'delay: Bo stalls')!,
    1,
  );
  expect(text).toContain('| Ines |');
  expect(text).toContain('| Omar |');
});
