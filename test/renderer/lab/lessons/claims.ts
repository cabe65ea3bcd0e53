/** Checks each lesson's statements against the screen at which it pauses, independently of the lessons' own conditions. */
import { ballotOf, tallyOf } from '../../../../renderer/lab/ring/tally.ts';
import { leaderIn } from '../../../../src/simulation/lab/view/view.ts';
import type { Lab } from '../../../../src/simulation/lab/lab.ts';
import type { NamedLesson } from '../../../../src/simulation/lab/lessons/lessons.ts';
import type { LabEvent, LabView, MemberView, PastMessage } from '../../../../src/simulation/lab/view/view.ts';

const ana = 0;
const bo = 1;
const chen = 2;
const dee = 3;
const eli = 4;
const fay = 5;
const gus = 6;

/** What the student sees during a task. */
export class Screen {
  readonly view: LabView;
  readonly members: readonly MemberView[];
  readonly start: LabView;
  readonly messages: readonly PastMessage[];
  readonly #events: readonly LabEvent[];

  constructor(lab: Lab, startMs: number) {
    this.view = lab.view();
    this.members = this.view.members;
    this.start = lab.view(startMs);
    this.messages = lab.messagesBetween(startMs, lab.nowMs);
    this.#events = lab.events(startMs - 0.001);
  }

  get leader(): number | null {
    return leaderIn(this.view);
  }

  /** The tally shown in the middle of the ring, such as `3/5 votes`. */
  get dial(): string {
    const { share, old, type } = tallyOf(this.members)!;
    return `${old === null ? '' : `old ${old.voters}, `}${share.count}/${share.voters} ${type}`;
  }

  get candidates(): MemberView[] {
    return this.members.filter(({ role, votes }, member) => role === 'candidate' && votes.includes(member));
  }

  of(member: number | null): MemberView {
    return this.members[member!]!;
  }

  told<Type extends LabEvent['type']>(type: Type, member?: number): Extract<LabEvent, { type: Type }>[] {
    return this.#events.filter(
      (event): event is Extract<LabEvent, { type: Type }> =>
        event.type === type && (member === undefined || ('member' in event && event.member === member)),
    );
  }

  refuse(candidate: number, ...voters: number[]): boolean {
    const ballots = voters.map((voter) => ballotOf(this.of(voter), this.members));
    return ballots.every((ballot) => ballot?.candidate === candidate && !ballot.isGranted);
  }

  lastTerm(member: number): number {
    return this.of(member).log.at(-1)!.term;
  }

  holders(text: string): number[] {
    return this.members.flatMap(({ log }, member) => (log.some((entry) => entry.text === text) ? [member] : []));
  }

  endsLike(member: number, other: number | null): boolean {
    return this.of(member).lastIndex === this.of(other).lastIndex && this.lastTerm(member) === this.lastTerm(other!);
  }

  hasApplied(text: string): boolean {
    return this.members.some(({ applied }) => applied!.includes(text));
  }

  reads(member: number): boolean {
    return this.view.requests!.some(
      (each) => each.kind === 'read' && each.member === member && each.state === 'waiting',
    );
  }

  /** The time from the first campaign of each split vote to the first campaign of a later term. */
  get retriesMs(): number[] {
    const campaigns = this.told('campaign');
    const firstMs = (term: number): number => campaigns.find((each) => each.term >= term)?.atMs ?? NaN;
    return this.told('not-elected')
      .filter(({ candidates }) => candidates.length > 1)
      .map(({ term }) => firstMs(term + 1) - firstMs(term));
  }
}

type Claim = (screen: Screen) => boolean;
type Claims = {
  [Lesson in NamedLesson as Lesson['id']]: Record<Lesson['tasks'][number]['statements'][number]['id'], Claim>;
};

const showsVictory: Claim = (s) => s.dial === '3/5 votes' && s.of(s.leader).log.at(-1)!.kind === 'no-op';
const allFollow: Claim = (s) => s.members.every(({ leader }) => leader !== null && leader === s.leader);
const areResultsEqual: Claim = (s) =>
  new Set(s.members.map(({ applied }) => applied!.join())).size === 1 && s.of(ana).applied!.length >= 5;
const isLearner = (s: Screen, member: number): boolean =>
  s.of(s.leader).group.learners.includes(member) && s.of(member).log.length === 0;

