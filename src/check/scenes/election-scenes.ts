import { ana, bo, chen, dee, type PreparedScene } from './director.ts';
import { receives } from './lesson-marks.ts';

export const electionScenes: readonly PreparedScene[] = [
  {
    name: 'two candidates of one term',
    servers: 3,
    async play(director) {
      await director.timeOut(chen);
      await director.lead(ana, [bo]);
      await director.restart(bo);
      director.mark.around(receives(bo, 'RequestVote'));
      await director.askForVotes(chen, [bo]);
      await director.exchange(ana, [chen]);
      await director.lead(bo, [ana]);
      await director.deliverLate();
      await director.checkLiveness();
    },
  },
  {
    name: 'late and repeated votes',
    servers: 5,
    async play(director) {
      await director.campaign(ana, [bo]);
      await director.deliver(director.letters('RequestVoteReply', bo, ana));
      await director.campaign(ana, [chen]);
      director.mark.question();
      await director.deliver(director.letters('RequestVoteReply', bo, ana));
      director.mark.answer();
      await director.deliverLate();
    },
  },
  {
    name: 'two halves',
    servers: 4,
    async play(director) {
      await director.campaign(ana, [bo]);
      director.mark.around(receives(chen, 'RequestVoteReply'));
      await director.campaign(chen, [dee]);
    },
  },
];
