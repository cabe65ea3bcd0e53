import type { LabAction } from '../../src/simulation/lab/actions.ts';
import type { LabEvent, LabView } from '../../src/simulation/lab/view/view.ts';

/**
 * Returns what the latest event still says about the view, or null. It stays on screen until the next one, but not every
 * change is an event: a member silently starts to follow a leader, adopts a term, or resets its timer.
 */
export function currentEvent(event: LabEvent, view: LabView): LabEvent | null {
  if (event.type === 'action') return isInEffect(event.action, view) ? event : null;
  const { atMs, member } = event;
  const subject = view.members[member];
  if (subject === undefined) return null;
  const { role, term, leader, log } = subject;
  const following = role === 'follower' && leader !== null;
  const asFollower = following ? ({ type: 'pre-vote-failed', atMs, member, leader } as const) : null;
  const onlyIf = (holds: boolean): LabEvent | null => (holds ? event : null);
  switch (event.type) {
    case 'pre-vote':
      return onlyIf(role === 'pre-candidate') ?? asFollower;
    case 'campaign':
      return onlyIf(role === 'candidate') ?? asFollower;
    case 'pre-vote-failed':
      return asFollower ?? onlyIf(event.leader === null && subject.power === 'on');
    case 'not-elected':
      return onlyIf(
        event.candidates.length === 1 ? term === event.term : view.members.every((each) => each.term <= event.term),
      );
    case 'resent': {
      const waiting = (view.requests ?? []).filter((each) => each.member === member && each.state === 'waiting');
      return onlyIf(event.texts.every((text) => waiting.some((each) => each.text === text)));
    }
    case 'rolled-back':
      // A resent command can return in the same message that truncates the log.
      return log.some(({ index, text }) => index >= event.fromIndex && event.texts.includes(text))
        ? { ...event, texts: [] }
        : event;
    case 'elected':
    case 'stepped-down':
    case 'appended':
    case 'committed':
    case 'answered':
    case 'unanswered':
    case 'group-changed':
    case 'transfer':
    case 'transfer-aborted':
    case 'snapshot-sent':
    case 'snapshot-taken':
    case 'snapshot-installed':
      return event;
  }
}

function isInEffect(action: LabAction, { members, messages }: LabView): boolean {
  if (action.type === 'hold') return messages.some(({ id }) => id === action.message);
  if (action.type === 'erase') return members[action.member]?.lastIndex === 0;
  if (action.type === 'start' || action.type === 'resume') return members[action.member]?.power === 'on';
  const deadlinesMs = members.flatMap(({ electionTimer }) => (electionTimer ? electionTimer.dueMs.toFixed(3) : []));
  if (action.type === 'align-timers') return new Set(deadlinesMs).size === 1;
  return action.type !== 'spread-timers' || new Set(deadlinesMs).size === deadlinesMs.length;
}
