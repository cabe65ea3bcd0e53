import { describe, expect, it } from 'vitest';
import { membershipMethods } from '../../../src/api/cluster/membership.ts';
import { clusterOf, membersOn, phaseOf, SplitGroup } from '../rejoin/split-group.ts';
import type { Laptop } from '../support/laptop.ts';

const inviteStatesOn = ({ member }: Laptop): string[] => member.status().invites.map(({ state }) => state);

/** Bo's laptop is gone, with an edit that only it has. An invite is open. */
async function withoutBo(laptops = 2) {
  const group = await SplitGroup.open({ laptops });
  const [ana, bo, chen] = group.laptops;
  const note = await group.office.createNote('Password: tulip\n\nTo do');
  const { link } = await group.call(ana, 'createInvite', { room: true });
  await group.arrange('A', 'B');
  await group.replace(bo, note, 'To do', 'Written on the train');
  const recover = (lost = [bo.member.self]) => group.call(ana, 'recover', { clusterName: 'Office', lost });
  return { group, ana, bo, chen, note, link, recover };
}

describe('a recovery', () => {
  it('needs to know which laptops are lost', async () => {
    expect(membershipMethods.recover.safeParse({ clusterName: 'Office' }).success).toBe(false);
    const { ana, recover } = await withoutBo();
    await expect(recover([ana.member.self])).rejects.toMatchObject({ code: 'unknown-member' });
    expect(clusterOf(ana).recovery).toBeNull();
  });

  it('keeps the invites, and lets a laptop rejoin, if it was only away', async () => {
    const { group, ana, bo, note, recover } = await withoutBo();
    await recover([]);
    await group.arrange('AB');
    await group.rejoin(bo);
    expect(await group.read(ana, note)).toContain('train');
    expect(inviteStatesOn(ana)).toContain('open');
  });

  it('gives a lost laptop nothing until someone lets it in, knowing that it was blocked', async () => {
    const { group, ana, bo, note, link, recover } = await withoutBo();
    await recover();
    expect(inviteStatesOn(ana)).not.toContain('open');
    await group.replace(ana, note, 'tulip', 'daisy');
    await group.arrange('AB');
    await expect(group.call(bo, 'joinByInvite', { link })).rejects.toMatchObject({ code: 'invite-revoked' });
    expect(await group.read(bo, note)).not.toContain('daisy');

    await group.beginRejoin(bo);
    await group.until('it asks', () => ana.member.status().joinRequests.length === 1);
    expect(ana.member.status().joinRequests).toMatchObject([{ earlier: 'blocked' }]);
    expect(bo.member.status().phase).toMatchObject({ step: { type: 'approval', by: 'Ana' } });
    await group.call(ana, 'approve', { members: [bo.member.self] });
    await group.rejoined(bo);
    expect(await group.read(bo, note)).toBe('Password: daisy\n\nWritten on the train');

    await group.call(bo, 'leave', {});
    await group.call(bo, 'requestJoin', { address: ana.member.status().self.addresses[0]! });
    await group.until('it asks again', () => ana.member.status().joinRequests.length === 1);
    expect(ana.member.status().joinRequests).toMatchObject([{ earlier: 'removed' }]);
  });

  it('also marks the request of a laptop that is blocked afterwards', async () => {
    const { group, ana, bo, recover } = await withoutBo();
    await recover([]);
    await group.arrange('A');
    await group.remove(ana, bo);
    expect(inviteStatesOn(ana)).not.toContain('open');
    await group.arrange('AB');
    await group.beginRejoin(bo);
    await group.until('it asks', () => ana.member.status().joinRequests.length === 1);
    expect(ana.member.status().joinRequests).toMatchObject([{ earlier: 'blocked' }]);
  });

  it('does not offer to rejoin a lost laptop that has recovered too', async () => {
    const { group, ana, bo, recover } = await withoutBo();
    await recover();
    await group.recover(bo);
    await group.arrange('AB');
    expect(clusterOf(ana).elsewhere).toEqual([]);
  });

  it('holds back its text from a side that still counts the lost laptop, until that side has removed it', async () => {
    const { group, ana, bo, chen, note, recover } = await withoutBo(3);
    await recover();
    await group.replace(ana, note, 'tulip', 'daisy');
    await group.arrange('ABC');
    await group.beginRejoin(ana);
    await group.until('Chen is asked', () => clusterOf(chen).proposedRemovals !== undefined);
    await group.office.time.pass(30_000);
    expect(await group.read(bo, note)).not.toContain('daisy');
    await group.remove(chen, bo);
    await group.rejoined(ana);
    expect(await group.read(chen, note)).toContain('daisy');
    expect(phaseOf(bo)).toBe('removed');
  });

  it('admits nobody with an old invite, whenever it is interrupted', async () => {
    let crashesBeforeRecord = 0;
    for (let delayMs = 0, isDone = false; !isDone; delayMs += 4) {
      const { group, ana, bo, link } = await withoutBo();
      const thief = await group.addLaptop();
      group.office.arrange('AC');
      const epochOf = (): number | undefined => ana.member.lifecycle.cluster?.parts.recovery.epoch;
      void ana.call('recover', { clusterName: 'Office', lost: [bo.member.self] }).catch(() => undefined);
      await group.until('the epoch begins', () => (epochOf() ?? 0) > 0, 1);
      await group.office.time.pass(delayMs);
      isDone = clusterOf(ana).recovery !== null;
      if (!isDone) crashesBeforeRecord += 1;
      ana.cutPower();
      await group.office.time.finish(ana.start());
      await expect(group.call(thief, 'joinByInvite', { link })).rejects.toMatchObject({ code: 'invite-revoked' });
      expect(membersOn(ana)).toEqual(['Ana']);
    }
    expect(crashesBeforeRecord).toBeGreaterThan(0);
  });
});

describe('a removal', () => {
  it('ends the open invites of every member, so that a new profile cannot use one', async () => {
    const group = await SplitGroup.open({ laptops: 3 });
    const [ana, bo, chen] = group.laptops;
    const invites = [await group.call(ana, 'createInvite', { room: true }), await group.call(chen, 'createInvite', {})];
    await group.remove(ana, bo);
    const profile = await group.addLaptop();
    await group.arrange('ABCD');
    expect(bo.member.status().phase).toMatchObject({ type: 'removed', by: 'Ana' });
    for (const { link } of invites)
      await expect(group.call(profile, 'joinByInvite', { link })).rejects.toMatchObject({ code: 'invite-revoked' });
  });

  it('is not what leaving or removing guests does', async () => {
    const group = await SplitGroup.open({ laptops: 2 });
    const [ana, bo] = group.laptops;
    const guest = await group.addLaptop();
    await group.arrange('ABC');
    const room = await group.call(ana, 'createInvite', { room: true });
    await group.call(guest, 'joinByInvite', { link: room.link });
    await group.call(ana, 'createInvite', {});
    await group.call(ana, 'removeGuests', { invite: room.invite });
    await group.call(bo, 'leave', {});
    expect(inviteStatesOn(ana).slice(0, 2)).toEqual(['open', 'revoked']);
  });

  it('ends the invites of the other side too, when a rejoin carries it there', async () => {
    const { group, ana, chen, recover } = await withoutBo(3);
    await recover();
    await group.recover(chen);
    const { invite } = await group.call(chen, 'createInvite', { room: true });
    await group.arrange('AC');
    await group.rejoin(ana);
    expect(clusterOf(chen).recovery?.former).toEqual([]);
    expect(chen.member.status().invites).toContainEqual(expect.objectContaining({ invite, state: 'revoked' }));
  });
});
