import { describe, expect, it } from 'vitest';
import { wasLeftBehind } from '../../../src/api/cluster/left-behind.ts';
import { isMember } from '../../../src/raft/configuration.ts';
import type { Laptop } from '../support/laptop.ts';
import { Reader } from '../visitors/reader.ts';
import { clusterOf, membersOn, notesOn, phaseOf, SplitGroup, textsOn } from './split-group.ts';

const stepOf = (laptop: Laptop) => {
  const phase = laptop.member.lifecycle.phase();
  return 'step' in phase ? phase.step.type : null;
};

/** Chen ("the traveller") recovers alone, while the others ("the team") keep their majority. */
async function hotel(laptops = 3, text = 'The code is 1234.') {
  const group = await SplitGroup.open({ laptops });
  const note = await group.office.createNote(text);
  await group.arrange('ABD');
  await group.recover(group.laptops[2]);
  return { group, note };
}

it('only the laptop that recovered alone is asked to rejoin, and it is re-added as a learner before it votes again', async () => {
  const { group } = await hotel();
  const [ana, , chen] = group.laptops;
  await group.arrange('ABC');
  expect(group.laptops.map(({ member }) => wasLeftBehind(member.status()))).toEqual([false, false, true]);
  expect(clusterOf(ana).elsewhere).toMatchObject([{ type: 'behind', returning: true }]);
  const { consensus } = ana.member.lifecycle.requireCluster().parts;
  const before = consensus.status().lastIndex;
  await group.rejoin(chen);
  const changes = consensus
    .entries(before, consensus.status().lastIndex)
    .flatMap((entry) => (entry.kind === 'configuration' ? entry.changes : []))
    .filter(({ member }) => member === chen.member.self);
  expect([...new Set(changes.map(({ type }) => type))]).toEqual(['remove', 'add-learner', 'promote']);
});

it('a laptop that is waiting to rejoin does not count towards the majority, even after a crash', async () => {
  const { group } = await hotel();
  const [ana, bo, chen] = group.laptops;
  await group.arrange('ABC');
  bo.closeLid();
  await group.beginRejoin(chen);
  chen.cutPower();
  await group.office.time.finish(chen.start());
  await group.arrange('ABC');
  expect([clusterOf(ana).leader, phaseOf(chen)]).toEqual([null, 'rejoining']);
  bo.openLid();
  await group.rejoined(chen);
});

it('a laptop whose readmission is interrupted by a recovery returns as a member, and is trusted', async () => {
  const { group, note } = await hotel();
  const [ana, , chen] = group.laptops;
  await group.replace(chen, note, '1234', '0000');
  await group.call(chen, 'remove', { members: [group.laptops[1].member.self] });
  await group.arrange('ABC');
  await group.lead(ana);
  await group.beginRejoin(chen);
  const { consensus } = ana.member.lifecycle.requireCluster().parts;
  await group.until('Chen is out', () => !isMember(consensus.status().configuration, chen.member.self), 1);
  await group.arrange();
  await group.recover(ana);
  await group.call(chen, 'cancelRejoin', {});
  await group.arrange('AC');
  await group.rejoin(chen);
  expect([textsOn(ana), clusterOf(ana).recovery?.former]).toEqual([['The code is 0000.'], []]);
});

it('if both sides rejoin at the same moment, all end up in the team’s epoch', async () => {
  const { group } = await hotel();
  await group.arrange('ABC');
  const calls = group.laptops.map((laptop) => laptop.call('rejoin', { epoch: clusterOf(laptop).elsewhere[0]!.epoch }));
  await group.office.time.finish(Promise.all(calls));
  for (const laptop of group.laptops) await group.rejoined(laptop);
  for (const laptop of group.laptops) expect(clusterOf(laptop)).toMatchObject({ recovery: null, reachable: 3 });
});

it("a laptop that the team removed stays removed when the team moves to the traveller's epoch", async () => {
  const { group } = await hotel(5);
  const [ana, , , , eva] = group.laptops;
  await group.remove(ana, eva);
  await group.arrange('ABCD');
  await group.rejoin(ana);
  await group.arrange('ACE');
  await group.beginRejoin(eva);
  await group.until('Eva needs an approval', () => stepOf(eva) === 'approval');
  expect(membersOn(ana)).toEqual(['Ana', 'Chen']);
});

