import { expect, it, vi } from 'vitest';
import type { Params } from '../../../src/api/contract.ts';
import { membersOn, notesOn, SplitGroup } from './split-group.ts';

/** Chen creates an invite, and then recovers alone while the others keep their majority. */
async function hotel(params: Params<'createInvite'> = {}) {
  const group = await SplitGroup.open({ laptops: 5 });
  const [ana, , chen] = group.laptops;
  const { invite, link } = await group.call(chen, 'createInvite', params);
  await group.arrange('ABDE');
  await group.recover(chen);
  const comeHome = async () => {
    await group.arrange('ABCDEF');
    await group.rejoin(chen);
  };
  return { group, invite, link, comeHome, state: () => notesOn(ana).invite(invite)?.state.type };
}

/** Chen and Eva each continue alone. Eva revokes the invite and rejoins Chen, who then rejoins the team without her. */
async function revokeThroughChen(group: SplitGroup, invite: string): Promise<void> {
  const [, , chen, , eva] = group.laptops;
  await group.arrange('ABD');
  await group.recover(chen);
  await group.recover(eva);
  await group.call(eva, 'revokeInvite', { invite });
  await group.arrange('ABD', 'CE');
  await group.rejoin(eva);
  await group.arrange('ABCD');
  await group.rejoin(chen);
}

/** Runs `action` after the team has removed the traveller, and before it adds him again. */
function duringRepair({ laptops }: SplitGroup, action: () => Promise<unknown>): void {
  for (const { member } of laptops) {
    const { consensus } = member.lifecycle.requireCluster().parts;
    const change = consensus.change.bind(consensus);
    const spy = vi.spyOn(consensus, 'change').mockImplementation(async (changes, timeoutMs) => {
      if (changes[0]?.type === 'add-learner') {
        spy.mockRestore();
        await action();
      }
      await change(changes, timeoutMs);
    });
  }
}

it.each([false, true])('the traveller’s own invite still works after his return (room: %s)', async (room) => {
  const { group, link, comeHome } = await hotel({ room });
  const finn = await group.addLaptop();
  await comeHome();
  await group.call(finn, 'joinByInvite', { link });
  await group.rejoined(finn);
  expect(membersOn(group.laptops[0])).toContain('Finn');
});

it('the traveller’s invite still expires at its original time', async () => {
  const { group, comeHome, state } = await hotel({ expiresInMs: 60_000 });
  await comeHome();
  expect(state()).toBe('open');
  await group.office.time.pass(30_000);
  expect(state()).toBe('expired');
});

it.each(['in the hotel', 'in the office', 'during the repair'])('an invite revoked %s stays revoked', async (when) => {
  const { group, invite, comeHome, state } = await hotel();
  const [ana, , chen] = group.laptops;
  if (when === 'during the repair') duringRepair(group, () => ana.call('revokeInvite', { invite }));
  else await group.call(when === 'in the hotel' ? chen : ana, 'revokeInvite', { invite });
  await comeHome();
  expect(state()).toBe('revoked');
});

it.each([false, true])(
  'the traveller’s invite does not admit a laptop that was removed while he was rejoining (keepInvites: %s)',
  async (keepInvites) => {
    const { group, link, state } = await hotel();
    const [ana, , chen, , eva] = group.laptops;
    duringRepair(group, () => ana.call('remove', { members: [eva.member.self], keepInvites }));
    await group.arrange('ABCD');
    await group.rejoin(chen);
    await group.arrange('ABCDE');
    expect(state()).toBe(keepInvites ? 'open' : 'revoked');
    await expect(group.call(eva, 'joinByInvite', { link })).rejects.toMatchObject({ code: 'invite-revoked' });
  },
);

it('the traveller’s removal of a guest ends the invites that the team has made since', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  const guest = await group.addLaptop();
  await group.arrange('ABCD');
  await group.call(guest, 'joinByInvite', { link: (await group.call(ana, 'createInvite', { room: true })).link });
  await group.office.gather();
  await group.arrange('ABD');
  await group.recover(chen);
  await group.remove(chen, guest);
  const { invite } = await group.call(ana, 'createInvite', { room: true });
  await group.arrange('ABCD');
  await group.rejoin(chen);
  expect([membersOn(ana), notesOn(ana).invite(invite)?.state.type]).toEqual([['Ana', 'Bo', 'Chen'], 'revoked']);
});

it('the traveller’s invites stay revoked if someone explicitly removed him', async () => {
  const { group, state } = await hotel();
  const [ana, , chen] = group.laptops;
  await group.remove(ana, chen);
  await group.arrange('ABCDE');
  await group.beginRejoin(chen);
  await group.arrange('ABCDE');
  await group.call(ana, 'approve', { members: [chen.member.self] });
  await group.rejoined(chen);
  expect(state()).toBe('revoked');
});

it('an inviter’s own revocation survives a recovery and a compaction, which leave other invites alone', async () => {
  const group = await SplitGroup.open({ laptops: 5 });
  const [ana, bo, chen] = group.laptops;
  const note = await group.office.createNote('Old');
  const revoked = await group.call(chen, 'createInvite', {});
  const kept = await group.call(chen, 'createInvite', {});
  await group.office.gather();
  await group.arrange('ADE');
  await group.recover(chen);
  await group.arrange('BC');
  await group.rejoin(bo);
  await group.call(chen, 'revokeInvite', { invite: revoked.invite });
  await group.arrange('BC');
  await group.arrange('ADE');
  await group.recover(bo);
  await group.purge(bo, note);
  await group.arrange('ADE');
  await group.arrange('ABDE');
  await group.rejoin(bo);
  expect([revoked, kept].map(({ invite }) => notesOn(ana).invite(invite)?.state.type)).toEqual(['revoked', 'open']);
});

it.each(['her own', 'Bo’s'])(
  'Eva’s revocation of %s invite reaches the team through Chen’s recovery',
  async (whose) => {
    const group = await SplitGroup.open({ laptops: 5 });
    const [ana, bo, , , eva] = group.laptops;
    const { invite } = await group.call(whose === 'her own' ? eva : bo, 'createInvite', {});
    await group.office.gather();
    await revokeThroughChen(group, invite);
    expect(notesOn(ana).invite(invite)?.state.type).toBe('revoked');
  },
);

it.each(['Eva', 'Bo'])(
  'a revocation of %s’s invite reaches the team through a side that never had it',
  async (name) => {
    const group = await SplitGroup.open({ laptops: 5 });
    const [ana, bo, , , eva] = group.laptops;
    await group.arrange('ABDE');
    await group.lead(ana);
    const { invite } = await group.call(name === 'Eva' ? eva : bo, 'createInvite', {});
    await group.arrange('ABDE');
    await revokeThroughChen(group, invite);
    expect(notesOn(ana).invite(invite)?.state.type).toBe('revoked');
  },
);
