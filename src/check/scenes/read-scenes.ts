/**
 * A read may bypass the log on three conditions (section 8 of the paper, 6.4 of the dissertation): the leader has committed an
 * entry of its term, a majority has answered requests that it sent after the read arrived, and its store has exactly the
 * committed writes. An invariant checks the majority in every run. These scenes set up cases that random runs can miss.
 */
import type { InFlightMessage } from '../runs/trial.ts';
import { ana, bo, chen, dee, eli, type PreparedScene, type SceneDirector } from './director.ts';
import { receives, responds } from './lesson-marks.ts';

const writer = 1;
const reader = 2;
const laterReader = 3;

export const readScenes: readonly PreparedScene[] = [
  {
    name: 'a read at a new leader',
    servers: 3,
    async play(director) {
      await director.lead(ana, [bo, chen]);
      await director.serve(ana, [bo], director.call(writer, 'put'));
      // Bo has the entry, but does not know that it is committed.
      await director.elect(bo, [chen]);
      director.mark.question(receives(bo, 'request'));
      director.mark.answer(responds(bo));
      await director.serve(bo, [chen], director.call(reader, 'get'));
    },
  },
  {
    name: 'a read at a leader that returns',
    servers: 3,
    async play(director) {
      await leadAndWrite(director, ana, [bo, chen]);
      await read(director, ana, [bo, chen]);
      await leadAndWrite(director, bo, [chen]);
      await director.request(ana, director.call(laterReader, 'get'));
      await director.exchange(bo, [ana]);
      await director.serve(bo, [ana], director.call(writer, 'append'));
      // Chen lacks the write, and refuses. Bo has it, and accepts even a heartbeat without entries.
      await director.elect(ana, [chen]);
      director.mark.question(receives(ana, 'request'));
      await read(director, ana, [chen, bo]);
      director.mark.answer();
    },
  },
  {
    name: 'a read after all have crashed',
    servers: 3,
    async play(director) {
      await leadAndWrite(director, ana, [bo, chen]);
      await director.compact(ana);
      for (let count = 0; count < 2; count += 1) await director.serve(ana, [bo], director.call(writer, 'append'));
      await director.restart(ana, bo, chen);
      await director.elect(ana, [chen]);
      director.mark.question(receives(ana, 'request'));
      await read(director, ana, [chen]);
      director.mark.answer();
    },
  },
  {
    name: 'a read with one follower of four',
    servers: 5,
    async play(director) {
      await leadAndWrite(director, ana, [bo, chen]);
      await leadAndWrite(director, chen, [dee, eli]);
      await readWithOneFollower(director);
    },
  },
  {
    name: 'a read that meets a newer term',
    servers: 3,
    async play(director) {
      await leadAndWrite(director, ana, [bo, chen]);
      await leadAndWrite(director, bo, [chen]);
      director.mark.question(receives(ana, 'request'));
      await director.deliver(await director.beginRound(ana, [bo, chen], director.call(reader, 'get')));
      director.mark.answer();
      await director.exchange(bo, [ana]);
    },
  },
  {
    name: 'a second read of one client',
    servers: 3,
    async play(director) {
      await leadAndWrite(director, ana, [bo, chen]);
      const first = director.call(laterReader, 'get');
      const replies = await director.beginRound(ana, [bo, chen], first);
      await leadAndWrite(director, bo, [chen]);
      await read(director, bo, [chen], first);
      await readWithOldReplies(director, replies);
    },
  },
  {
    name: 'a read that waits in vain',
    servers: 3,
    async play(director) {
      await leadAndWrite(director, ana, [bo, chen]);
      await leadAndWrite(director, bo, [chen]);
      const get = director.call(reader, 'get');
      await director.request(ana, get);
      director.mark.question();
      for (let count = 0; count < 12; count += 1) await director.heartbeat(ana);
      await director.request(ana, get);
      director.mark.answer();
    },
  },
  {
    name: 'a read after half a round',
    servers: 5,
    async play(director) {
      await leadAndWrite(director, ana, [bo, chen]);
      await director.deliver(await director.beginRound(ana, [chen], director.call(reader, 'get')));
      await leadAndWrite(director, chen, [dee, eli]);
      await readWithOneFollower(director);
      await director.deliver(director.repliesTo(ana));
    },
  },
  {
    name: 'a read behind a write',
    servers: 3,
    async play(director) {
      await leadAndWrite(director, ana, [bo, chen]);
      const replies = await director.beginRound(ana, [bo], director.call(reader, 'append'));
      await leadAndWrite(director, bo, [chen]);
      await readWithOldReplies(director, replies);
    },
  },
  {
    name: 'a read before a write',
    servers: 3,
    async play(director) {
      await leadAndWrite(director, ana, [bo, chen]);
      const replies = await director.beginRound(ana, [bo], director.call(reader, 'get'));
      await director.request(ana, director.call(writer, 'append'));
      director.mark.question();
      await director.deliver(replies);
      director.mark.answer();
      await director.lead(bo, [chen]);
      await read(director, bo, [chen], director.call(laterReader, 'get'));
    },
  },
  ...[false, true].map((crashes): PreparedScene => ({
    name: crashes ? 'a read and replies from before a crash' : 'a read and replies of an earlier term',
    servers: 3,
    async play(director) {
      await leadAndWrite(director, ana, [bo]);
      // The first term gets more rounds than the second, whether a program counts reads, heartbeats or messages.
      for (let count = 0; count < 3; count += 1) await read(director, ana, [bo]);
      for (let count = 0; count < 2; count += 1) await director.exchange(ana, [bo]);
      const oldRequest = director.letters('AppendEntries', ana, bo).slice(-1);
      const oldReply = director.repliesTo(ana).slice(-1);
      if (crashes) await director.restart(ana);
      await director.elect(ana, [bo]);
      // Use the reader here: a new leader may ignore this call, and the writer must not be left waiting.
      await director.serve(ana, [bo], director.call(reader, 'append'));
      // This rejection carries Ana's new term, but a round number from the old one.
      await director.deliver(oldRequest);
      const refusal = director.repliesTo(ana).slice(-1);
      await leadAndWrite(director, bo, [chen]);
      await readWithOldReplies(director, [...oldReply, ...refusal]);
    },
  })),
  {
    name: 'a read and a late reply to a snapshot',
    servers: 3,
    async play(director) {
      await leadAndWrite(director, ana, [bo]);
      await director.exchange(ana, [bo]);
      await director.compact(ana);
      const replies = () => director.letters('InstallSnapshotReply', chen, ana);
      await director.exchange(ana, [chen], { until: () => replies().length > 0 });
      await leadAndWrite(director, bo, [chen]);
      await readWithOldReplies(director, replies());
    },
  },
];

