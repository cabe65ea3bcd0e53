/** Describes a step of a student's program from its event and its answer alone. */
import {
  breachesOf,
  type CheckedEntry,
  type CheckedRun,
  type CheckedState,
  type RunFault,
} from '../../../src/api/checked-run/checked-run.ts';
import type { Messages } from '../../i18n/en/index.ts';
import { isUnanswered } from '../../../src/api/checked-run/handler-hints.ts';
import { callText } from './run-calls.ts';
import type { ReplayedStep } from '../../../src/api/checked-run/run-steps.ts';

type RunWords = Messages['lab']['checked'];

/** A broken rule, or the resulting damage. */
interface RunFinding {
  readonly kind: 'breach' | 'damage';
  readonly step: number;
  /** Whether an earlier step broke the same rule. */
  readonly isRepeated: boolean;
  readonly title: string;
  /** The rule or the guarantee. */
  readonly demand: string;
  /** The checker's explanation. */
  readonly text: string;
}

/** Returns the broken rules in the order in which to fix them, followed by the damage. */
export function findingsOf(run: CheckedRun, t: RunWords): RunFinding[] {
  const findings = breachesOf(run).map(({ rule, step, text }, position, all): RunFinding => {
    const isRepeated = all.findIndex((each) => each.rule === rule) < position;
    return {
      kind: 'breach',
      step,
      isRepeated,
      title: t.breach(t.rules[rule].title),
      demand: t.rules[rule].text,
      text: t.finding(text),
    };
  });
  if (run.damage === null) return findings;
  const { kind, step, text, isLimit } = run.damage;
  const heading = isLimit
    ? { title: t.limit, demand: '' }
    : { title: t.damage(t.damages[kind].title), demand: t.damages[kind].text };
  return [...findings, { kind: 'damage', step, isRepeated: false, ...heading, text: t.finding(text) }];
}

export function describeCause({ me, event, received, number, wasDown }: ReplayedStep, t: RunWords): string {
  const name = t.name(me);
  if (event.type === 'command') return t.cause.command(name, event.command);
  if (event.type === 'compact') return t.cause.compact(name, event.index);
  if (event.type === 'request') {
    const { request } = event;
    return t.cause.request(name, request.client, request.number, callText(request));
  }
  if (event.type === 'start' && number === 0) return t.cause.firstStart(name);
  if (event.type === 'start' && wasDown) return t.cause.restart(name);
  if (event.type !== 'message') return t.cause[event.type](name);
  if (received === null) return '';
  const { message } = received;
  const from = t.name(received.from);
  const { term } = message.args;
  switch (message.kind) {
    case 'RequestVote':
      return t.cause.voteRequest(name, from, term);
    case 'RequestVoteReply':
      return t.cause.voteReply(name, from, term, message.reply.voteGranted);
    case 'AppendEntries': {
      const { prevLogIndex, entries } = message.args;
      const content = entries.length === 0 ? t.heartbeat : t.entries(prevLogIndex + 1, prevLogIndex + entries.length);
      return t.cause.append(name, from, term, content);
    }
    case 'AppendEntriesReply':
      return t.cause.appendReply(name, from, term, message.reply.success);
    case 'InstallSnapshot':
      return t.cause.install(name, from, term, message.args.lastIncludedIndex);
    case 'InstallSnapshotReply':
      return t.cause.installReply(name, from, term);
  }
}

/** Describes the faults after a step, with one sentence for consecutive faults of the same type. */
export function describeFaultsAfter({ faults }: ReplayedStep, t: RunWords): string[] {
  const rows: [RunFault, ...RunFault[]][] = [];
  for (const fault of faults) {
    const row = rows.at(-1);
    if (row?.[0].type === fault.type) row.push(fault);
    else rows.push([fault]);
  }
  return rows.map((row) => t.fault[row[0].type](row.map((fault) => objectOf(fault, t))));
}

function objectOf(fault: RunFault, t: RunWords): string {
  if (fault.type === 'drop') return String(fault.id);
  return fault.type === 'crash' ? t.name(fault.me) : `${t.name(fault.a)}–${t.name(fault.b)}`;
}

/** Describes the server's state changes in one sentence. Empty if there are none. */
export function describeEffect(step: ReplayedStep, t: RunWords): string {
  const { before, state, responses = [] } = step;
  if (state === null) return t.effect.noAnswer;
  if (before === null) return '';
  const parts = [
    ...electionChanges(step.me, before, state, t),
    ...(step.sent.some(isRefusal) ? [t.effect.refuses] : []),
    ...logChanges(before.log, state, t),
    ...snapshotChanges(before, state, t),
    ...(state.commitIndex === before.commitIndex ? [] : [t.effect.commitIndex(state.commitIndex)]),
    ...stateMachineChanges(step, t),
    ...responses.map(({ client, value }) => t.effect.responds(client, value)),
    ...(isUnanswered(step) ? [t.effect.sendsNoReply] : []),
  ];
  return parts.length === 0 ? '' : t.effect.sentence(t.name(step.me), parts);
}

function isRefusal(message: ReplayedStep['sent'][number]): boolean {
  if (message.kind === 'RequestVoteReply') return !message.reply.voteGranted;
  return message.kind === 'AppendEntriesReply' && !message.reply.success;
}

function electionChanges(me: number, before: CheckedState, state: CheckedState, { effect, name }: RunWords): string[] {
  const { role, currentTerm, votedFor } = state;
  const isNewTerm = currentTerm !== before.currentTerm;
  const changes: string[] = [];
  if (role !== before.role || (isNewTerm && role !== 'follower')) changes.push(effect.role[role](currentTerm));
  else if (isNewTerm) changes.push(effect.term(currentTerm));
  if (votedFor === null) {
    if (before.votedFor !== null && !isNewTerm) changes.push(effect.forgetsVote);
  } else if (votedFor !== me && (isNewTerm || votedFor !== before.votedFor)) {
    changes.push(effect.votes(name(votedFor)));
  }
  return changes;
}

function snapshotChanges(before: CheckedState, state: CheckedState, t: RunWords): string[] {
  const [earlier = 0, index = 0] = [before, state].map(({ snapshot }) => snapshot?.lastIncludedIndex);
  if (index === earlier) return [];
  return [index === 0 ? t.effect.losesSnapshot : t.effect.snapshot(index)];
}

function stateMachineChanges({ applied }: ReplayedStep, t: RunWords): string[] {
  const restored = applied.filter(({ isSnapshot }) => isSnapshot).map(({ index }) => t.effect.restores(index));
  const indexes = applied.filter(({ isSnapshot }) => !isSnapshot).map(({ index }) => index);
  return indexes.length === 0 ? restored : [...restored, t.effect.applies(indexes)];
}

/** Entries that a snapshot has replaced are neither deleted nor appended. */
function logChanges(before: readonly CheckedEntry[], { log, snapshot }: CheckedState, t: RunWords): string[] {
  const differing = before.findIndex(({ term, command }, at) => log[at]?.term !== term || log[at].command !== command);
  const kept = Math.max(differing === -1 ? before.length : differing, snapshot?.lastIncludedIndex ?? 0);
  return [
    ...(kept < before.length ? [t.effect.deletes(t.entries(kept + 1, before.length))] : []),
    ...(kept < log.length ? [t.effect.appends(t.entries(kept + 1, log.length))] : []),
  ];
}
