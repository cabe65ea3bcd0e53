/** The steps of a run as a table for the terminal. */
import {
  breachesOf,
  type CheckedEntry,
  type CheckedMessage,
  type CheckedRun,
  type CheckedState,
  type CheckedStep,
} from '../../api/checked-run/checked-run.ts';
import { nameOf } from '../../check/protocol/protocol.ts';

/** A longer run shows this many steps at its start and at its end. */
const shownAtEachEnd = 35;

interface SentMessage {
  readonly message: CheckedMessage;
  readonly from: number;
  readonly step: number;
}

/** A row of cells, or a line that is not aligned. */
type Row = readonly string[] | string;

export function runTable(run: CheckedRun): string[] {
  const sent = sentMessages(run);
  const marked = new Set(breachesOf(run).map(({ step }) => step));
  const rows: Row[] = [['step', 'server', 'event', 'role', 'term', 'vote', 'commit', 'terms in the log']];
  for (const start of run.starts)
    if (start.prints !== '' || run.steps.length === 0)
      rows.push(['0', nameOf(start.me), 'starts', ...stateCells(start)], ...printsOf(start));

  for (const [position, step] of run.steps.entries()) {
    const number = position + 1;
    const isFinding = marked.has(number);
    if (position === run.calm?.afterStep)
      rows.push(`      From here on, no message between ${run.calm.servers.map(nameOf).join(', ')} is lost.`);
    if (position >= shownAtEachEnd && position < run.steps.length - shownAtEachEnd && !isFinding) {
      if (position === shownAtEachEnd) rows.push('      … (the file has all steps)');
      continue;
    }
    rows.push(
      [`${number}${isFinding ? ' !' : ''}`, nameOf(step.me), eventText(step, sent), ...stateCells(step)],
      ...printsOf(step),
    );
  }
  if (run.omittedSteps > 0) rows.push(`      … and ${run.omittedSteps} more steps`);
  return aligned(rows);
}

function sentMessages({ starts, steps }: CheckedRun): Map<number, SentMessage> {
  const sent = new Map<number, SentMessage>();
  for (const [position, { me, sent: messages }] of [...starts, ...steps].entries())
    for (const message of messages)
      sent.set(message.id, { message, from: me, step: Math.max(0, position + 1 - starts.length) });
  return sent;
}

function eventText(step: CheckedStep, sent: Map<number, SentMessage>): string {
  const { event, applied, responses = [] } = step;
  const [first] = step.sent;
  const entries = applied.filter(({ isSnapshot }) => !isSnapshot).map(({ index }) => index);
  const results = [
    ...(first !== undefined && 'reply' in first ? [`says ${answerIn(first)}`] : []),
    ...applied.filter(({ isSnapshot }) => isSnapshot).map(({ index }) => `restores up to ${index}`),
    ...(entries.length > 0
      ? [`applies ${entries.length > 3 ? `${entries[0] ?? 0} to ${entries.at(-1) ?? 0}` : entries.join(' ')}`]
      : []),
    ...responses.map(({ client, value }) => `responds "${value}" to client ${client}`),
  ];
  return [causeText(event, sent), ...results].join(', ');
}

function causeText(event: CheckedStep['event'], sent: Map<number, SentMessage>): string {
  switch (event.type) {
    case 'start':
      return 'crashes and starts again';
    case 'electionTimeout':
    case 'heartbeatTimeout':
      return event.type;
    case 'command':
      return `command "${event.command}"`;
    case 'compact':
      return `compact up to ${event.index}`;
    case 'request': {
      const { client, number, op, key, value } = event.request;
      return `call ${number} of client ${client}: ${op} ${key} ${value}`.trimEnd();
    }
    case 'message': {
      const origin = sent.get(event.id);
      return origin === undefined
        ? 'message'
        : `${messageText(origin.message)} from ${nameOf(origin.from)} (step ${origin.step})`;
    }
  }
}

function messageText(message: CheckedMessage): string {
  if ('reply' in message) return `${message.kind} ${answerIn(message)}`;
  if (message.kind === 'RequestVote') return message.kind;
  if (message.kind === 'InstallSnapshot') return `InstallSnapshot up to ${message.args.lastIncludedIndex}`;
  const { entries, prevLogIndex } = message.args;
  return `AppendEntries [${termsText(entries)}] after ${prevLogIndex}`;
}

function answerIn({ reply }: Extract<CheckedMessage, { reply: unknown }>): string {
  if ('voteGranted' in reply) return reply.voteGranted ? 'yes' : 'no';
  if ('success' in reply) return reply.success ? 'yes' : 'no';
  return `term ${reply.term}`;
}

function stateCells({ state }: CheckedStep): string[] {
  if (state === null) return ['no answer'];
  const { role, currentTerm, votedFor, commitIndex } = state;
  const vote = votedFor === null ? '-' : nameOf(votedFor);
  return [role, String(currentTerm), vote, String(commitIndex), logText(state)];
}

/** `(1 1) [2]` is a snapshot of two entries, and a log with one more. */
function logText({ log, snapshot }: CheckedState): string {
  const index = snapshot?.lastIncludedIndex ?? 0;
  return `${index > 0 ? `(${termsText(log.slice(0, index))}) ` : ''}[${termsText(log.slice(index))}]`;
}

/** Counts six or more equal terms: `1*20 2 2`. */
function termsText(entries: readonly CheckedEntry[]): string {
  const terms = entries.map(({ term }) => term).join(' ');
  return terms.replace(/\b(\d+)(?: \1\b){5,}/g, (equal, term: string) => `${term}*${equal.split(' ').length}`);
}

function printsOf({ prints }: CheckedStep): string[] {
  return prints === ''
    ? []
    : prints
        .trimEnd()
        .split('\n')
        .map((line) => `      | ${line}`);
}

function aligned(rows: readonly Row[]): string[] {
  const tableRows = rows.filter((row) => typeof row !== 'string');
  const widthOf = (column: number) => Math.max(...tableRows.map((cells) => cells[column]?.length ?? 0));
  return rows.map((row) =>
    typeof row === 'string'
      ? row
      : row
          .map((cell, column) => cell.padEnd(widthOf(column)))
          .join('  ')
          .trimEnd(),
  );
}
