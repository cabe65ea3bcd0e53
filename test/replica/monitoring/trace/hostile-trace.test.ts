import { setTimeout as delay } from 'node:timers/promises';
import type { Stream } from '@libp2p/interface';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { encodeTraceAnswer, encodeTraceAsk } from '../../../../src/replica/monitoring/trace/trace-codec.ts';
import { FrameConversation } from '../../../../src/network/transport/frame-conversation.ts';
import { joinFrames } from '../../../../src/network/transport/framing.ts';
import { networkLimits, protocols } from '../../../../src/network/protocols.ts';
import { HostilePeer } from '../../../network/support/hostile-peer.ts';
import { addressOf, Laptops, leaderOf, type MemberProcess } from '../../../support/members/harness.ts';
import { HostileMember } from '../../../support/members/hostile-member.ts';
import { writeNote } from '../../../support/members/notes.ts';
import { TraceViewer } from '../../../support/members/trace-viewer.ts';

const ask = encodeTraceAsk({ afterMs: null });
const attackMs = 3_000;

describe('tracing with a hostile peer', () => {
  let laptops: Laptops;
  let honest: [MemberProcess, MemberProcess];
  let mallory: HostileMember;

  // Reports about a peer are rate-limited, so tests cannot share a cluster.
  beforeEach(async () => {
    laptops = new Laptops();
    const [ana, bo, third] = (await laptops.cluster('Ana', 'Bo', 'Mallory')) as [
      MemberProcess,
      MemberProcess,
      MemberProcess,
    ];
    honest = [ana, bo];
    mallory = await HostileMember.takeOver(third, honest);
    await leaderOf(honest);
  });
  afterEach(async () => {
    await mallory.stop();
    await laptops.close();
  });

  const open = async (peer: HostilePeer, to: MemberProcess): Promise<Stream> =>
    await (await peer.connect(addressOf(to))).newStream(protocols.trace);

  /** Resolves with the first answer, or null if the member closes the stream. */
  async function firstAnswer(peer: HostilePeer): Promise<Uint8Array | null> {
    try {
      const conversation = new FrameConversation(await open(peer, honest[0]), networkLimits.requestFrameBytes);
      conversation.send(ask);
      return await conversation.next(AbortSignal.timeout(20_000));
    } catch {
      return null;
    }
  }

  it('a member gets events, and a stranger gets none', async () => {
    const stranger = await HostilePeer.start();
    expect(await firstAnswer(stranger)).toBeNull();
    expect(await firstAnswer(mallory.peer)).not.toBeNull();
    await stranger.stop();
  });

  /** Floods both honest members while the leader commits notes. Returns true if it stays the leader of its term. */
  async function leaderOutlastsFlood(): Promise<boolean> {
    const before = await leaderOf(honest);
    const { term } = before.status.cluster!;
    const until = performance.now() + attackMs;
    const attack = async (): Promise<void> => {
      while (performance.now() < until) {
        for (const member of honest) {
          const stream = await open(mallory.peer, member).catch(() => null);
          try {
            for (let n = 0; n < 100; n += 1) stream?.send(joinFrames([ask]));
          } catch {
            // The member closed the stream.
          }
        }
        await delay(1);
      }
    };
    const attacks = [attack(), attack()];
    for (let n = 0; performance.now() < until; n += 1) await writeNote(before, `Note ${n}`, 'text');
    await Promise.all(attacks);
    const { cluster } = await before.now();
    return cluster?.role === 'leader' && cluster.term === term;
  }

  it('a member that floods many streams with requests and reads nothing does not slow down the others', async () => {
    // Retry, because a busy machine can lose its leader anyway. An election caused by the flood would happen every
    // time.
    await expect.poll(leaderOutlastsFlood).toBe(true);
  });

  it('bogus events from one member do not block events from the others', async () => {
    const farFutureMs = 9_000_000_000_000;
    const lies = [
      { type: 'committed', index: 2 ** 47 },
      { type: 'received', id: 5, from: honest[1].status.self.member },
      { type: 'received', id: 5, from: mallory.self },
    ] as const;
    const times = { sentAtMs: farFutureMs, heldMs: 0 };
    const events = lies.flatMap((event) => [0, Date.now(), farFutureMs].map((atMs) => ({ atMs, event })));
    let answers = 0;
    await mallory.peer.libp2p.handle(protocols.trace, (stream) => {
      const isPast = (answers += 1) % 2 === 0;
      stream.addEventListener('message', () => {
        answers += 1;
        stream.send(joinFrames([encodeTraceAnswer({ events, isPast, ...times })]));
      });
    });
    const viewer = await TraceViewer.open(honest[0], honest);
    await viewer.until('false events', () => answers > 20);
    const { commitIndex } = viewer.stateOf(honest[1])!;
    await writeNote(honest[1], 'Still here', 'text');
    await viewer.until('the new note', () => (viewer.stateOf(honest[1])?.commitIndex ?? 0) > commitIndex + 1);
    for (const { atMs } of [...viewer.past, ...viewer.live]) expect(atMs).toBeLessThanOrEqual(Date.now() + 1);
    viewer.close();
  });

  it('a member that sends garbage instead of events is reported', async () => {
    await mallory.peer.libp2p.handle(protocols.trace, (stream) => {
      stream.addEventListener('message', () => stream.send(joinFrames([new Uint8Array(100).fill(255)])));
    });
    const viewer = await TraceViewer.open(honest[0], honest);
    await viewer.until('the report', () => honest[0].notices.some((notice) => notice.type === 'peer-misbehaves'));
    viewer.close();
  });
});
