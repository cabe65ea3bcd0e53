import type { Trial } from '../runs/trial.ts';
import { ana, bo, chen, dee, eli, type PreparedScene, type SceneDirector } from './director.ts';
import { commitsWholeLog, confirmsEntry, receives, type StepCondition } from './lesson-marks.ts';

export const logScenes: readonly PreparedScene[] = [
  {
    name: 'lost entries',
    servers: 3,
    async play(director) {
      await director.lead(ana, [bo, chen]);
      await director.command(ana, 2);
      director.mark.question();
      director.mark.answer(commitsWholeLog(ana));
      await director.checkLiveness();
    },
  },
  {
    name: 'lost replies',
    servers: 3,
    async play(director) {
      await director.lead(ana, [bo, chen]);
      await director.command(ana, 1);
      await director.deliver(director.letters('AppendEntries', ana, bo).slice(-1));
      director.mark.question();
      director.mark.answer(commitsWholeLog(ana));
      await director.checkLiveness();
    },
  },
  {
    name: 'late requests and replies',
    servers: 3,
    async play(director) {
      await director.lead(ana, [bo, chen]);
      await director.replicate(ana, [bo], 1);
      await director.replicate(ana, [bo], 2);
      await director.command(ana, 2);
      await director.deliver(director.letters('AppendEntriesReply', bo, ana));
      director.mark.around(receivesOldEntries(bo));
      await director.deliverLate();
      await director.restart(ana, bo, chen);
      await director.checkLiveness();
    },
  },
  {
    name: 'an entry on half of the servers',
    servers: 4,
    async play(director) {
      await director.lead(ana, [bo, chen]);
      director.mark.around(confirmsEntry(director.lastIndexOf(ana) + 1));
      await director.replicate(ana, [bo], 1);
    },
  },
  {
    name: 'a long log',
    servers: 3,
    async play(director, habits) {
      await director.lead(ana, [bo]);
      const batches = [4, 12, 112] as const;
      const endOfFirstBatch = director.lastIndexOf(ana) + batches[0];
      director.mark.question(({ after }) => after.log.length === endOfFirstBatch);
      director.mark.answer(confirmsEntry(endOfFirstBatch));
      for (const count of batches) {
        await director.replicate(ana, [bo], count);
        const limit = limitOfRequests(director.trial);
        if (limit === 0) continue;
        habits.longLog = limit + 2;
        return;
      }
    },
  },
  {
    name: 'a stale entry behind a long prefix',
    servers: 3,
    async play(director, { longLog }) {
      await leaveStaleEntry(director, longLog);
      director.mark.question();
      director.mark.answer(({ me, before, keptEntries }) => me === ana && keptEntries < before.log.length);
      await director.exchange(bo, [ana]);
    },
  },
  ...[false, true].map((repeatsRefusal): PreparedScene => ({
    name: `a stale entry behind a long prefix, with ${repeatsRefusal ? 'a repeated refusal' : 'refusals'}`,
    servers: 3,
    async play(director, { longLog }) {
      await leaveStaleEntry(director, longLog);
      await director.lead(chen, [bo]);
      await director.replicate(chen, [bo], 1);
      if (repeatsRefusal) {
        await director.heartbeat(chen);
        await director.deliver(director.letters('AppendEntries', chen, ana).slice(-1));
        const refusal = director.letters('AppendEntriesReply', ana, chen);
        // A leader that backtracks on every rejection ends up at the start of the prefix.
        for (let index = director.commitIndexOf(chen); index > 0; index -= 1) await director.deliver(refusal);
      }
      director.mark.around(receives(ana, 'AppendEntries'));
      await director.exchange(chen, [ana]);
    },
  })),
  ...[0, 1].map((newCommands): PreparedScene => ({
    name: newCommands === 0 ? 'figure 8' : 'figure 8, with a new command',
    servers: 3,
    async play(director, { longLog }) {
      await director.lead(ana, [bo, chen]);
      await director.command(ana, longLog);
      const lastOldIndex = director.lastIndexOf(ana);
      await director.restart(ana);
      await director.elect(chen, [bo]);
      await director.command(chen, 1);
      await director.restart(chen);
      await director.elect(ana, [bo]);
      await director.command(ana, newCommands);
      director.mark.question();
      director.mark.answer(confirmsEntry(newCommands === 0 ? lastOldIndex : director.lastIndexOf(ana)));
      const committed = director.trial.facts.committed.length;
      await director.exchange(ana, [bo], { until: () => director.commitIndexOf(ana) > committed });
      await director.lead(chen, [bo]);
    },
  })),
  {
    name: 'figure 7',
    servers: 5,
    async play(director) {
      await director.lead(ana, [bo, chen, dee, eli]);
      await director.replicate(ana, [bo, chen, dee, eli], 2);
      // Eli gets many entries from two old terms, like (f) in the figure.
      for (const count of [2, 4]) {
        await director.elect(eli, [bo, chen]);
        await director.command(eli, count);
      }
      // Dee lacks some entries and has extra ones, like (e).
      await director.lead(dee, [ana, bo, chen]);
      await director.replicate(dee, [ana, bo, chen], 1);
      await director.command(dee, 2);
      // Ana and Chen get one more entry than Bo, like (c).
      await director.lead(ana, [bo, chen]);
      await director.replicate(ana, [bo, chen], 2);
      await director.replicate(ana, [chen], 1);
      director.mark.question(receives(eli, 'electionTimeout'));
      await director.campaign(eli, [bo, chen, dee]);
      director.mark.answer();
      await director.elect(bo, [chen, dee, eli]);
      await director.exchange(bo, [dee, eli]);
      await director.command(bo, 1);
      await director.deliverLate();
      await director.checkLiveness();
    },
  },
  {
    name: 'a leader returns with another log',
    servers: 5,
    async play(director) {
      await director.lead(ana, [bo, chen]);
      await director.replicate(ana, [bo], 4);
      await director.elect(chen, [dee, eli]);
      await director.replicate(chen, [ana], 1);
      await director.restart(bo);
      await director.elect(ana, [dee, eli]);
      await director.command(ana, 1);
      director.mark.question();
      await director.deliver(director.letters('AppendEntriesReply', bo, ana));
      director.mark.answer();
      await director.exchange(ana, [dee]);
      await director.checkLiveness();
    },
  },
];

