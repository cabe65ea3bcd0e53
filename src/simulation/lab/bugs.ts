import type { CoreModule } from '../shared/core-module.ts';
import type { SafetyViolation } from './view/view.ts';

/** A deliberate bug, with an example run that exposes it. */
export interface LabBug {
  /** The mutation's name in `mutations/`. The build generates a separate core for each bug. */
  readonly mutation: string;
  /** The run stops at this kind of violation. Others may occur earlier. */
  readonly harm: SafetyViolation['kind'];
  /** The example, in the format of `decodeMoment`. The same actions are harmless with the correct core. */
  readonly moment: string;
}

export const labBugs = {
  'half-quorum': {
    // The network splits four members into two halves, and each half commits.
    mutation: 'half of the voters are a quorum',
    harm: 'different-commits',
    moment:
      'paper;4;1;900;time-out,0@1;cut,0,2@150;cut,0,3@150;cut,1,2@150;cut,1,3@150;time-out,2@250;write,2,map@250;write,0,rope@332',
  },
  'double-vote': {
    // Two candidates that cannot reach each other campaign at the same time.
    mutation: 'a member votes twice in the same term',
    harm: 'two-leaders',
    moment: 'paper;5;1;500;cut,0,1@1;time-out,0@1;time-out,1@1',
  },
  'old-candidate': {
    // Member 2 misses a committed entry, and gets the vote of member 1, which has the entry.
    mutation: 'votes and pre-votes are granted to candidates with an older log',
    harm: 'different-commits',
    moment: 'paper;3;5;800;time-out,0@1;cut,0,2@150;write,0,rope@150;cut,0,1@185;time-out,2@245;write,2,map@245',
  },
  'length-only': {
    // The old leader has a longer log than member 2, but with entries of an earlier term.
    mutation: 'logs are compared by length only',
    harm: 'different-commits',
    moment:
      'paper;3;3;1000;time-out,0@1;cut,0,1@150;cut,0,2@150;write,0,rope@150;write,0,map@150;write,0,tea@150;time-out,1@250;write,1,bread@250;cut,1,2@318;heal,0,2@318;time-out,0@379',
  },
  'timer-reset': {
    // Member 2 cannot win, but times out more often than member 1, which could.
    mutation: 'a refused vote resets the election timer',
    harm: 'no-election',
    moment:
      'paper;3;5;1500;time-out,0@1;cut,0,2@150;write,0,rope@150;stop,0@210;time-out,2@310;time-out,2@470;time-out,2@630;time-out,2@790;time-out,2@950',
  },
  'old-commit': {
    // Figure 8 of the Raft paper, parts (c) and (d).
    mutation: 'a leader commits entries of older terms by counting',
    harm: 'different-commits',
    moment:
      'figure-8;paper;5;1;800;time-out,0@1;stop,4@29;cut,0,3@29;drop,15@42;drop,26@99;cut,0,1@123;cut,0,2@123;cut,0,4@123;start,4@163;time-out,4@163',
  },
  'eager-truncation': {
    // A late heartbeat deletes a committed entry at member 1, which then leads.
    mutation: 'an append truncates the log without a conflict',
    harm: 'different-commits',
    moment:
      'paper;3;5;800;time-out,0@1;cut,0,2@150;hold,19@150;write,0,rope@150;deliver,19@187;cut,0,1@187;time-out,1@237;write,1,map@237',
  },
  'unchecked-term': {
    // The returning leader has entries at the same indexes as the others, but of an earlier term.
    mutation: 'the term of the previous entry is not compared',
    harm: 'different-commits',
    moment:
      'paper;3;3;1000;time-out,0@1;cut,0,1@150;cut,0,2@150;write,0,rope@150;write,0,map@150;write,0,tea@150;time-out,1@250;write,1,bread@250;transfer,2@338;heal-all@446',
  },
  'unchecked-heartbeat': {
    // As above. The first message after the return is a heartbeat.
    mutation: 'a heartbeat skips the log check',
    harm: 'different-commits',
    moment:
      'paper;3;3;1000;time-out,0@1;cut,0,1@150;cut,0,2@150;write,0,rope@150;write,0,map@150;write,0,tea@150;time-out,1@250;write,1,bread@250;transfer,2@338;heal-all@446',
  },
  'blind-commit': {
    // The returning leader commits its own entries, because the new one has committed others at these indexes.
    mutation: 'a follower commits entries that the leader has not confirmed',
    harm: 'different-commits',
    moment:
      'paper;3;3;900;time-out,0@1;cut,0,1@150;cut,0,2@150;write,0,rope@150;write,0,map@150;write,0,tea@150;time-out,1@250;write,1,bread@250;heal-all@338',
  },
  'match-from-next': {
    // An entry is lost, and the response to an earlier heartbeat is mistaken for its acknowledgement.
    mutation: 'matchIndex is taken from nextIndex',
    harm: 'different-commits',
    moment:
      'paper;3;5;800;time-out,0@1;cut,0,2@150;write,0,rope@153;drop,22@153;cut,0,1@169;time-out,1@219;write,1,map@219',
  },
  'double-apply': {
    // The leader crashes before it confirms a command, so the writer sends the command again.
    mutation: 'a repeated command is applied again',
    harm: 'applied-twice',
    moment: 'paper,resending;5;16;900;time-out,0@1;write,1,rope@150;stop,0@172;time-out,2@272',
  },
  'unconfirmed-read': {
    // A leader that does not know of its successor answers a read.
    mutation: 'a read is answered without confirmation by a quorum',
    harm: 'stale-read',
    moment:
      'paper;3;3;900;time-out,0@1;write,0,bread@150;cut,0,1@230;cut,0,2@230;time-out,1@330;write,1,soup@330;read,0@436',
  },
} as const satisfies Record<string, LabBug>;

export type LabBugId = keyof typeof labBugs;
export const labBugIds = Object.keys(labBugs) as readonly LabBugId[];

/** The correct core, and one core for each bug. */
export type LabCores = Readonly<Record<'correct' | LabBugId, CoreModule>>;
