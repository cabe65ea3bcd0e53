/** Finds the steps in which a student's program ignores its event, which usually means that a handler is still empty. */
import type { CheckedMessage } from '../../../src/api/checked-run/checked-run.ts';
import type { MemberView } from '../../../src/simulation/lab/view/view.ts';
import type { ReplayedStep } from './run-steps.ts';

/** Whether the step received a request and sent no reply. */
export function isUnanswered({ received, sent, state }: ReplayedStep): boolean {
  if (state === null || received === null || 'reply' in received.message) return false;
  return !sent.some((message) => 'reply' in message);
}

/** Events, named as in the protocol. */
export type IgnoredEvent = CheckedMessage['kind'] | 'electionTimeout' | 'heartbeatTimeout' | 'command' | 'compact';

/** Returns the step's event if it called for a reaction and got none. `after` is the server after the step. */
export function ignoredEvent(step: ReplayedStep, after: MemberView | undefined): IgnoredEvent | null {
  const { event, received, before, state, sent } = step;
  if (received !== null && isUnanswered(step)) return received.message.kind;
  if (state === null || sent.length > 0 || JSON.stringify(state) !== JSON.stringify(before)) return null;
  if (event.type !== 'message') return event.type === 'start' || event.type === 'request' ? null : event.type;
  // Most replies rightly change nothing, but the vote that completes a majority must.
  const hasWon = after?.role === 'candidate' && 2 * after.votes.length > after.group.voters.length;
  return hasWon && received?.message.kind === 'RequestVoteReply' ? 'RequestVoteReply' : null;
}

/** Returns the name of an event's handler in the starter code that a command seems to run, or else the event's name. */
export function handlerName(event: IgnoredEvent, command: string): string {
  const name = event.charAt(0).toUpperCase() + event.slice(1);
  if (/\.py\b/.test(command)) return `on${name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)}`;
  if (/\.[cm]?[jt]s\b/.test(command)) return `on${name}`;
  return /\.go\b|\bgo run\b/.test(command) ? `On${name}` : event;
}