/**
 * Elects a leader and commits a write. A previous leader that is not among `followers` misses the write, so its store
 * becomes stale.
 */
async function leadAndWrite(director: SceneDirector, leader: number, followers: readonly number[]): Promise<void> {
  await director.lead(leader, followers);
  await director.serve(leader, followers, director.call(writer, 'append'));
}

/** Unlike `serve`, this also delivers the messages that the request itself causes. Some programs count only their replies. */
async function read(
  director: SceneDirector,
  leader: number,
  followers: readonly number[],
  get = director.call(reader, 'get'),
): Promise<void> {
  await director.deliver(await director.beginRound(leader, followers, get));
  await director.exchange(leader, followers, { until: () => !director.trial.facts.calls.isWaiting(get.client) });
}

/** Bo answers the deposed Ana in several rounds, including after a retry, and each reply arrives twice. */
async function readWithOneFollower(director: SceneDirector): Promise<void> {
  const get = director.call(laterReader, 'get');
  director.mark.question(receives(ana, 'request'));
  for (let count = 0; count < 2; count += 1) {
    const replies = await director.beginRound(ana, [bo], get);
    await director.deliver([...replies, ...replies]);
  }
  director.mark.answer();
}

/** The deposed Ana gets a read, and then replies to earlier requests: before her next heartbeat, and again after it. */
async function readWithOldReplies(director: SceneDirector, replies: readonly InFlightMessage[]): Promise<void> {
  await director.request(ana, director.call(laterReader, 'get'));
  director.mark.question();
  await director.deliver(replies);
  await director.heartbeat(ana);
  await director.deliver(replies);
  director.mark.answer();
}
