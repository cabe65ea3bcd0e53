import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { SharedScope } from '../../../src/api/contract.ts';
import { visitDurationsMs } from '../../../src/api/visits/visits.ts';
import { visitLimits, visitWarningMs } from '../../../src/api/visits/visitor.ts';
import { writeFileDurably } from '../../../src/storage/files/durable-file.ts';
import { readWholeFile } from '../../../src/storage/files/file-layer.ts';
import { dataPath } from '../support/member-process.ts';
import { MemoryVisitPort } from '../support/visit-port.ts';
import { Reader } from './reader.ts';
import { setUpSharedTag } from './scene.ts';

describe('a link', () => {
  it('that expired during sleep serves nothing, even before its timer fires', async () => {
    const { office, time, ana, offer, visit, mia, call } = await setUpSharedTag();
    for (const laptop of office.laptops) laptop.closeLid();
    await time.pass(visitDurationsMs.hour);
    mia.received.length = 0;
    void mia.call('notes.open', { note: offer }).catch(() => undefined);
    ana.openLid();
    const late = MemoryVisitPort.of(ana.member).connect(visit, () => undefined);
    expect(late.end).toBe('ended');
    await time.pass(6_000);
    expect([mia.hasSeen('Tents'), mia.socket.end]).toEqual([false, 'ended']);
    expect(await call(ana, 'visits.list', {})).toEqual({ visits: [], port: null });
  });

  it('is delisted together with the port if it was the last one, even while the disk is busy', async () => {
    const { time, ana, visit, call } = await setUpSharedTag();
    let releaseDisk = (): void => undefined;
    vi.spyOn(ana.disk, 'removeTree').mockReturnValue(new Promise((resolve) => (releaseDisk = resolve)));
    const ending = ana.call('visits.end', { visit });
    const list = await call(ana, 'visits.list', {});
    releaseDisk();
    await time.finish(ending);
    expect(list).toEqual({ visits: [], port: null });
  });

  it('that expires while its extension is being saved stays ended', async () => {
    const { time, ana, visit } = await setUpSharedTag();
    const { clock } = ana.member.lifecycle.requireCluster().parts;
    const uptimeMs = clock.uptimeMs() + visitDurationsMs.hour;
    const rename = ana.disk.rename.bind(ana.disk);
    vi.spyOn(ana.disk, 'rename').mockImplementationOnce((from, to) => {
      vi.spyOn(clock, 'uptimeMs').mockReturnValue(uptimeMs);
      return rename(from, to);
    });
    await expect(time.finish(ana.call('visits.extend', { visit }))).rejects.toMatchObject({ code: 'refused' });
  });

  it('warns before it expires, and an extension reaches the visitors and the group, and survives a restart', async () => {
    const { office, time, ana, bo, visit, mia, call, restart } = await setUpSharedTag();
    const link = async () => (await call(ana, 'visits.list', {})).visits[0]!;
    const sleep = async (durationMs: number): Promise<void> => {
      for (const laptop of office.laptops) laptop.closeLid();
      await time.pass(durationMs);
      for (const laptop of office.laptops) laptop.openLid();
      await time.pass(10_000);
    };
    const before = await link();
    const events: unknown[] = [];
    await sleep(visitDurationsMs.hour - visitWarningMs - 30_000);
    expect(await link()).not.toHaveProperty('endsSoon');
    ana.member.events.shareLinksChanged.listen(({ visits }) => events.push(visits[0]?.endsSoon));
    await time.pass(30_000);
    expect(events).toEqual([true]);

    const expiresAtMs = before.expiresAtMs + visitDurationsMs.hour;
    expect(await call(ana, 'visits.extend', { visit })).toEqual({ ...before, expiresAtMs });
    await time.pass(2_000);
    expect(mia.received.filter((json) => /"extended".*"expiresInMs":38\d{5}\b/.test(json))).toHaveLength(1);
    expect((await call(bo, 'visits.list', {})).elsewhere![0]!.expiresAtMs).toBeCloseTo(expiresAtMs, -4);
    await sleep(2 * visitWarningMs);
    expect(mia.socket.end).toBe(null);
    await restart(ana);
    expect(await link()).toMatchObject({ visit, expiresAtMs });
    expect(new Set(mia.received.join().match(/"hostKey":"[^"]{44}"/g)).size).toBe(1);
  });

  it('can be extended to at most a week, only by its host, and not once it has ended or if the disk fails', async () => {
    const { time, ana, bo, visit, call } = await setUpSharedTag();
    const endOfLink = async () => (await call(ana, 'visits.list', {})).visits[0]!.expiresAtMs;
    const before = await endOfLink();
    await expect(call(bo, 'visits.extend', { visit })).rejects.toMatchObject({ code: 'refused' });
    await call(ana, 'visits.extend', { visit, duration: 'week' });
    const latest = await endOfLink();
    expect(latest).toBeCloseTo(before - visitDurationsMs.hour + visitDurationsMs.week, -4);
    await time.pass(1_000);
    ana.disk.failOn('rename', Object.assign(new Error('no space'), { code: 'ENOSPC' }));
    await expect(call(ana, 'visits.extend', { visit })).rejects.toThrow();
    expect(await endOfLink()).toBe(latest);
    await call(ana, 'visits.end', { visit });
    await expect(call(ana, 'visits.extend', { visit })).rejects.toMatchObject({ code: 'refused' });
  });

  it('disconnects its visitors when it is ended, and no others', async () => {
    const { time, ana, visit, mia, call } = await setUpSharedTag();
    const noor = new Reader(ana, (await call(ana, 'visits.create', { scope: { type: 'all' } })).visit, 'Noor');
    await time.finish(noor.connect());
    await call(ana, 'visits.end', { visit });
    expect([mia.socket.end, noor.socket.end]).toEqual(['ended', null]);
  });

  it('stays ended after a restart, even if no new file could be written', async () => {
    const { time, ana, visit, call } = await setUpSharedTag();
    await call(ana, 'visits.create', { scope: { type: 'all' } });
    await time.pass(1_000);
    const logged = vi.spyOn(console, 'error').mockImplementation(() => undefined);
    onTestFinished(() => logged.mockRestore());
    ana.disk.spaceBytes = 0;
    await call(ana, 'visits.end', { visit });
    ana.crash();
    ana.disk.spaceBytes = Infinity;
    await time.finish(ana.start());
    expect((await call(ana, 'visits.list', {})).visits.map((link) => link.visit)).not.toContain(visit);
  });

  it('is saved without its keys, and ends if its secret is damaged', async () => {
    const { time, ana, call } = await setUpSharedTag();
    const path = `${dataPath}/visits.json`;
    const files = ana.disk.forThisProcess(() => Promise.resolve());
    const json = Buffer.from(await readWholeFile(path, files)).toString();
    expect(json).not.toContain('keys');
    await writeFileDurably(path, Buffer.from(json.replace(/(?<="secret":")[^"]+/, '')), files);
    const logged = vi.spyOn(console, 'error').mockImplementation(() => undefined);
    onTestFinished(() => logged.mockRestore());
    ana.crash();
    await time.finish(ana.start());
    expect((await call(ana, 'visits.list', {})).visits).toEqual([]);
  });

  it('does not appear ended to the group while its host restarts', async () => {
    const { time, ana, bo, mia, restart } = await setUpSharedTag();
    const { links } = bo.member.lifecycle.requireNotes().parts.sharing;
    const before = links.reportOf(ana.member.self).version;
    await restart(ana);
    await time.pass(2_000);
    expect([mia.titles, links.reportOf(ana.member.self).version]).toEqual([['Offer'], before]);
  });

  it('can only be created with a valid note or tag, a free link slot and a running member', async () => {
    const { time, ana, call } = await setUpSharedTag();
    const create = (scope: SharedScope) => call(ana, 'visits.create', { scope });
    await expect(create({ type: 'note', note: '0'.repeat(32) })).rejects.toMatchObject({ code: 'unknown-note' });
    await expect(create({ type: 'tag', tag: 'a b' })).rejects.toMatchObject({ code: 'invalid-request' });
    for (let count = 1; count < 20; count++) await create({ type: 'lab' });
    await expect(create({ type: 'lab' })).rejects.toMatchObject({ code: 'refused' });
    await call(ana, 'visits.end', { visit: (await call(ana, 'visits.list', {})).visits[0]!.visit });
    await time.finish(ana.member.shareLinks.stop());
    await expect(create({ type: 'lab' })).rejects.toMatchObject({ code: 'refused' });
  });
});

describe('a connection', () => {
  it('is accepted only for a link that shares notes, and with a short, valid and timely greeting', async () => {
    const { time, ana, visit, call } = await setUpSharedTag();
    const lab = await call(ana, 'visits.create', { scope: { type: 'lab' } });
    const connect = (id: string) => MemoryVisitPort.of(ana.member).connect(id, () => undefined);
    const sockets = ['0'.repeat(32), lab.visit, visit, visit, visit].map(connect);
    sockets[2]!.sendToHost({ name: 'Noor', device: 'guessed' });
    sockets[3]!.sendToHost({ name: 'Noor', device: 'a'.repeat(32), filler: 'a'.repeat(10_000) });
    await time.pass(16_000);
    expect(sockets.map(({ end }) => end)).toEqual(['ended', 'ended', 'invalid', 'invalid', 'too-slow']);
  });

  it('replaces an earlier one from the same device, and is refused once forty are open', async () => {
    const { time, ana, visit, mia, call } = await setUpSharedTag();
    const first = mia.socket;
    await time.finish(mia.connect());
    const sockets = Array.from({ length: visitLimits.visitors }, (_, index) => {
      const socket = MemoryVisitPort.of(ana.member).connect(visit, () => undefined);
      socket.sendToHost({ name: 'a\nb', device: index.toString(16).padStart(32, '0') });
      return socket;
    });
    await time.pass(100);
    expect([first.end, sockets.at(-2)!.end, sockets.at(-1)!.end]).toEqual(['replaced', null, 'full']);
    const { name, visitor } = (await call(ana, 'visits.list', {})).visits[0]!.visitors.at(-1)!;
    // Knowing the device ID would let another visitor take over this connection.
    expect([name, visitor.startsWith('00000000')]).toEqual(['a b', false]);
  });

  it('rate-limits calls, and is closed by a flood of them', async () => {
    const { time, mia } = await setUpSharedTag();
    const flood = (calls: number) => Promise.all(Array.from({ length: calls }, () => mia.call('status', {})));
    const beganAtMs = time.nowMs;
    await time.finish(flood(80));
    expect(time.nowMs - beganAtMs).toBeGreaterThan(1_500);
    void flood(2 * visitLimits.waitingCalls);
    await time.pass(100);
    expect(mia.socket.end).toBe('too-fast');
  });

  it('is closed by a few calls whose combined size is too large', async () => {
    const { time, mia } = await setUpSharedTag();
    for (let count = 0; count < 5; count++) mia.socket.sendToHost('a'.repeat(visitLimits.callBytes - 10));
    await time.pass(100);
    expect(mia.socket.end).toBe('too-fast');
  });

  it('gets no error details, and is closed by a call with too many values', async () => {
    const { time, salaries, mia } = await setUpSharedTag();
    await time.finish(mia.call('notes.open', { note: salaries }).catch(() => undefined));
    expect(mia.received.at(-1)).toContain('"The call failed: unknown-note."');
    mia.socket.sendToHost(Array.from({ length: visitLimits.callValues + 1 }, () => 0));
    await time.pass(1_000);
    expect(mia.socket.end).toBe('too-large');
  });
});