export const claims: Claims = {
  'first-election': {
    'follower-asks': (s) => s.candidates.length > 0,
    'majority-elects': showsVictory,
    'heartbeats-reset-timeouts': allFollow,
  },
  'split-vote': {
    'votes-are-split': (s) => s.candidates.length > 1 && s.candidates.some(({ votes }) => votes.length < 3),
    'next-try-succeeds': (s) =>
      s.dial.endsWith(' votes') &&
      s
        .told('not-elected')
        .some(({ term, candidates }) => term < s.of(s.leader).term && candidates.includes(s.leader!)),
    'only-one-asks': (s) =>
      s.dial.endsWith(' votes') &&
      s.told('campaign').find(({ term }) => term === s.of(s.leader).term)?.member === s.leader,
  },
  replication: {
    'leader-appends': (s) =>
      s.told('appended', ana).length > 0 &&
      s.view.messages.some(({ from, kind }) => from === ana && kind === 'entries'),
    'majority-commits': (s) => s.told('committed', ana).some(({ text }) => s.holders(text).length >= 3),
    'client-answered': (s) =>
      s.view.requests!.some(
        ({ state, index, text }) => state === 'answered' && index > 5 && s.of(ana).applied!.includes(text),
      ),
    'followers-apply': (s) => s.members.every(({ applied }) => applied!.length > 3),
    'commits-without-one': (s) =>
      s.of(dee).power === 'off' && s.told('committed', ana).some(({ index }) => index > s.of(dee).lastIndex),
    'leader-retries': (s) => s.leader === ana && s.endsLike(dee, ana),
  },
  'same-order': {
    'leader-orders': (s) => s.of(s.leader).log.filter(({ index, text }) => index > 5 && text !== '').length >= 2,
    'equal-results': areResultsEqual,
    'same-log-same-result': (s) => areResultsEqual(s) && s.told('snapshot-installed', dee).length === 0,
  },
  'leader-crash': {
    'heartbeats-missing': (s) => s.of(ana).power === 'off' && s.candidates.length > 0,
    'majority-elects': (s) => showsVictory(s) && s.leader !== ana,
    'committed-entries-kept': (s) => {
      const { log, commitIndex, term, applied } = s.of(s.leader);
      const hasCommittedNoOp = log.some(
        (each) => each.kind === 'no-op' && each.term === term && each.index <= commitIndex,
      );
      return hasCommittedNoOp && applied!.join().startsWith('rope,map,bread');
    },
    'follows-new-leader': (s) => s.of(ana).role === 'follower' && s.of(ana).leader === s.leader && s.of(ana).term > 2,
    'log-repaired': (s) => s.leader !== ana && s.endsLike(ana, s.leader),
  },
  'quick-return': {
    'nobody-noticed': (s) => s.leader === ana && s.of(ana).term === 2 && s.candidates.length === 0,
    'returns-as-follower': (s) => s.of(ana).power === 'on' && s.members.every(({ role }) => role === 'follower'),
    'election-follows': (s) => s.dial.endsWith(' votes') && s.of(s.leader).term > 2,
  },
  partition: {
    'majority-commits': (s) =>
      s.told('committed', chen).some(({ stored, voters }) => stored === 3 && voters === 5) &&
      s.holders('soup').length === 2 &&
      !s.hasApplied('soup'),
    'old-leader-steps-down': (s) => s.of(ana).role !== 'leader' && s.of(ana).term > 2,
    'conflict-rolled-back': (s) => !s.holders('soup').includes(ana) && s.endsLike(ana, chen),
    'client-unanswered': (s) => s.view.requests!.some(({ text, endedAtMs }) => text === 'soup' && endedAtMs === 1_150),
  },
  'different-logs': {
    'all-refuse': (s) => s.refuse(gus, ana, bo, chen, dee, eli, fay) && s.lastTerm(gus) === 3,
    'majority-is-enough': (s) =>
      s.leader === ana && s.of(ana).term === 8 && s.dial === '4/7 votes' && s.refuse(ana, dee, eli),
    'leader-steps-back': (s) => s.of(ana).peers!.find(({ member }) => member === gus)!.nextIndex < 10,
    'logs-repaired': (s) => s.members.every((_, member) => s.endsLike(member, ana)),
  },
  'older-term': {
    'newer-log-wins': (s) =>
      s.leader === eli &&
      s.of(eli).log.at(-2)!.term === 3 &&
      s.of(eli).votes.filter((voter) => s.lastTerm(voter) < 3).length >= 2,
    'majority-entry-replaced': (s) => [bo, chen].every((member) => s.of(member).log[1]!.text === 'map'),
    'commits-in-own-term': (s) =>
      s.of(ana).applied!.includes('rope') && s.members.filter(({ log }) => log[2]?.term === 4).length >= 3,
    'no-majority': (s) => s.refuse(eli, bo, chen) && s.lastTerm(bo) === 4 && s.lastTerm(chen) === 4,
  },
  snapshot: {
    'old-entries-deleted': (s) => s.of(ana).snapshotIndex > 0 && s.of(ana).log[0]!.index > s.of(eli).lastIndex + 1,
    'snapshot-sent': (s) => s.messages.some(({ kind, from, to }) => kind === 'snapshot' && from === ana && to === eli),
    'snapshot-installed': (s) => s.of(eli).snapshotIndex > 0 && s.of(eli).applied!.join() === s.of(ana).applied!.join(),
  },
  'latest-text': {
    'old-answer': (s) => s.told('answered', ana).some(({ text }) => text === 'bread'),
    'no-old-answer': (s) => s.reads(ana) && s.of(ana).role === 'leader',
    'sends-round': (s) =>
      s.reads(bo) && s.view.messages.filter(({ from, kind }) => from === bo && kind === 'heartbeat').length >= 4,
    'latest-answer': (s) => s.told('answered', bo).some(({ text }) => text === 'soup') && s.of(bo).lastIndex === 7,
  },
  'pre-vote': {
    'term-grows': (s) => s.of(eli).role === 'candidate' && s.of(eli).term >= 4,
    'leader-deposed': (s) =>
      s.of(ana).role !== 'leader' && s.told('stepped-down', ana).some(({ term }) => term <= s.of(eli).term),
    'asks-first': (s) => s.of(eli).role === 'pre-candidate' && s.of(eli).term === 2,
    'term-stays': (s) => s.told('pre-vote', eli).length > 1 && s.of(eli).term === 2 && s.of(eli).votes.length === 1,
    'leader-stays': (s) => allFollow(s) && s.leader === ana && s.of(ana).term === s.start.members[ana]!.term,
  },
  'check-quorum': {
    'two-leaders': (s) => s.of(ana).role === 'leader' && s.of(s.leader).term > s.of(ana).term,
    'leader-steps-down': (s) =>
      s.of(ana).role !== 'leader' && s.told('stepped-down', ana).some(({ reason }) => reason === 'no-quorum'),
  },
  'early-retries': {
    'candidates-wait': (s) => s.retriesMs.some((ms) => ms >= 180),
    'retries-soon': (s) => s.retriesMs.some((ms) => ms < 180),
  },
  resending: {
    'client-gives-up': (s) =>
      s.told('unanswered', bo).length > 0 &&
      s.holders('soup').length === 0 &&
      !s.view.messages.some(({ rpc }) => JSON.stringify(rpc).includes('soup')),
    'sent-again': (s) =>
      s.view.messages.some(({ from, kind, sentAtMs }) => from === bo && kind === 'command' && sentAtMs > 550),
    'applied-once': (s) => s.of(bo).applied!.filter((text) => text === 'soup').length === 1,
  },
  'new-members': {
    'both-majorities': (s) => s.leader === ana && /^old 3, \d\/5/.test(s.dial),
    'joint-committed': (s) => {
      const { log, commitIndex, group } = s.of(ana);
      const joint = log.find((entry) => entry.group?.votersOutgoing.length === 3);
      return joint !== undefined && joint.index <= commitIndex && group.votersOutgoing.length === 0;
    },
    'new-majority': (s) => /^\d\/5 committed/.test(s.dial),
    'learns-first': (s) => s.leader === ana && isLearner(s, fay),
    'votes-later': (s) => s.of(ana).group.voters.length === 6 && s.of(ana).group.voters.includes(fay),
  },
  'removed-leader': {
    'leads-without-vote': (s) => s.leader === ana && !s.of(ana).group.voters.includes(ana),
    'successor-leads-at-once': (s) =>
      s.messages.some(({ kind, from, to }) => kind === 'campaign-now' && from === ana && to === s.leader),
    'learns-first': (s) => isLearner(s, ana) && s.of(ana).term === s.of(s.leader).term,
    'votes-again': (s) => s.of(s.leader).group.voters.includes(ana) && s.endsLike(ana, s.leader),
  },
};

/** For each question whose answer depends on the run, whether the screen shows that the answer is yes. */
export const yesConditions: Readonly<Record<string, Claim>> = {
  'leader-crash restart-old-leader': (s) => s.told('elected', ana).length > 0,
  'quick-return wake-leader': (s) => s.told('elected').length === 0,
  'partition heal-links': (s) => s.hasApplied('soup'),
  'different-logs long-log-asks': (s) => s.told('elected', gus).length > 0,
  'different-logs top-log-asks': (s) => s.told('elected')[0]?.member === ana,
  'older-term replace-entry': (s) => s.holders('map').length > 1,
  'older-term fail-to-replace': (s) => s.told('elected', eli).length > 0,
  'snapshot start-lagging-member': (s) => s.told('snapshot-installed', eli).length === 0,
  'latest-text ask-careless-leader': (s) => s.told('answered', ana)[0]?.text === 'soup',
  'pre-vote heal-without': (s) => s.of(ana).role === 'leader' && s.of(ana).power === 'on',
  'pre-vote heal-links': (s) => s.of(ana).role === 'leader' && s.of(ana).power === 'on',
  'resending lose-without': (s) => s.hasApplied('soup'),
  'removed-leader add-again': (s) => s.told('elected', ana).length > 0,
};
