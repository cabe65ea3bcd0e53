/**
 * Reproduces the bugs in docs/reference/known-issues.md. Each scene runs in a hook, so only its final assertion can be the
 * expected failure. After fixing a bug, make its test an ordinary one and remove it from that page.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { threadSplices, threadsOf } from '../../src/notes/text/comment-threads.ts';
import { criticMarksIn, withoutCriticMarks, writeComment } from '../../src/notes/text/critic-marks.ts';
import type { Splice } from '../../src/notes/text/splices.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';
import { commitUnconfirmed } from './support/unconfirmed-change.ts';

interface Scene {
  readonly office: Office;
  readonly note: string;
  readonly ana: Laptop;
  readonly bo: Laptop;
}

/** Ana and Bo start with `base`, online or not, and meet after `play`. `expectFixed` gets the final text. */
function knownIssue(
  claim: string,
  { base, isOffline = false }: { readonly base: string; readonly isOffline?: boolean },
  play: (scene: Scene) => Promise<unknown>,
  expectFixed: (text: string) => void,
): void {
  describe('a known issue', () => {
    let text: string;
    beforeAll(async () => {
      const office = await Office.open({ laptops: 3 });
      const [ana, bo] = office.laptops as [Laptop, Laptop];
      const note = await office.createNote(base);
      if (isOffline) office.arrange('AC');
      await office.time.pass(15_000);
      await play({ office, note, ana, bo });
      text = (await office.gather())[0]!.text;
      await office.close();
    });
    it.fails(claim, () => expectFixed(text));
  });
}

const atOnce =
  (ofAna: Splice[], ofBo: Splice[]) =>
  ({ office, note, ana, bo }: Scene) =>
    office.time.finish(
      Promise.all([ana.call('notes.edit', { note, splices: ofAna }), bo.call('notes.edit', { note, splices: ofBo })]),
    );

const replacing = (base: string, old: string, insert: string): Splice[] => [
  { from: base.indexOf(old), to: base.indexOf(old) + old.length, insert },
];
const comment = (name: string, thread: string): string =>
  writeComment({ name, time: '2026-03-14T09:30:00Z', thread }, 'Why?');

knownIssue(
  'simultaneous comments on overlapping passages keep their own passages',
  { base: 'one two three' },
  atOnce(
    threadSplices(0, 'one two', 'aaaaaa', comment('Ana', 'aaaaaa')),
    threadSplices(4, 'two three', 'bbbbbb', comment('Bo', 'bbbbbb')),
  ),
  (text) => {
    const passages = threadsOf(criticMarksIn(text)).threads.map(({ places: [{ from, to }] }) => text.slice(from, to));
    expect(passages.map(withoutCriticMarks).sort()).toEqual(['one two', 'two three']);
  },
);

const [question, answer] = [comment('Ana', 'aaaaaa'), comment('Bo', 'aaaaaa')];
const thread = `We need {==chairs==}${question}${answer}.`;
knownIssue(
  'deleting the last two comments of a thread at once removes its highlight',
  { base: thread },
  atOnce(replacing(thread, question, ''), replacing(thread, answer, '')),
  (text) => expect(text).toBe('We need chairs.'),
);

knownIssue(
  'a tag that is merged into a renamed one disappears',
  { base: '---\ntags: [job, work]\n---\nText', isOffline: true },
  async ({ office: { time }, ana, bo }) => {
    await time.finish(bo.call('tags.rename', { tag: 'job', to: 'work' }));
    await time.finish(ana.call('tags.rename', { tag: 'work', to: 'office' }));
  },
  (text) => expect(text).not.toContain('job'),
);

const door = 'The red door may be opened by staff.';
knownIssue(
  'taking different sides of a merge warning at once does not run the texts together',
  { base: door, isOffline: true },
  async (scene) => {
    const { office, note, ana, bo } = scene;
    await atOnce(replacing(door, 'may', 'may not'), replacing(door, 'staff', 'guests'))(scene);
    await office.gather();
    const { doubt } = office.doubtsIn(note)[0]!;
    await office.time.finish(
      Promise.allSettled([
        ana.call('doubts.settle', { note, doubt, take: 0 }),
        bo.call('doubts.settle', { note, doubt, take: 1 }),
      ]),
    );
  },
  (text) => expect(text).not.toMatch(/door.*door/),
);

knownIssue(
  'a line stays deleted although its author missed that it was committed',
  { base: '- tents' },
  async ({ office, note, ana, bo }) => {
    const { time } = office;
    await commitUnconfirmed(office, 'AC', { author: bo, witness: ana, note, text: '- ropes', kind: 'edit' });
    await time.pass(15_000);
    bo.crash();
    await time.finish(bo.start());
    const { text } = await time.finish(ana.call('notes.read', { note }));
    await time.finish(ana.call('notes.edit', { note, splices: [{ from: 7, to: text.length, insert: '' }] }));
  },
  (text) => expect(text).toBe('- tents'),
);