/**
 * Leaves Ana with the common prefix plus one stale entry. Bo is the leader, and has committed other entries in its
 * place.
 */
async function leaveStaleEntry(director: SceneDirector, prefixLength: number): Promise<void> {
  await director.lead(ana, [bo, chen]);
  await director.replicate(ana, [bo, chen], prefixLength);
  await director.command(ana, 1);
  await director.lead(bo, [chen]);
  await director.replicate(bo, [chen], 2);
}

/** Matches the step in which the follower receives a request whose entries stop short of the end of its log. */
function receivesOldEntries(follower: number): StepCondition {
  return ({ me, event, before }) => {
    if (me !== follower || event.event !== 'AppendEntries') return false;
    const { prevLogIndex, entries } = event.args;
    return entries.length > 0 && prevLogIndex + entries.length < before.log.length;
  };
}

/**
 * Infers the program's batch size from the largest request that stopped short of the end of its leader's log, or
 * returns 0.
 */
function limitOfRequests({ steps }: Trial): number {
  const lengths = steps.flatMap(({ transition, letters }) =>
    letters.map(({ message }) => {
      if (message.event !== 'AppendEntries') return 0;
      const { prevLogIndex, entries } = message.args;
      return prevLogIndex + entries.length < (transition?.after.log.length ?? 0) ? entries.length : 0;
    }),
  );
  return Math.max(0, ...new Set(lengths));
}
