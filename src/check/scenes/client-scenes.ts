import { ana, bo, chen, type PreparedScene } from './director.ts';
import { responds } from './lesson-marks.ts';

export const clientScenes: readonly PreparedScene[] = [
  {
    name: 'a retry at the next leader',
    servers: 3,
    async play(director) {
      await director.lead(ana, [bo, chen]);
      const append = director.call(1, 'append');
      await director.request(ana, append);
      // Some programs do not repeat an entry in their heartbeats.
      await director.deliver(director.letters('AppendEntries', ana, bo).slice(-1));
      await director.exchange(ana, [bo], { holds: 'AppendEntriesReply' });
      await director.elect(bo, [chen]);
      director.mark.question();
      director.mark.answer(responds(bo));
      await director.serve(bo, [chen], append);
      await director.serve(bo, [chen], director.call(2, 'append'));
      await director.serve(bo, [chen], append);
      await director.lead(chen, [bo]);
      await director.checkLiveness();
    },
  },
  ...(['append', 'put'] as const).map((op): PreparedScene => ({
    name: `a late copy of an old ${op}`,
    servers: 3,
    async play(director) {
      await director.lead(ana, [bo, chen]);
      const old = director.call(1, op);
      await director.serve(ana, [bo], old);
      await director.serve(ana, [bo], director.call(1, 'append'));
      director.mark.question();
      await director.serve(ana, [bo], old);
      director.mark.answer();
      await director.serve(ana, [bo], director.call(2, 'get'));
    },
  })),
  {
    name: 'retries across snapshots',
    servers: 3,
    async play(director) {
      await director.lead(ana, [bo, chen]);
      await director.serve(ana, [chen], director.call(1, 'put'));
      await director.exchange(ana, [chen]);
      const append = director.call(1, 'append');
      await director.serve(ana, [bo], append);
      await director.serve(ana, [bo], director.call(2, 'append'));
      await director.compact(ana);
      // Chen installs the snapshot over a store that is not empty.
      await director.exchange(ana, [chen]);
      await director.lead(chen, [bo]);
      await director.serve(chen, [bo], director.call(3, 'get'));
      director.mark.question();
      await director.serve(chen, [bo], append);
      director.mark.answer();
      await director.exchange(chen, [bo]);
      await director.compact(bo);
      await director.restart(ana, bo, chen);
      await director.lead(bo, [ana]);
      await director.checkLiveness();
    },
  },
  {
    name: 'clients of a deposed leader',
    servers: 3,
    async play(director) {
      await director.lead(ana, [bo, chen]);
      await director.serve(ana, [bo, chen], director.call(1, 'put'));
      await director.exchange(ana, [bo, chen]);
      await director.exchange(ana, [bo], { holds: 'AppendEntriesReply' });
      await director.lead(bo, [chen]);
      await director.serve(bo, [chen], director.call(1, 'append'));
      const get = director.call(2, 'get');
      await director.request(chen, get);
      director.mark.question();
      await director.request(ana, get);
      await director.heartbeat(ana);
      await director.deliver(director.letters('AppendEntriesReply', bo, ana));
      // Bo appends other entries at the indexes where Ana appended the calls.
      await director.request(ana, director.call(3, 'append'));
      director.mark.answer();
      await director.serve(bo, [chen], director.call(1, 'append'));
      await director.exchange(bo, [ana]);
      await director.checkLiveness();
    },
  },
];
