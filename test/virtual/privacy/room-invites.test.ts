import { expect, it } from 'vitest';
import { copyNotes } from '../../../renderer/state/group/copy-notes.ts';
import { startRoomGroup } from '../../../renderer/state/group/room-group.ts';
import type { Member } from '../../../renderer/client/rpc.ts';
import { notesEn } from '../../../renderer/i18n/en/notes.ts';
import { notesZhCN } from '../../../renderer/i18n/zh-CN/notes.ts';
import { groupFolders, type GroupFolder } from '../../../src/api/shell/groups.ts';
import { writeComment } from '../../../src/notes/text/critic-marks.ts';
import { asLogIndex } from '../../../src/raft/types.ts';
import { notesOn, SplitGroup } from '../rejoin/split-group.ts';
import type { Laptop } from '../support/laptop.ts';

const pauseMs = 600_000;
const thread = `{==quorum==}${writeComment({ name: 'Ana', time: '2026-03-14T09:30:00Z', thread: 'aaaaaa' }, 'Secret')}`;

async function exam(laptops = 1) {
  const group = await SplitGroup.open({ laptops });
  const [ana] = group.laptops;
  const note = await group.create(ana, 'Exam', `What is a ${thread}?\nAnswers`);
  return { group, ana, note };
}

type Exam = Awaited<ReturnType<typeof exam>>;

const pasts: Readonly<Record<string, (exam: Exam) => Promise<unknown>>> = {
  'deleted text': async ({ group, ana, note }) => {
    await group.office.time.pass(pauseMs);
    await group.replace(ana, note, 'Answers', '');
  },
  'text that was deleted too soon to be in a version': async ({ group, ana, note }) => {
    await group.replace(ana, note, '', 'Secret');
    await group.replace(ana, note, 'Secret', '');
  },
  'a resolved comment': ({ group, ana, note }) => group.replace(ana, note, thread, 'quorum'),
  'a note in the bin': ({ group, ana, note }) => group.call(ana, 'notes.delete', { note }),
  'a former title': ({ group, ana, note }) => group.call(ana, 'notes.rename', { note, title: 'Quiz' }),
  'a former title that is part of the current one': ({ group, ana, note }) =>
    group.call(ana, 'notes.rename', { note, title: 'Exam? No' }),
};

it.each(Object.entries(pasts))('a room is invited to a group with %s only on request', async (_what, leavePast) => {
  const scene = await exam();
  const { group, ana } = scene;
  await leavePast(scene);
  expect(await group.call(ana, 'previewRoom', {})).toEqual({ hasPast: true });
  for (const guestsVote of [false, true])
    await expect(group.call(ana, 'createInvite', { room: true, guestsVote })).rejects.toMatchObject({
      code: 'has-past',
    });
  expect(notesOn(ana).invites()).toEqual([]);
  await group.call(ana, 'createInvite', { room: true, sharePast: true });
  await group.call(ana, 'createInvite', {});
  expect(notesOn(ana).invites()).toHaveLength(2);
});

it('added text, the title that a new note starts with, and an erased note are no past', async () => {
  const { group, ana, note } = await exam();
  await group.office.time.pass(pauseMs);
  await group.replace(ana, note, '', 'Good luck\n');
  for (const untitled of ['', notesEn.notes.untitled, notesZhCN.notes.untitled])
    await group.call(ana, 'notes.rename', { note: await group.create(ana, untitled, ''), title: 'Quiz' });
  await group.purge(ana, await group.create(ana, 'Grades', 'Secret'));
  expect(await group.call(ana, 'previewRoom', {})).toEqual({ hasPast: false });
  await group.call(ana, 'createInvite', { room: true });
});

