/**
 * Reproduces the bugs in docs/limits.md. Each scene runs in a hook, so only its final assertion can be the
 * expected failure. After fixing a bug, make its test an ordinary one and remove it from that page.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { threadSplices } from '../../src/text/comment-threads.ts';
import { writeComment } from '../../src/notes/text/critic-marks.ts';
import type { Splice } from '../../src/notes/text/splices.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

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

const question = comment('Ana', 'aaaaaa');
const answer = comment('Bo', 'aaaaaa');
const thread = `We need {==chairs==}${question}${answer}.`;
knownIssue(
  'deleting the last two comments of a thread at once removes its highlight',
  { base: thread },
  atOnce(replacing(thread, question, ''), replacing(thread, answer, '')),
  (text) => expect(text).toBe('We need chairs.'),
);

describe('a known issue of snapshots', () => {
  let notices: string[];
  beforeAll(async () => {
    const snapshots = { everyEntries: 1, everyBytes: Infinity, trailingEntries: 0 };
    const office = await Office.open({ laptops: 3, snapshots });
    const { time, network } = office;
    const [ana, bo] = office.laptops as [Laptop, Laptop];
    const base = 'We meet at nine.';
    const note = await office.createNote(base);
    office.arrange('AC');
    await time.pass(15_000);
    await atOnce(replacing(base, 'nine', 'ten'), replacing(base, 'nine', 'six'))({ office, note, ana, bo });
    await time.pass(1_000);
    office.arrange('BC');
    await time.pass(30_000);
    expect(bo.notices).toMatchObject([{ type: 'two-versions' }]);
    const { snapshotsSent } = network;
    await office.gather();
    expect(network.snapshotsSent).toBeGreaterThan(snapshotsSent);
    notices = ana.notices.map(({ type }) => type);
    await office.close();
  });
  it.fails('a conflict that arrives in a snapshot is announced', () => expect(notices).toContain('two-versions'));
});

knownIssue(
  'an unsaved deletion leaves no blank line above a line that a colleague starts',
  { base: 'tent\nrope\nmaps' },
  async ({ office: { time }, note, ana, bo }) => {
    const window = await time.finish(bo.open(note));
    bo.disk.spaceBytes = 0;
    window.replace({ from: 14, to: 14, insert: '.' });
    await time.pass(2_000);
    window.replace({ from: 5, to: 10, insert: '' });
    for (const [i, insert] of ['\n', 'oil'].entries()) {
      await time.finish(ana.call('notes.edit', { note, splices: [{ from: 9 + i, to: 9 + i, insert }] }));
      await time.pass(200);
    }
    bo.disk.spaceBytes = Infinity;
    await time.pass(10_000);
  },
  (text) => expect(text).not.toContain('\n\n'),
);

knownIssue(
  'an unsaved deletion leaves no blank line if a colleague deletes the next line',
  { base: 'tent\nrope\noil\nmaps' },
  async ({ office: { time }, note, ana, bo }) => {
    const window = await time.finish(bo.open(note));
    bo.disk.spaceBytes = 0;
    window.replace({ from: 18, to: 18, insert: '.' });
    await time.pass(2_000);
    window.replace({ from: 5, to: 10, insert: '' });
    await time.finish(ana.call('notes.edit', { note, splices: [{ from: 9, to: 13, insert: '' }] }));
    await time.pass(200);
    bo.disk.spaceBytes = Infinity;
    await time.pass(10_000);
  },
  (text) => expect(text).not.toContain('\n\n'),
);

knownIssue(
  'a thread that a window and a script on one laptop reopen at the same time appears once',
  { base: 'Bring a rope.' },
  async ({ office: { time }, note, bo }) => {
    const splices = threadSplices(8, 'rope', 'aaaaaa', question);
    const window = await time.finish(bo.open(note));
    window.update([window.state.update({ changes: splices })]);
    await time.finish(bo.call('notes.edit', { note, splices }));
    window.session.send();
    await time.pass(1_000);
  },
  (text) => expect(text).toBe(`Bring a {==rope==}${question}.`),
);

const resolvable = `- tent\n- {==rope==}${question} and pegs\n- maps`;
knownIssue(
  'a resolved thread stays closed when an edit keeps its deleted line',
  { base: resolvable, isOffline: true },
  async ({ office: { time }, note, ana, bo }) => {
    const edit = (laptop: Laptop, splices: Splice[]) => time.finish(laptop.call('notes.edit', { note, splices }));
    await edit(ana, replacing(resolvable, `{==rope==}${question}`, 'rope'));
    await edit(ana, replacing('- tent\n- rope and pegs', '\n- rope and pegs', ''));
    await edit(bo, replacing(resolvable, 'pegs', 'nails'));
  },
  (text) => expect(text).not.toContain('Why?'),
);

describe('a known issue of the history', () => {
  let texts: string[];
  beforeAll(async () => {
    const office = await Office.open({ laptops: 3 });
    const { time } = office;
    const [ana, bo] = office.laptops as [Laptop, Laptop];
    const base = '- red rope\n- maps';
    const note = await office.createNote(base);
    office.arrange('AC');
    await time.pass(15_000);
    const move = [
      ...replacing(base, '- red rope\n', ''),
      { from: base.length, to: base.length, insert: '\n- red rope' },
    ];
    await atOnce(move, replacing(base, ' rope', '\n- rope'))({ office, note, ana, bo });
    expect(await office.gather()).toMatchObject([{ text: '- maps\n- red\n- rope' }]);
    const { versions } = await time.finish(ana.call('history.list', { note }));
    const read = await time.finish(Promise.all(versions.map(({ index }) => ana.call('history.read', { note, index }))));
    texts = read.map(({ text }) => text);
    await office.close();
  });
  it.fails('no version repeats a line that one person moved while another changed it offline', () =>
    expect(texts.filter((text) => /rope.*rope/s.test(text))).toEqual([]));
});