it.each(['remove', 'keep'])(
  'the traveller’s text is not merged until the team decides to %s a voter that he blocked',
  async (choice) => {
    const { group, note } = await hotel();
    const [ana, bo, chen] = group.laptops;
    const member = bo.member.self;
    await group.remove(chen, bo);
    await group.replace(chen, note, '1234', '4711');
    await group.arrange('ABC');
    await group.beginRejoin(chen);
    await group.arrange('ABC');
    expect(clusterOf(ana).proposedRemovals).toMatchObject([{ name: 'Bo', by: 'Chen' }]);
    expect(textsOn(bo)).toEqual(['The code is 1234.']);
    await expect(group.call(bo, 'declineRemoval', { member })).rejects.toMatchObject({ code: 'refused' });

    await (choice === 'remove' ? group.remove(ana, bo) : group.call(ana, 'declineRemoval', { member }));
    await group.rejoined(chen);
    expect(textsOn(ana)).toEqual(['The code is 4711.']);
    expect([membersOn(ana).includes('Bo'), clusterOf(ana).proposedRemovals]).toEqual([choice === 'keep', undefined]);
  },
);

it('neither side offers to rejoin an epoch announced only by a laptop that it has excluded', async () => {
  const { group } = await hotel();
  const [ana, bo, chen] = group.laptops;
  for (const laptop of [ana, bo]) await group.remove(chen, laptop);
  await group.remove(ana, chen);
  await group.arrange('ABC');
  expect(group.laptops.flatMap((laptop) => clusterOf(laptop).elsewhere)).toEqual([]);
});

it.each(['approval', 'invite'])(
  'a removed laptop that is readmitted by %s does not carry over its revocations or purges',
  async (way) => {
    const { group, note } = await hotel();
    const [ana, bo, chen] = group.laptops;
    await group.remove(chen, bo);
    await group.purge(chen, note);
    await group.remove(ana, chen);
    await group.arrange('ABC');
    if (way === 'invite') {
      const { link } = await group.call(ana, 'createInvite', {});
      await group.call(chen, 'joinByInvite', { link });
    } else {
      await group.beginRejoin(chen);
      await group.arrange('ABC');
      await group.call(ana, 'approve', { members: [chen.member.self] });
    }
    await group.rejoined(chen);
    expect([membersOn(ana), clusterOf(ana).proposedRemovals]).toEqual([['Ana', 'Bo', 'Chen'], undefined]);
    expect(notesOn(ana).deletedNotes()).toMatchObject([{ note }]);
  },
);

it('lines that a removed laptop wrote in the abandoned epoch are offered as recovered text, not merged', async () => {
  const { group, note } = await hotel(5);
  const [ana, , chen, , eva] = group.laptops;
  await group.remove(ana, eva);
  await group.arrange('ABD', 'CE');
  await group.rejoin(eva);
  await group.replace(eva, note, '1234', '0000');
  await group.arrange('ABCD');
  await group.rejoin(chen);
  expect([textsOn(ana), group.copies(), membersOn(ana).includes('Eva')]).toEqual([
    ['The code is 1234.'],
    ['Plan'],
    false,
  ]);
});

it("a removed laptop's edit of a shared draft is withheld, and the words that it overwrote are merged", async () => {
  const group = await SplitGroup.open({ laptops: 4 });
  const [ana, bo, chen] = group.laptops;
  const note = await group.office.createNote('Tents');
  await group.arrange('BC');
  await group.recover(ana);
  await group.replace(chen, note, 'Tents', 'Tents\nRope');
  await group.replace(bo, note, 'Rope', 'Maps');
  await group.remove(ana, bo);
  await group.arrange('AC');
  await group.rejoin(chen);
  const { texts } = await group.call(ana, 'found.list', {});
  expect([textsOn(ana), texts.map(({ excerpt }) => excerpt)]).toEqual([['Tents\nRope'], ['Maps']]);
});

it('a new note in the bin is offered as recovered text if a removed laptop wrote in it', async () => {
  const { group } = await hotel(5);
  const [ana, , chen, , eva] = group.laptops;
  await group.remove(ana, eva);
  await group.arrange('ABD', 'CE');
  await group.rejoin(eva);
  const note = await group.create(chen, 'Receipts', 'Taxi\nHotel');
  await group.replace(eva, note, 'Taxi', 'Train');
  await group.call(chen, 'notes.delete', { note });
  await group.arrange('ABCD');
  await group.rejoin(chen);
  expect([textsOn(ana), group.copies()]).toEqual([['The code is 1234.'], ['Receipts']]);
});

it('a line stays deleted although the last author of its note joined after the fork', async () => {
  const { group, note } = await hotel(3, 'Tents\nRope\nMaps');
  const [ana, , chen] = group.laptops;
  const dee = await group.addLaptop();
  await group.arrange('ABD');
  await group.call(dee, 'joinByInvite', { link: (await group.call(ana, 'createInvite', {})).link });
  await group.arrange('ABD');
  await group.replace(ana, note, '\nMaps', '');
  await group.replace(dee, note, 'Tents', 'Two tents');
  await group.arrange('AC');
  await group.rejoin(ana);
  expect(await group.read(chen, note)).toBe('Two tents\nRope');
  expect(chen.notices.map(({ type }) => type)).not.toContain('lines-withheld');
});

