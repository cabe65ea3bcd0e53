import { afterEach, describe, expect, it } from 'vitest';
import type { InviteLine, MemberStatus } from '../../../src/api/contract.ts';
import { encodeInviteLink, parseInviteLink } from '../../../src/network/invite/invite-link.ts';
import { supportedFeatureLevel } from '../../../src/notes/supported-level.ts';
import type { Invitation } from '../../../src/network/types.ts';
import { everyoneVotes, idOf, Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';

const laptops = new VirtualLaptops();
const realLaptops = new Laptops();
afterEach(() => Promise.all([laptops.close(), realLaptops.close()]));

const cluster = async <N extends string[]>(room: Laptops, ...names: N): Promise<{ [K in keyof N]: MemberProcess }> =>
  (await room.cluster(...names)) as { [K in keyof N]: MemberProcess };

const codeOf = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => 'done',
    (error: unknown) => (error as { code: string }).code,
  );
const join = (newcomer: MemberProcess, link: string): Promise<string> =>
  codeOf(newcomer.call('joinByInvite', { link }));
const altered = (link: string, alter: (invitation: Invitation) => Partial<Invitation>): string => {
  const invitation = parseInviteLink(link, supportedFeatureLevel);
  return encodeInviteLink({ ...invitation, ...alter(invitation) });
};
const failureOf = ({ phase }: MemberStatus): string => (phase.type === 'invite-failed' ? phase.reason : phase.type);
const inviteOf = (member: MemberProcess, id: string): InviteLine | undefined =>
  member.status.invites.find(({ invite }) => invite === id);

