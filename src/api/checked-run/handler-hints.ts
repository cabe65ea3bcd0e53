/** Finds the steps at which a student's handler is probably empty or unfinished, for the report and the lab. */
import type { CheckedMessage, CheckedRun, CheckedState } from './checked-run.ts';
import { replayedSteps, type ReplayedStep } from './run-steps.ts';

/** Events, named as in the protocol. */
export type HandledEvent = CheckedMessage['kind'] | 'electionTimeout' | 'heartbeatTimeout' | 'command' | 'compact';

export interface HandlerHint {
  readonly type: keyof HintStrings;
  readonly event: HandledEvent;
  readonly step: number;
}

export type HintStrings = typeof hintsEn;

export const hintsEn = {
  unanswered: (handler: string): string => `Unanswered. Write the ${handler} handler so that it returns a reply.`,
  ignored: (handler: string): string => `Nothing happened. Write the ${handler} handler.`,
  uncommitted: (handler: string): string =>
    `A majority has an entry of this term, but it is not committed. Raise commitIndex in ${handler}.`,
};

type Reply = Extract<CheckedMessage, { reply: object }>;

/** Returns at most one hint for each step. */
export function handlerHints(run: CheckedRun): HandlerHint[] {
  const steps = replayedSteps(run);
  return steps.flatMap((step) => {
    const event = step.received?.message.kind ?? step.event.type;
    if (event === 'start' || event === 'request' || event === 'message') return [];
    const type = hintTypeOf(step, steps, run.servers);
    return type === null ? [] : [{ type, event, step: step.number }];
  });
}

/** Whether the step received a request and sent no reply. */
export function isUnanswered({ received, sent, state }: ReplayedStep): boolean {
  if (state === null || received === null || 'reply' in received.message) return false;
  return !sent.some((message) => 'reply' in message);
}

function hintTypeOf(step: ReplayedStep, steps: readonly ReplayedStep[], servers: number): HandlerHint['type'] | null {
  const { me, number, received, before, state, sent } = step;
  if (state === null) return null;
  if (isUnanswered(step)) return 'unanswered';
  const isIdle = sent.length === 0 && JSON.stringify(state) === JSON.stringify(before);
  if (received === null) return isIdle ? 'ignored' : null;
  const { message, from } = received;
  if (!('reply' in message) || message.args.term !== state.currentTerm) return null;
  if (isIdle && callsForChange(message, from, state)) return 'ignored';

  const inTerm = steps.filter((each) => each.me === me && each.state?.currentTerm === state.currentTerm);
  const isMajority = (agrees: (reply: CheckedMessage) => boolean): boolean => {
    const replies = inTerm.flatMap((each) => (each.number <= number ? (each.received ?? []) : []));
    const agreeing = replies.filter((each) => each.message.args.term === state.currentTerm && agrees(each.message));
    return 2 * new Set([me, ...agreeing.map((each) => each.from)]).size > servers;
  };
  if (message.kind === 'RequestVoteReply')
    return isIdle && state.role === 'candidate' && isMajority(isVote) ? 'ignored' : null;
  const index = confirmedIndex(message);
  if (state.role !== 'leader' || state.log[index - 1]?.term !== state.currentTerm) return null;
  // A leader may also commit later, for example at its next heartbeat.
  const isEverCommitted = inTerm.some((each) => (each.state?.commitIndex ?? 0) >= index);
  return !isEverCommitted && isMajority((reply) => confirmedIndex(reply) >= index) ? 'uncommitted' : null;
}

/** Most replies rightly change nothing. A program need not report the indexes that would show it otherwise. */
function callsForChange(message: Reply, from: number, state: CheckedState): boolean {
  if (message.reply.term > state.currentTerm) return true;
  if (state.role !== 'leader' || message.kind === 'RequestVoteReply') return false;
  const nextIndex = state.nextIndex?.[from] ?? Infinity;
  const matchIndex = state.matchIndex?.[from] ?? Infinity;
  if (message.kind === 'InstallSnapshotReply') return nextIndex <= message.args.lastIncludedIndex;
  if (message.reply.success) return matchIndex < confirmedIndex(message);
  return nextIndex > 1 && nextIndex === message.args.prevLogIndex + 1;
}

function isVote(message: CheckedMessage): boolean {
  return message.kind === 'RequestVoteReply' && message.reply.voteGranted;
}

/** Returns the last entry that a reply confirms, or 0. */
function confirmedIndex(message: CheckedMessage): number {
  const isSuccess = message.kind === 'AppendEntriesReply' && message.reply.success;
  return isSuccess ? message.args.prevLogIndex + message.args.entries.length : 0;
}

/** Returns the name of an event's handler in the starter code that a command seems to run, or else the event's name. */
export function handlerName(event: HandledEvent, command: string): string {
  const name = event.charAt(0).toUpperCase() + event.slice(1);
  if (/\.py\b/.test(command)) return `on${name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)}`;
  if (/\.[cm]?[jt]s\b/.test(command)) return `on${name}`;
  return /\.go\b|\bgo run\b/.test(command) ? `On${name}` : event;
}
