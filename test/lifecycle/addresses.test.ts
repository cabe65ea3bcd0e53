import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { connect, createServer, type AddressInfo, type Server } from 'node:net';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { parseMemberCommand } from '../../src/member/command-line.ts';
import { parseInviteLink } from '../../src/network/invite/invite-link.ts';
import { supportedFeatureLevel } from '../../src/notes/supported-level.ts';
import { idOf, Laptops, type MemberProcess } from '../support/members/harness.ts';

const laptops = new Laptops();
const servers: Server[] = [];
afterEach(async () => {
  await laptops.close();
  for (const server of servers.splice(0)) server.close();
});

/** Returns a port that forwards to a member's current port, as a router would. */
async function forwardTo(member: () => MemberProcess): Promise<number> {
  const server = createServer((socket) => {
    const onward = connect(Number(member().status.self.addresses.at(-1)!.split('/')[4]), '127.0.0.1');
    for (const [from, to] of [
      [socket, onward],
      [onward, socket],
    ] as const)
      from.on('error', () => to.destroy()).pipe(to);
  });
  servers.push(server.listen(0, '127.0.0.1'));
  await once(server, 'listening');
  return (server.address() as AddressInfo).port;
}

/** Starts a member again on another port, which no other member knows. */
async function move(member: MemberProcess): Promise<MemberProcess> {
  await member.end('SIGTERM');
  return await laptops.startIn(member.dataDirectory, member.options);
}

const meets = (member: MemberProcess, other: MemberProcess) =>
  member.until('they are connected', ({ cluster }) =>
    (cluster?.members ?? []).some((each) => each.member === idOf(other) && each.connected),
  );

it('the address that a laptop joined through survives a crash, and is included in its invites', async () => {
  let [shelf] = (await laptops.cluster('Shelf')) as [MemberProcess];
  const port = await forwardTo(() => shelf);
  const bo = await laptops.start({ name: 'Bo' });
  await bo.call('requestJoin', { address: `localhost:${port}` });
  await shelf.until('the request arrives', ({ joinRequests }) => joinRequests.length === 1);
  await shelf.call('approve', { members: [idOf(bo)] });
  await expect.poll(() => readFile(join(bo.dataDirectory, 'addresses.json'), 'utf8')).toContain('localhost');
  await bo.end('SIGKILL');

  shelf = await move(shelf);
  const restarted = await move(bo);
  await meets(restarted, shelf);
  const { link } = await restarted.call('createInvite', {});
  expect(parseInviteLink(link, supportedFeatureLevel).others[0]?.addresses).toContain(`/dns/localhost/tcp/${port}`);
});

it('a tested address connects two members and is remembered, even after the address file was corrupted', async () => {
  let [shelf, bo] = (await laptops.cluster('Shelf', 'Bo')) as [MemberProcess, MemberProcess];
  const port = await forwardTo(() => shelf);
  await bo.end('SIGTERM');
  await writeFile(join(bo.dataDirectory, 'addresses.json'), '{"members":');
  shelf = await move(shelf);
  bo = await move(bo);
  await bo.call('testPeer', { address: `127.0.0.1:${port}` });
  await meets(bo, shelf);

  await bo.end('SIGTERM');
  shelf = await move(shelf);
  await meets(await move(bo), shelf);
});

it('a member tells its neighbours about an address that has not reached the log', async () => {
  const [shelf, bo, chen] = (await laptops.cluster('Shelf', 'Bo', 'Chen')) as [
    MemberProcess,
    MemberProcess,
    MemberProcess,
  ];
  const port = await forwardTo(() => shelf);
  await bo.call('testPeer', { address: `localhost:${port}` });
  const addressesOfShelf = async (): Promise<readonly string[] | undefined> =>
    (await chen.call('network', {})).peers.find(({ member }) => member === idOf(shelf))?.addresses;
  await expect.poll(addressesOfShelf).toContain(`/dns/localhost/tcp/${port}`);
});

it("a member with an announced address appears in others' invites, and accepts no join requests", async () => {
  const port = await forwardTo((): MemberProcess => shelf);
  const [ana] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as [MemberProcess];
  const shelf: MemberProcess = await laptops.start({ name: 'Shelf', announce: `localhost:${port}` });
  await shelf.call('joinByInvite', { link: (await ana.call('createInvite', {})).link });
  await ana.until('the log has the address', ({ cluster }) => JSON.stringify(cluster?.members).includes('localhost'));
  const [first] = parseInviteLink((await ana.call('createInvite', {})).link, supportedFeatureLevel).others;
  expect(first?.member).toBe(idOf(shelf));
  expect(first?.addresses).toContain(`/dns/localhost/tcp/${port}`);

  const dee = await laptops.start({ name: 'Dee' });
  await expect(dee.call('requestJoin', { address: `localhost:${port}` })).rejects.toMatchObject({
    code: 'invite-only',
  });
  expect(await dee.call('nearby', {})).toEqual({ clusters: [], alone: [] });
});

it.each([
  [{ announce: 'shelf.example:99999' }, 'the port must be a number'],
  [{ announce: '0.0.0.0:47101' }, 'it means every interface'],
  [{ announce: 'shelf.example:4000', listen: 'none' }, '--announce needs a network'],
])('the options %o are rejected', (options, reason) => {
  const args = Object.entries(options).flatMap(([name, value]) => [`--${name}`, value]);
  expect(() => parseMemberCommand(['--data-dir', 'unused', ...args])).toThrow(reason);
});