describe('An invite', () => {
  it('readmits a former member under its new name, even via a snapshot', async () => {
    const short = { snapshotEntries: 1, trailingEntries: 0 };
    const [ana, bo] = (await laptops.clusterOf([{ name: 'Ana', ...short }, { name: 'Bo' }])) as [
      MemberProcess,
      MemberProcess,
    ];
    await ana.call('remove', { members: [idOf(bo)] });
    await bo.until('it is removed', ({ phase }) => phase.type === 'removed');
    for (let count = 0; count < 12; count += 1) await ana.call('notes.create', { title: `Note ${count}` });
    const { link } = await ana.call('createInvite', {});
    await bo.call('joinByInvite', { link, name: 'Bo Lin' });
    await everyoneVotes([ana, bo]);
    await laptops.poll(() => ana.status.cluster?.members.map(({ name }) => name)).toContain('Bo Lin');
  });

  it('admits exactly one laptop, without approval', async () => {
    const [ana, bo] = await cluster(realLaptops, 'Ana', 'Bo');
    const chen = await realLaptops.start({ name: 'Chen' });
    const dana = await realLaptops.start({ name: 'Dana' });
    const { note } = await ana.call('notes.create', { title: 'Field trip' });
    const { invite, link } = await ana.call('createInvite', {});

    expect(await chen.call('readInvite', { link })).toMatchObject({
      clusterName: 'Field team',
      inviter: 'Ana',
      inviterFingerprint: ana.status.self.fingerprint,
      standing: 'none',
    });
    expect(await join(chen, link)).toBe('done');
    await everyoneVotes([ana, bo, chen]);
    await chen.call('notes.read', { note, linearizable: true });
    await bo.until('it is used', () => inviteOf(bo, invite)?.state === 'used');
    expect(inviteOf(bo, invite)).toMatchObject({ inviterName: 'Ana', by: { member: idOf(chen), name: 'Chen' } });

    expect(await join(dana, link)).toBe('invite-used');
    await dana.until('it is said', (status) => failureOf(status) === 'used');
    expect(dana.status.phase).toMatchObject({ clusterName: 'Field team', inviter: 'Ana' });
    // The link is secret.
    for (const { output } of [ana, bo, chen, dana]) expect(output).not.toContain(link.slice(40, 60));
  });

  it("works even if the laptops' clocks differ by hours", async () => {
    const clock = (hours: number): string[] => {
      const script = `const now=Date.now;Date.now=()=>now()+${hours * 3_600_000}`;
      return ['env', `NODE_OPTIONS=--import=data:text/javascript,${encodeURIComponent(script)}`];
    };
    const [ana, bo] = await Promise.all([
      realLaptops.start({ name: 'Ana', within: clock(-2) }),
      realLaptops.start({ name: 'Bo', within: clock(2) }),
    ]);
    await ana.call('create', { clusterName: 'Field team' });
    const { link } = await ana.call('createInvite', { expiresInMs: 3_600_000 });
    expect(await join(bo, link)).toBe('done');
  });

  it('admits no laptop if it is revoked, expired or wrong, and the reason is shown', async () => {
    const [ana] = await cluster(realLaptops, 'Ana');
    const bo = await realLaptops.start({ name: 'Bo' });
    const revoked = await ana.call('createInvite', { expiresInMs: 60_000 });
    const expired = await ana.call('createInvite', { expiresInMs: 1_000 });
    const open = await ana.call('createInvite', {});
    await ana.call('revokeInvite', { invite: revoked.invite });
    expect(await join(bo, revoked.link)).toBe('invite-revoked');
    expect(failureOf(await bo.call('status', {}))).toBe('revoked');

    await ana.until('it has expired', () => inviteOf(ana, expired.invite)?.state === 'expired');
    expect(await join(bo, expired.link)).toBe('invite-expired');
    expect((await ana.call('status', {})).invites.map(({ state }) => state)).toEqual(['open', 'expired', 'revoked']);

    expect(
      await join(
        bo,
        altered(open.link, () => ({ secret: new Uint8Array(16) })),
      ),
    ).toBe('unknown-invite');
    expect(
      await join(
        bo,
        altered(open.link, () => ({ clusterId: 'ab'.repeat(16) })),
      ),
    ).toBe('unknown-invite');
    expect(await join(bo, open.link.slice(0, -9))).toBe('invite-cut-off');
    expect(await join(bo, '192.168.1.20:47101')).toBe('not-an-invite');
    expect(ana.status.cluster?.members).toHaveLength(1);
    expect(await codeOf(ana.call('revokeInvite', { invite: 'ab'.repeat(16) }))).toBe('unknown-invite');
    expect(await join(ana, open.link)).toBe('already-a-member');
    expect(await ana.call('readInvite', { link: open.link })).toMatchObject({ standing: 'same' });
    expect(await join(bo, open.link)).toBe('done');
    await ana.until('it is used', () => inviteOf(ana, open.invite)?.state === 'used');
    expect(await codeOf(ana.call('revokeInvite', { invite: open.invite }))).toBe('invite-used');
  });

  it('admits only one of two laptops with the same link, whichever members they ask', async () => {
    const [ana, bo] = await cluster(realLaptops, 'Ana', 'Bo');
    const racers = [await realLaptops.start({ name: 'Chen' }), await realLaptops.start({ name: 'Dana' })] as const;
    const { link } = await ana.call('createInvite', {});
    const inviter = (at: MemberProcess, { inviter: { member, name } }: Invitation): Partial<Invitation> => ({
      inviter: { member, name, addresses: [] },
      others: [{ member: idOf(at) as never, name: '', addresses: at.status.self.addresses }],
    });
    const outcomes = await Promise.all([
      join(
        racers[0],
        altered(link, (by) => ({ inviter: { ...by.inviter, addresses: ana.status.self.addresses }, others: [] })),
      ),
      join(
        racers[1],
        altered(link, (by) => inviter(bo, by)),
      ),
    ]);
    expect([...outcomes].sort()).toEqual(['done', 'invite-used']);
    await everyoneVotes([ana, bo], 3);
  });

  it('works while the inviter is away, and after a restart of all members', async () => {
    const [ana, bo, chen] = await cluster(realLaptops, 'Ana', 'Bo', 'Chen');
    const { link } = await ana.call('createInvite', {});
    await Promise.all([bo, chen].map((each) => each.until('it heard of it', ({ invites }) => invites.length === 1)));
    for (const member of [ana, bo, chen]) await member.end('SIGKILL');
    const awake = [await realLaptops.restart(bo), await realLaptops.restart(chen)];
    const dana = await realLaptops.start({ name: 'Dana' });
    expect(await join(dana, link)).toBe('done');
    await Promise.all(
      [dana, ...awake].map((each) => each.until('Dana is in', ({ cluster: joined }) => joined?.members.length === 4)),
    );
  });

  it('admits nobody without a majority, but lets the same laptop retry later', async () => {
    const [ana, bo] = await cluster(laptops, 'Ana', 'Bo');
    const { link } = await ana.call('createInvite', {});
    await bo.end('SIGKILL');
    const chen = await laptops.start({ name: 'Chen' });
    const joining = join(chen, link);
    await chen.until('it is at it', ({ phase }) => phase.type === 'joining');
    await laptops.restart(bo);
    expect(await joining).toBe('done');
  });

  it('does not admit the same laptop again after its removal', async () => {
    const [ana] = await cluster(laptops, 'Ana');
    const bo = await laptops.start({ name: 'Bo' });
    const { link } = await ana.call('createInvite', {});
    expect(await join(bo, link)).toBe('done');
    await everyoneVotes([ana, bo]);
    await ana.until('it is used', ({ invites }) => invites[0]?.state === 'used');
    await ana.call('remove', { members: [idOf(bo)] });
    await bo.until('it was told', ({ phase }) => phase.type === 'removed');
    expect(await join(bo, link)).toBe('invite-used');
  });

  it('can be cancelled by the joining laptop, and no call can overwrite the list of invites', async () => {
    const [ana] = await cluster(realLaptops, 'Ana');
    const { link } = await ana.call('createInvite', {});
    const bo = await realLaptops.start({ name: 'Bo' });
    await ana.end('SIGKILL');
    const joining = join(bo, link);
    await bo.until('it is at it', ({ phase }) => phase.type === 'joining');
    expect(await join(bo, link)).toBe('already-asking');
    await bo.call('cancelJoin', {});
    expect(await joining).toBe('refused');
    expect(bo.status.phase.type).not.toBe('invite-failed');
    const back = await realLaptops.restart(ana);
    expect(await codeOf(back.call('registers.set', { name: 'raftpad/invites', value: '' }))).toBe('invalid-request');
    expect(await codeOf(back.call('createInvite', { expiresInMs: 1 }))).toBe('invalid-request');
  });
});