it('an invite that the abandoned epoch revoked stays revoked, and one that it created does not carry over', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  const { invite } = await group.call(chen, 'createInvite', {});
  await group.arrange('AB');
  await group.recover(chen);
  await group.call(ana, 'revokeInvite', { invite });
  const created = await group.call(ana, 'createInvite', {});
  await group.arrange('ABC');
  await group.rejoin(ana);
  expect([notesOn(chen).invite(invite)?.state.type, notesOn(chen).invite(created.invite)]).toEqual(['revoked', null]);
});

it('the traveller’s recovery does not revoke the team’s invites', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  const { invite } = await group.call(ana, 'createInvite', {});
  await group.office.gather();
  await group.arrange('AB');
  await group.recover(chen);
  await group.arrange('ABC');
  await group.rejoin(chen);
  expect(notesOn(ana).invite(invite)?.state.type).toBe('open');
});

it('a note that the traveller withdrew from visitors stays withdrawn', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [, , chen] = group.laptops;
  await group.office.createNote('Tents\n\n#work', 'Offer');
  const note = await group.office.createNote('Bo earns 71,000.\n\n#work', 'Salaries');
  const { visit } = await group.call(chen, 'visits.create', { scope: { type: 'tag', tag: 'work' }, access: 'read' });
  await group.arrange('AB');
  await group.recover(chen);
  await group.replace(chen, note, '#work', '');
  await group.arrange('ABC');
  await group.call(chen, 'rejoin', { epoch: 0 });
  await group.rejoined(chen);
  const mia = new Reader(chen, visit);
  await group.office.time.finish(mia.connect());
  await group.office.time.pass(30_000);
  expect([mia.titles, mia.hasSeen('earns')]).toEqual([['Offer'], false]);
});

it('guests whom the traveller removed stay removed, and the team’s invite for them is revoked', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  const dee = await group.addLaptop();
  await group.arrange('ABCD');
  const { invite, link } = await group.call(ana, 'createInvite', { room: true, guestsVote: false });
  await group.call(dee, 'joinByInvite', { link });
  await group.office.gather();
  await group.arrange('ABD');
  await group.recover(chen);
  await group.call(chen, 'removeGuests', { invite });
  await group.arrange('ABCD');
  await group.rejoin(chen);
  expect([membersOn(ana), notesOn(ana).invite(invite)?.state.type]).toEqual([['Ana', 'Bo', 'Chen'], 'revoked']);
});

it('a guest whom only the traveller admitted needs an approval from the team', async () => {
  const { group } = await hotel();
  const [ana, , chen] = group.laptops;
  const dee = await group.addLaptop();
  await group.arrange('AB', 'CD');
  const { link } = await group.call(chen, 'createInvite', { room: true, guestsVote: false });
  await group.call(dee, 'joinByInvite', { link });
  await group.arrange('ABCD');
  await group.rejoin(chen);
  await group.beginRejoin(dee);
  await group.until('Dee needs an approval', () => stepOf(dee) === 'approval');
  expect(membersOn(ana)).toEqual(['Ana', 'Bo', 'Chen']);
});

it('a visitor link that the traveller ended stays ended after he rejoins', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [, , chen] = group.laptops;
  const { visit } = await group.call(chen, 'visits.create', { scope: { type: 'all' }, access: 'read' });
  await group.arrange('AB');
  await group.recover(chen);
  await group.call(chen, 'visits.end', { visit });
  await group.arrange('ABC');
  await group.rejoin(chen);
  expect(await group.call(chen, 'visits.list', {})).toEqual({ visits: [], port: null });
});

it("a note that the traveller withdrew is also withdrawn from the team's link, even if the team has edited it", async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  await group.office.createNote('Tents\n\n#work', 'Offer');
  const note = await group.office.createNote('Draft\n\nAmounts\n\n#work', 'Salaries');
  const { visit } = await group.call(ana, 'visits.create', { scope: { type: 'tag', tag: 'work' }, access: 'read' });
  await group.arrange('AB');
  await group.recover(chen);
  await group.replace(chen, note, '#work', '');
  await group.replace(chen, note, 'Amounts', 'Bo earns 71,000.');
  await group.replace(ana, note, '#work', '#work #urgent');
  const mia = new Reader(ana, visit);
  await group.office.time.finish(mia.connect());
  await group.arrange('ABC');
  await group.rejoin(chen);
  await group.office.time.pass(30_000);
  expect([mia.titles, mia.hasSeen('earns')]).toEqual([['Offer'], false]);
});