it('a deletion that is still on its way counts, as does one that was made offline', async () => {
  const { group, ana, note } = await exam(3);
  const [, bo] = group.laptops;
  await group.lead(ana);
  const refused = { code: 'has-past' };
  bo.call('notes.edit', { note, splices: [{ from: 0, to: 4, insert: '' }] }).catch(() => undefined);
  await expect(group.call(bo, 'createInvite', { room: true })).rejects.toMatchObject(refused);

  await group.purge(ana, note);
  await group.arrange('AC');
  const offline = await group.create(bo, 'Quiz', 'Secret answers');
  await group.office.time.pass(pauseMs);
  await group.replace(bo, offline, 'Secret ', '');
  await group.arrange('ABC');
  await expect(group.call(ana, 'createInvite', { room: true })).rejects.toMatchObject(refused);
});

it('the guest of a group that was started with copies receives none of the past', async () => {
  const { group, ana, note } = await exam();
  await group.replace(ana, note, 'Answers', 'Secret answers');
  await group.call(ana, 'notes.rename', { note, title: 'Secret exam' });
  await group.office.time.pass(pauseMs);
  await group.replace(ana, note, `${thread}?\nSecret answers`, 'quorum?');
  await group.call(ana, 'notes.rename', { note, title: 'Quiz' });

  const host = await group.addLaptop();
  const guest = await group.addLaptop();
  await group.arrange('ABC');
  await group.call(host, 'create', { clusterName: 'Class' });
  const memberOf = (laptop: Laptop): Member => ({ call: (method, params) => laptop.call(method, params) });
  const source = { member: memberOf(ana), pathOf: () => Promise.reject(new Error('no attachments')) };
  await group.office.time.finish(copyNotes([note], source, memberOf(host)));
  await group.call(guest, 'joinByInvite', { link: (await group.call(host, 'createInvite', { room: true })).link });
  await group.rejoined(guest);

  const logOn = (laptop: Laptop): string => {
    const { consensus } = laptop.member.lifecycle.requireCluster().parts;
    const entries = consensus.entries(asLogIndex(1), consensus.status().lastIndex);
    return entries.map((entry) => (entry.kind === 'command' ? Buffer.from(entry.payload).toString() : '')).join();
  };
  expect(logOn(ana)).toContain('Secret');
  expect(logOn(guest)).toContain('What is a quorum?');
  expect(logOn(guest)).not.toContain('Secret');
});

it('a new group whose copying has failed is not used for the next attempt', async () => {
  const { group, ana, note } = await exam();
  const marks = await group.create(ana, 'Marks', 'Secret');
  const hosts = [await group.addLaptop(), await group.addLaptop()];
  const hostOf = (folder: GroupFolder): Laptop => hosts[groupFolders.indexOf(folder)]!;
  let started = 0;
  let isDiskFull = true;
  const app: Parameters<typeof startRoomGroup>[0] = {
    connection: { call: (method, params) => ana.call(method, params) },
    shell: { shareAttachment: () => Promise.reject(new Error('no attachments')) },
    groups: {
      shown: groupFolders[2],
      async start({ clusterName }) {
        const folder = groupFolders[started++]!;
        await hostOf(folder).call('create', { clusterName });
        return folder;
      },
      memberOf: (folder) => ({
        call: (method, params) =>
          isDiskFull && method === 'notes.edit'
            ? Promise.reject(new Error('full'))
            : hostOf(folder).call(method, params),
      }),
    },
  };
  const attempt = (clusterName: string, notes: string[]) =>
    group.office.time.finish(startRoomGroup(app, { clusterName, name: 'Ana' }, notes));

  await expect(attempt('Class', [note, marks])).rejects.toThrow('full');
  isDiskFull = false;
  const host = hostOf(await attempt('Lecture', [note]));
  expect(host.member.status().cluster?.name).toBe('Lecture');
  expect((await group.call(host, 'notes.list', {})).notes).toMatchObject([{ title: 'Exam' }]);
  expect((await group.call(host, 'bin.list', {})).notes).toEqual([]);
  await group.call(host, 'createInvite', { room: true });
});
