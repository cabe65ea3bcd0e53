/** The features that one member runs on its own notes. */
import assert from 'node:assert/strict';
import type { Laptops, MemberProcess } from '../../support/members/harness.ts';
import { commonTag, replacing, scattering, type Splice } from './inputs.ts';
import {
  edit,
  longNoteId as note,
  startWithNote,
  startWithNotebook,
  textOf,
  timeoutMs,
  type Feature,
  type Trial,
} from './trial.ts';

export const editingFeatures = {
  async 'accept-all'(laptops, inputs) {
    const text = inputs.reviewed('"old" → "new"');
    const member = await startWithNote(laptops, text);
    const run = async (): Promise<void> => {
      const { accepted } = await member.call('suggestions.acceptAll', { note, committed: true, timeoutMs });
      assert.equal(accepted, text.match(/\{==/g)?.length);
    };
    return { members: [member], run };
  },

  'restore-scattered': (laptops, inputs) =>
    restoreAfter(laptops, inputs.manuscript(), (text) => scattering(text, 'lately', 20 * inputs.scale, inputs.random)),
  'restore-paragraphs': (laptops, inputs) =>
    restoreAfter(laptops, inputs.manuscript(), (text) => replacing(text, /\.$/gm, '!')),
  'restore-rewritten': (laptops, inputs) =>
    restoreAfter(laptops, inputs.manuscript(), (text) => [{ from: 0, to: text.length, insert: inputs.manuscript() }]),
  'restore-commented': (laptops, inputs) =>
    restoreAfter(laptops, inputs.reviewed('Is this right?'), (text) => replacing(text, /\.$/gm, '!')),

  async 'tag-rename-notebook'(laptops, inputs) {
    const { member, count } = await startWithNotebook(laptops, inputs);
    const run = async (): Promise<void> => {
      const { changed } = await member.call('tags.rename', { tag: commonTag, to: 'crew' });
      assert.equal(changed, count - 1);
    };
    return { members: [member], run };
  },

  async 'tag-rename-log'(laptops, inputs) {
    const text = inputs.longText((number) => `10:${number % 60}:00 ${inputs.random.below(9)} °C #fridge\n`);
    const member = await startWithNote(laptops, text);
    const run = async (): Promise<void> => {
      const { changed } = await member.call('tags.rename', { tag: 'fridge', to: 'cooler' });
      assert.equal(changed, 1);
    };
    return { members: [member], run };
  },

  async 'tasks-notebook'(laptops, inputs) {
    const { member } = await startWithNotebook(laptops, inputs);
    return { members: [member], run: () => listAndTick(member) };
  },

  async 'tasks-checklist'(laptops, inputs) {
    const text = inputs.longText(() => `- [ ] ${inputs.prose.words(4)} @Ana 2027-03-${10 + inputs.random.below(20)}\n`);
    const member = await startWithNote(laptops, text);
    return { members: [member], run: () => listAndTick(member) };
  },

  async 'search-words'(laptops, inputs) {
    const { member, count } = await startWithNotebook(laptops, inputs);
    const run = async (): Promise<void> => {
      const search = async (text: string) => (await member.call('search', { text, all: true, operators: true })).hits;
      assert.equal((await search(`tag:${commonTag}`))?.length, count - 1);
      assert.deepEqual(await search('xylophone'), []);
      for (const text of ['the', inputs.prose.words(2), `"${inputs.prose.words(2)}"`, 'is:task -laptop'])
        await search(text);
    };
    return { members: [member], run };
  },
} satisfies Record<string, Feature>;

/** Restores the version of a long note from before a change. */
async function restoreAfter(laptops: Laptops, text: string, change: (text: string) => Splice[]): Promise<Trial> {
  const member = await startWithNote(laptops, text);
  const { index } = (await member.call('history.list', { note })).versions[0]!;
  // A large deletion starts a new version.
  const cut = text.indexOf('\n', 500);
  await edit(member, note, [{ from: 0, to: cut, insert: '' }]);
  await edit(member, note, change(text.slice(cut)));
  const run = async (): Promise<void> => {
    await member.call('history.restore', { note, index, timeoutMs });
    assert.ok((await textOf(member, note)) === text, 'The version was not restored.');
  };
  return { members: [member], run };
}

async function listAndTick(member: MemberProcess): Promise<void> {
  const { tasks, total } = await member.call('tasks.list', {});
  const { note: itsNote, task } = tasks.at(-1)!;
  await member.call('tasks.tick', { note: itsNote, task });
  assert.equal((await member.call('tasks.list', {})).total, total - 1);
}