it('work and revocations from before a second recovery carry over', async () => {
  const group = await SplitGroup.open({ laptops: 5 });
  const [ana, , chen, dee, eva] = group.laptops;
  const note = await group.office.createNote('one\n\ntwo\n\nthree');
  const purged = await group.office.createNote('secret');
  const { invite } = await group.call(chen, 'createInvite', {});
  await group.arrange('ABD', 'CE');
  await group.recover(chen);
  await group.rejoin(eva);
  await group.remove(chen, dee);
  await group.replace(chen, note, 'one', 'first');
  await group.purge(chen, purged);
  await group.until('the logs are compacted', () =>
    [chen, eva].every((laptop) => clusterOf(laptop).purge === undefined),
  );
  await group.call(chen, 'revokeInvite', { invite });
  await group.arrange('ABD');
  await group.recover(eva);
  await group.replace(eva, note, 'two', 'second');
  await group.replace(ana, note, 'three', 'third');
  await group.arrange('ABDE');
  await group.beginRejoin(eva);
  await group.arrange('ABDE');
  expect(clusterOf(ana).proposedRemovals).toMatchObject([{ name: 'Dee' }]);
  await group.remove(ana, dee);
  await group.rejoined(eva);
  expect(notesOn(ana).invite(invite)?.state.type).toBe('revoked');
  await group.arrange('ABCE');
  await group.rejoin(chen);
  expect([textsOn(ana), group.copies()]).toEqual([['first\n\nsecond\n\nthird'], []]);
});

describe('the text of a guest without a vote, whose side has blocked Bo,', () => {
  async function split() {
    const { group, note } = await hotel();
    const [ana, bo, chen] = group.laptops;
    const dee = await group.addLaptop();
    await group.arrange('AB', 'CD');
    const { link } = await group.call(chen, 'createInvite', { room: true, guestsVote: false });
    await group.call(dee, 'joinByInvite', { link });
    await group.rejoined(dee);
    await group.remove(chen, bo);
    await group.replace(dee, note, '1234', '4711');
    const admitGuest = async (room: string) => {
      await group.arrange(room);
      const invite = await group.call(ana, 'createInvite', { room: true, guestsVote: false });
      await group.beginRejoin(dee);
      await group.until('Dee needs an approval', () => stepOf(dee) === 'approval');
      await group.call(dee, 'joinByInvite', { link: invite.link });
      await group.arrange(room);
    };
    return { group, dee, admitGuest };
  }

  it('stays on her laptop if nobody has carried that removal over to the team', async () => {
    const { group, dee, admitGuest } = await split();
    await admitGuest('ABD');
    await group.rejoined(dee);
    expect([textsOn(group.laptops[1]), group.copies()]).toEqual([['The code is 1234.'], ['Plan']]);
  });

  it('waits for the decision about the removal, and then merges', async () => {
    const { group, dee, admitGuest } = await split();
    const [ana, bo, chen] = group.laptops;
    await group.arrange('ABC');
    await group.beginRejoin(chen);
    await group.arrange('ABC');
    await admitGuest('ABD');
    expect(textsOn(bo)).toEqual(['The code is 1234.']);
    await group.call(ana, 'declineRemoval', { member: bo.member.self });
    await group.rejoined(dee);
    expect([textsOn(ana), group.copies()]).toEqual([['The code is 4711.'], []]);
  });
});

it.each([
  ['stays on her laptop while an invite that her side revoked is still open', false],
  ['is merged once the team also revokes an invite that her side revoked', true],
])('the text of a guest without a vote %s', async (_what, isRevoked) => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  const { invite } = await group.call(chen, 'createInvite', {});
  const note = await group.office.createNote('The code is 1234.');
  const dee = await group.addLaptop();
  await group.arrange('AB', 'CD');
  await group.recover(chen);
  const inviteGuest = async (host: Laptop) => {
    const { link } = await group.call(host, 'createInvite', { room: true, guestsVote: false });
    await group.call(dee, 'joinByInvite', { link });
    await group.rejoined(dee);
  };
  await inviteGuest(chen);
  await group.call(chen, 'revokeInvite', { invite });
  await group.replace(dee, note, '1234', '4711');
  await group.arrange('ABD');
  if (isRevoked) await group.call(ana, 'revokeInvite', { invite });
  await inviteGuest(ana);
  expect([textsOn(ana), group.copies()]).toEqual(
    isRevoked ? [['The code is 4711.'], []] : [['The code is 1234.'], ['Plan']],
  );
});
