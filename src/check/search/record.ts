/** Converts a trial into a recording for the report and the lab. */
import {
  parseCheckedRun,
  runLimits,
  type CheckedBreach,
  type CheckedRun,
  type CheckedStep,
} from '../../api/checked-run/checked-run.ts';
import type { CheckedRule } from '../../api/checked-run/rules.ts';
import type { Trial, TrialViolation, TrialStep } from '../runs/trial.ts';

/** A stuck liveness phase repeats itself for a thousand steps. This many are enough to show the pattern. */
const shownLivenessSteps = 20;

/** The only rules involved in preventing two leaders in one term. */
const rulesOfElections: readonly CheckedRule[] = [
  'own-state',
  'persistent-state',
  'current-term',
  'voted-for',
  'request-vote-arguments',
  'request-vote-1',
  'request-vote-2',
  'all-servers-2',
  'followers',
  'candidates-1',
  'candidates-2',
];

export function recordOf(trial: Trial, seed: number): CheckedRun {
  const { setUp, calm, breaches, damage } = trial;
  const patternFrom = Math.max(calm?.afterStep ?? 0, ...breaches.map(({ step }) => step));
  const wanted = damage?.kind === 'progress' ? patternFrom + shownLivenessSteps : Infinity;
  const length = Math.min(trial.steps.length, wanted, runLimits.steps);
  const [first = null, ...later] = causesFirst(trial)
    .slice(0, runLimits.breaches)
    .map((each): CheckedBreach => ({ ...each, step: Math.min(each.step, length) }));
  // Parsing also drops the program's extra fields.
  const run = parseCheckedRun({
    format: 'raftpad-run',
    version: 1,
    ...setUp,
    seed,
    starts: trial.starts.map(recordOfStep),
    steps: trial.steps.slice(0, length).map(recordOfStep),
    calm: calm !== null && calm.afterStep <= length ? calm : null,
    omittedSteps: trial.steps.length - length,
    breach: first,
    ...(later.length > 0 && { laterBreaches: later }),
    damage: damage && { ...damage, step: Math.min(damage.step, length) },
  });
  if (run === null) throw new Error('The checker made a run that the lab cannot read.');
  return run;
}

/** Rules that cannot have caused the violation are listed last, even if they were broken first. */
function causesFirst({ breaches, damage }: Trial): TrialViolation[] {
  if (damage === null || damage.kind === 'progress' || damage.kind === 'program') return breaches;
  const canCause = ({ rule, onlyDelays }: TrialViolation) =>
    !onlyDelays && (damage.kind !== 'election-safety' || rulesOfElections.includes(rule));
  return [...breaches.filter(canCause), ...breaches.filter((each) => !canCause(each))];
}

function recordOfStep({ move, event, transition, letters, prints }: TrialStep): {
  [Field in keyof CheckedStep]: unknown;
} {
  const responses = transition?.responses.map(({ call, value }) => ({ ...call.request, value })) ?? [];
  return {
    me: event.me,
    event: move.type === 'deliver' ? { type: 'message', id: move.letter.id } : { ...event, type: event.event },
    state: transition?.after ?? null,
    sent: letters.map(({ id, to, message }) => ({ ...message, id, to, kind: message.event })),
    applied: transition?.applied ?? [],
    ...(responses.length > 0 && { responses }),
    ...(transition?.store && { store: transition.store }),
    resetsTimer: transition?.resetsTimer ?? false,
    prints,
  };
}
