import type { Messages } from '../../../i18n/en/index.ts';
import type { ElectionStep } from '../replay/election-steps.ts';
import { roundedMs } from './commit-sentence.ts';

export function electionSentence(
  { election: t, slowMotion }: Messages['live']['panel'],
  step: ElectionStep,
  nameOf: (member: string) => string,
): string {
  const { term, stage, hasMajority } = step;
  const name = nameOf(step.candidate);
  const time = step.afterMs === null ? null : slowMotion.time(roundedMs(step.afterMs));
  const tally = t.tally(step.ballots.filter(({ isGranted }) => isGranted).length, step.voters.length);
  switch (step.type) {
    case 'timeout':
      return step.formerLeader === null ? t.timeout(name) : t.lostLeader(name, nameOf(step.formerLeader));
    case 'pre-vote':
      return step.isRetry ? t.asksAgain(name, term - 1) : t.asks(name, term - 1);
    case 'answer': {
      const voter = nameOf(step.voter);
      const [granted, refused] = stage === 'pre-vote' ? [t.preVote, t.noPreVote] : [t.vote, t.noVote];
      return t.answer((step.isGranted ? granted : refused)(voter, name, term), tally, time);
    }
    case 'candidacy':
      return t.candidacy[step.cause](name, term);
    case 'failure':
      if (hasMajority) return t.tooLate(name);
      return stage === 'pre-vote' ? t.preVoteFails(name, tally) : t.voteFails(name, tally, term);
    case 'win':
      return hasMajority ? t.wins(name, term, time) : t.missing.votes(name, term);
    case 'first-entry':
      return t.firstEntry(name, step.index);
    case 'first-commit':
      return t.firstCommit(step.index, time);
    case 'reunion':
      return step.isNewLeader ? t.catchesUp(name, nameOf(step.leader), term) : t.reunion(name, nameOf(step.leader));
    case 'missing':
      return t.missing[step.part](name, term);
  }
}
