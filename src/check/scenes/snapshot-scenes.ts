import { ana, bo, chen, type PreparedScene } from './director.ts';
import { installsSnapshot, receives } from './lesson-marks.ts';

export const snapshotScenes: readonly PreparedScene[] = [
  {
    name: 'a follower behind the snapshot',
    servers: 3,
    async play(director) {
      await director.lead(ana, [bo]);
      await director.replicate(ana, [bo], 3);
      await director.compact(ana, 1);
      director.mark.question();
      director.mark.answer(installsSnapshot(chen));
      await director.exchange(ana, [chen]);
      await director.restart(chen);
      await director.replicate(ana, [chen], 2);
      // The snapshot arrives twice: after Chen has applied past it, and after Chen has taken a newer one.
      await director.deliver(director.letters('InstallSnapshot', ana, chen));
      await director.compact(chen);
      await director.deliverLate();
      await director.restart(ana, bo, chen);
      await director.checkLiveness();
    },
  },
  {
    name: 'entries overtake a snapshot',
    servers: 3,
    async play(director) {
      await director.lead(ana, [bo]);
      await director.command(ana, 4);
      await director.heartbeat(ana);
      const entries = director.letters('AppendEntries', ana, chen);
      await director.exchange(ana, [bo]);
      await director.compact(ana, 2);
      await director.exchange(ana, [chen], { holds: 'InstallSnapshot' });
      director.mark.around(receives(chen, 'InstallSnapshot'));
      await director.deliver([...entries, ...director.letters('InstallSnapshot', ana, chen)]);
      await director.checkLiveness();
    },
  },
  {
    name: 'commits overtake a snapshot',
    servers: 3,
    async play(director) {
      await director.lead(ana, [bo]);
      await director.replicate(ana, [bo], 3);
      const entries = director.letters('AppendEntries', ana, chen);
      await director.compact(ana, 2);
      await director.exchange(ana, [chen], { holds: 'InstallSnapshot' });
      director.mark.around(receives(chen, 'InstallSnapshot'));
      await director.deliver([...entries, ...director.letters('InstallSnapshot', ana, chen)]);
    },
  },
  {
    name: 'a snapshot meets stale entries',
    servers: 3,
    async play(director) {
      await director.lead(ana, [bo, chen]);
      await director.command(ana, 5);
      await director.lead(bo, [chen]);
      await director.replicate(bo, [chen], 2);
      await director.compact(bo);
      director.mark.question();
      director.mark.answer(installsSnapshot(ana));
      await director.exchange(bo, [ana]);
      await director.restart(ana);
      await director.lead(ana, [chen]);
      await director.checkLiveness();
    },
  },
  {
    name: 'elections with empty logs',
    servers: 3,
    async play(director) {
      await director.lead(ana, [bo, chen]);
      await director.replicate(ana, [bo, chen], 1);
      await director.replicate(ana, [bo], 2);
      await director.compact(ana);
      await director.exchange(ana, [chen], { holds: 'InstallSnapshot' });
      director.mark.around(receives(ana, 'RequestVote'));
      await director.campaign(chen, [ana, bo]);
      // Both Bo's snapshot and Ana's request are from before Bo's current term.
      await director.compact(bo);
      await director.deliver(director.letters('InstallSnapshot', ana, chen));
      await director.lead(bo, [ana, chen]);
      await director.checkLiveness();
    },
  },
  {
    name: 'a request reaches into a snapshot',
    servers: 3,
    async play(director) {
      await director.lead(ana, [bo, chen]);
      await director.replicate(ana, [bo], 3);
      await director.exchange(ana, [chen], { holds: 'AppendEntriesReply' });
      await director.compact(chen);
      await director.command(ana, 2);
      director.mark.around(receives(chen, 'AppendEntries'));
      await director.checkLiveness();
    },
  },
  {
    name: 'a late reply to a snapshot',
    servers: 3,
    async play(director) {
      await director.lead(ana, [bo]);
      await director.replicate(ana, [bo], 2);
      await director.compact(ana);
      await director.exchange(ana, [chen], { holds: 'InstallSnapshotReply' });
      await director.replicate(ana, [bo], 2);
      await director.compact(ana);
      await director.command(ana, 1);
      director.mark.question();
      await director.deliver(director.letters('InstallSnapshotReply', chen, ana));
      director.mark.answer();
      await director.elect(ana, [bo]);
      await director.deliver(director.letters('InstallSnapshotReply', chen, ana));
      await director.checkLiveness();
    },
  },
];
