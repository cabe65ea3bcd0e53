/** Describes a step of a student's program from its event and its answer alone. */
import type { CheckedEntry, CheckedRun, CheckedState } from '../../../src/api/checked-run/checked-run.ts';
import type { Messages } from '../../i18n/en/index.ts';
import type { ReplayedStep } from './run-steps.ts';

type RunWords = Messages['lab']['checked'];

/** A broken rule, or the damage. */
interface RunFinding {
  readonly kind: 'breach' | 'damage';
  readonly step: number;
  readonly title: string;
  /** The rule or the guarantee. */
  readonly demand: string;
  /** The English sentence of the checker. */
  readonly text: string;
}

export function findingsOf({ breach, damage }: CheckedRun, t: RunWords): RunFinding[] {
  const findings: RunFinding[] = [];
  if (breach !== null) {
    const { title, text: demand } = t.rules[breach.rule];
    findings.push({ kind: 'breach', step: breach.step, title: t.breach(title), demand, text: breach.text });
  }
  if (damage !== null) {
    const { title, text: demand } = t.damages[damage.kind];
    findings.push({ kind: 'damage', step: damage.step, title: t.damage(title), demand, text: damage.text });
  }
  return findings;
}

export function causeOf({ me, event, received, number }: ReplayedStep, t: RunWords): string {
  const name = t.name(me);
  if (event.type === 'command') return t.cause.command(name, event.command);
  if (event.type === 'compact') return t.cause.compact(name, event.index);
  if (event.type === 'request') {
    const { client, number: call, op, key, value } = event.request;
    return t.cause.request(name, client, call, `${op} ${key} ${value}`.trim());
  }
  if (event.type === 'start' && number === 0) return t.cause.firstStart(name);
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

/** Returns one sentence with the changes of the server's state. Empty if there are none. */
export function effectOf(step: ReplayedStep, t: RunWords): string {
  const { before, state, applied } = step;
  if (state === null) return t.effect.noAnswer;
  if (before === null) return '';
  const parts = [
    ...electionChanges(step.me, before, state, t),
    ...(step.sent.some(isRefusal) ? [t.effect.refuses] : []),
    ...logChanges(before.log, state.log, t),
    ...(state.commitIndex === before.commitIndex ? [] : [t.effect.commitIndex(state.commitIndex)]),
    ...(applied.length === 0 ? [] : [t.effect.applies(applied.map(({ index }) => index))]),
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

function logChanges(before: readonly CheckedEntry[], log: readonly CheckedEntry[], t: RunWords): string[] {
  const differing = before.findIndex(({ term, command }, at) => log[at]?.term !== term || log[at].command !== command);
  const kept = differing === -1 ? before.length : differing;
  return [
    ...(kept < before.length ? [t.effect.deletes(t.entries(kept + 1, before.length))] : []),
    ...(kept < log.length ? [t.effect.appends(t.entries(kept + 1, log.length))] : []),
  ];
}
