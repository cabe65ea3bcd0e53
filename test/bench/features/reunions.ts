/** The features that bring together the work of two members that were apart. */
import assert from 'node:assert/strict';
import { addressOf, everyoneVotes, joinAt, type Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { pidOf, sleep } from '../usage.ts';
import { replacing, scattering, type Inputs, type Splice } from './inputs.ts';
import {
  edit,
  longNoteId as note,
  probed,
  settle,
  shortNoteId,
  startWithNote,
  startWithNotebook,
  textOf,
  timeoutMs,
  type Feature,
  type Trial,
} from './trial.ts';

/** The words that Ana and Bo add, which the generated texts never contain. */
const anasWord = 'aardvark';
const bosWord = 'bobolink';

export const reunionFeatures = {
  'merge-scattered'(laptops, inputs) {
    const text = inputs.manuscript();
    return merge(laptops, inputs, text, scattering(text, anasWord, 20 * inputs.scale, inputs.random));
  },

  'merge-paragraphs'(laptops, inputs) {
    const text = inputs.longText(() => `${inputs.prose.words(30)}.\n\n`);
    return merge(laptops, inputs, text, replacing(text, /\./g, ` ${anasWord}!`));
  },

  'merge-sorted'(laptops, inputs) {
    const text = inputs.longText(() => `- ${inputs.prose.words(12)}\n`);
    const sorted = `${text.trimEnd().split('\n').sort().join('\n')}\n- ${anasWord}\n`;
    return merge(laptops, inputs, text, [{ from: 0, to: text.length, insert: sorted }]);
  },

  'merge-column'(laptops, inputs) {
    const rows = inputs.longText((number) => `| ${number} | ${inputs.prose.words(8)} | ${inputs.prose.words(10)} |\n`);
    const text = `| Item | What | Why |\n| --- | --- | --- |\n${rows}`;
    const cells = [anasWord, '---'];
    const column = replacing(text, /(?<=\|)$/gm, '').map((at, row) => ({ ...at, insert: ` ${cells[row] ?? 'no'} |` }));
    return merge(laptops, inputs, text, column);
  },

  /** Each member continues alone and changes a tenth of the notes, including the long one. Then Bo rejoins Ana. */
  async rejoin(laptops, inputs) {
    const { member: founder, count } = await startWithNotebook(laptops, inputs);
    const joiner = await addBo(laptops, founder);
    const changed = Array.from({ length: Math.floor(count / 10) }, (_, number) => number);
    const continueAlone = async (member: MemberProcess, word: string, stride: number): Promise<void> => {
      await member.until('the majority is lost', ({ cluster }) => (cluster?.lostMajority ?? null) !== null, timeoutMs);
      await member.call('recover', { clusterName: 'Field team', lost: [] });
      await member.until('it has recovered', ({ cluster }) => (cluster?.recovery ?? null) !== null, timeoutMs);
      const addWord = async (id: string, places: number): Promise<void> =>
        await edit(member, id, scattering(await textOf(member, id), word, places, inputs.random));
      await addWord(note, 5 * inputs.scale);
      await Promise.all(changed.map((number) => addWord(shortNoteId(number * stride), 2)));
    };
    await founder.end('SIGKILL');
    await continueAlone(joiner, bosWord, 1);
    await joiner.end('SIGKILL');
    const ana = await laptops.restart(founder);
    await continueAlone(ana, anasWord, 2);
    const bo = await laptops.restart(joiner);
    const run = async (): Promise<void> => {
      // Without mDNS, nothing else connects two sides that have each left the other out.
      await bo.call('testPeer', { address: addressOf(ana) });
      const { cluster } = await bo.until('it meets Ana', (status) => status.cluster?.elsewhere.length === 1, timeoutMs);
      await bo.call('rejoin', { epoch: cluster!.elsewhere[0]!.epoch });
      for (const id of [note, ...changed.map(shortNoteId)]) await untilItHas(ana, id, [bosWord]);
      await bo.until(
        'it is back',
        ({ phase, waitingEdits }) => phase.type === 'member' && waitingEdits === 0,
        timeoutMs,
      );
    };
    return { members: [ana, bo], run };
  },
} satisfies Record<string, Feature>;

/** Offline, Ana makes the given change to a long note while Bo adds scattered words. Then they meet. */
async function merge(laptops: Laptops, inputs: Inputs, text: string, anasChange: Splice[]): Promise<Trial> {
  const ana = await startWithNote(laptops, text);
  const stopped = await addBo(laptops, ana);
  await stopped.end('SIGKILL');
  await ana.until('there is no leader', ({ cluster }) => cluster?.leader === null, timeoutMs);
  await ana.call('notes.edit', { note, splices: anasChange });
  await settle([ana]);
  process.kill(pidOf(ana), 'SIGSTOP');
  const bo = await laptops.restart(stopped);
  await bo.call('notes.edit', { note, splices: scattering(text, bosWord, 5 * inputs.scale, inputs.random) });
  const run = async (): Promise<void> => {
    for (const member of [ana, bo]) await member.until('all is sent', (now) => now.waitingEdits === 0, timeoutMs);
    for (const member of [ana, bo]) await untilItHas(member, note, [anasWord, bosWord]);
  };
  return { members: [ana, bo], frozen: ana, run };
}

async function addBo(laptops: Laptops, ana: MemberProcess): Promise<MemberProcess> {
  const bo = await laptops.start(probed('Bo'));
  await joinAt(ana, bo);
  await everyoneVotes([ana, bo], 2, timeoutMs);
  await bo.call('registers.set', { name: 'any', value: '', timeoutMs });
  return bo;
}

/** Waits until the committed text has all the words. Reads rarely, because that counts towards the CPU time. */
async function untilItHas(member: MemberProcess, id: string, words: readonly string[]): Promise<void> {
  for (const deadlineMs = Date.now() + timeoutMs; ; await sleep(1)) {
    const text = await textOf(member, id);
    if (words.every((word) => text.includes(word))) return;
    assert.ok(Date.now() < deadlineMs, 'The changes were not merged.');
  }
}
