/** The steps of a run as a table for the terminal. */
import {
  breachesOf,
  type CheckedEntry,
  type CheckedMessage,
  type CheckedRun,
  type CheckedState,
  type CheckedStep,
} from '../../api/checked-run/checked-run.ts';
import { serverNameOf } from '../../check/protocol/protocol.ts';
import type { ReportStrings } from './words/en.ts';

type TableWords = ReportStrings['table'];

/** Long runs are abridged to this many steps at each end. */
const shownAtEachEnd = 35;

interface SentMessage {
  readonly message: CheckedMessage;
  readonly from: number;
  readonly step: number;
}

/** A row of cells, or a line that is not aligned. */
type Row = readonly string[] | string;

export function runTable(run: CheckedRun, t: TableWords): string[] {
  const sent = sentMessages(run);
  const marked = new Set(breachesOf(run).map(({ step }) => step));
  const rows: Row[] = [t.header];
  for (const start of run.starts)
    if (start.prints !== '' || run.steps.length === 0)
      rows.push(['0', serverNameOf(start.me), t.starts, ...stateCells(start, t)], ...printsOf(start));

  for (const [position, step] of run.steps.entries()) {
    const number = position + 1;
    const isFinding = marked.has(number);
    if (position === run.calm?.afterStep) rows.push(`      ${t.calm(run.calm.servers.map(serverNameOf))}`);
    if (position >= shownAtEachEnd && position < run.steps.length - shownAtEachEnd && !isFinding) {
      if (position === shownAtEachEnd) rows.push(`      ${t.gap}`);
      continue;
    }
    rows.push(
      [`${number}${isFinding ? ' !' : ''}`, serverNameOf(step.me), eventText(step, sent, t), ...stateCells(step, t)],
      ...printsOf(step),
    );
  }
  if (run.omittedSteps > 0) rows.push(`      ${t.omitted(run.omittedSteps)}`);
  return aligned(rows);
}

function sentMessages({ starts, steps }: CheckedRun): Map<number, SentMessage> {
  const sent = new Map<number, SentMessage>();
  for (const [position, { me, sent: messages }] of [...starts, ...steps].entries())
    for (const message of messages)
      sent.set(message.id, { message, from: me, step: Math.max(0, position + 1 - starts.length) });
  return sent;
}

function eventText(step: CheckedStep, sent: Map<number, SentMessage>, t: TableWords): string {
  const { event, applied, responses = [] } = step;
  const [first] = step.sent;
  const entries = applied.filter(({ isSnapshot }) => !isSnapshot).map(({ index }) => index);
  const results = [
    ...(first !== undefined && 'reply' in first ? [t.says(answerIn(first, t))] : []),
    ...applied.filter(({ isSnapshot }) => isSnapshot).map(({ index }) => t.restores(index)),
    ...(entries.length > 0
      ? [t.applies(entries.length > 3 ? t.range(entries[0] ?? 0, entries.at(-1) ?? 0) : entries.join(' '))]
      : []),
    ...responses.map(({ client, value }) => t.responds(client, value)),
  ];
  return [causeText(event, sent, t), ...results].join(t.comma);
}

function causeText(event: CheckedStep['event'], sent: Map<number, SentMessage>, t: TableWords): string {
  switch (event.type) {
    case 'start':
      return t.restarts;
    case 'electionTimeout':
    case 'heartbeatTimeout':
      return event.type;
    case 'command':
      return t.command(event.command);
    case 'compact':
      return t.upTo(event.type, event.index);
    case 'request': {
      const { client, number, op, key, value } = event.request;
      return t.call(client, number, `${op} ${key} ${value}`.trimEnd());
    }
    case 'message': {
      const origin = sent.get(event.id);
      return origin === undefined
        ? 'message'
        : t.message(messageText(origin.message, t), serverNameOf(origin.from), origin.step);
    }
  }
}

function messageText(message: CheckedMessage, t: TableWords): string {
  if ('reply' in message) return `${message.kind} ${answerIn(message, t)}`;
  if (message.kind === 'RequestVote') return message.kind;
  if (message.kind === 'InstallSnapshot') return t.upTo(message.kind, message.args.lastIncludedIndex);
  const { entries, prevLogIndex } = message.args;
  return t.after(`AppendEntries [${termsText(entries)}]`, prevLogIndex);
}

function answerIn({ reply }: Extract<CheckedMessage, { reply: unknown }>, t: TableWords): string {
  if ('voteGranted' in reply) return reply.voteGranted ? t.yes : t.no;
  if ('success' in reply) return reply.success ? t.yes : t.no;
  return t.term(reply.term);
}

function stateCells({ state }: CheckedStep, t: TableWords): string[] {
  if (state === null) return [t.noAnswer];
  const { role, currentTerm, votedFor, commitIndex } = state;
  const vote = votedFor === null ? '-' : serverNameOf(votedFor);
  return [t.roles[role], String(currentTerm), vote, String(commitIndex), logText(state)];
}

/** `(1 1) [2]` means a snapshot of two entries, followed by one log entry. */
function logText({ log, snapshot }: CheckedState): string {
  const index = snapshot?.lastIncludedIndex ?? 0;
  return `${index > 0 ? `(${termsText(log.slice(0, index))}) ` : ''}[${termsText(log.slice(index))}]`;
}

/** Abbreviates runs of six or more equal terms: `1*20 2 2`. */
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
  const widthOf = (column: number) => Math.max(...tableRows.map((cells) => shownWidth(cells[column] ?? '')));
  return rows.map((row) =>
    typeof row === 'string'
      ? row
      : row
          .map((cell, column) => cell + ' '.repeat(widthOf(column) - shownWidth(cell)))
          .join('  ')
          .trimEnd(),
  );
}

/** Chinese characters and punctuation take up two terminal columns. */
function shownWidth(text: string): number {
  return text.replace(/[\u3000-\u9fff\uff01-\uff60]/g, '  ').length;
}
