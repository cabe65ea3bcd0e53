/** Comparisons of logs. Indexes count from 1, as in the paper. */
import type { CheckedEntry, CheckedState } from '../../api/checked-run/checked-run.ts';
import type { VoteArgs } from '../protocol/protocol.ts';

type Entries = readonly CheckedEntry[];

export function isSameCheckedEntry(a: CheckedEntry | undefined, b: CheckedEntry | undefined): boolean {
  return a !== undefined && b !== undefined && a.term === b.term && a.command === b.command;
}

export function agreeAt(a: Entries, b: Entries, index: number): boolean {
  return isSameCheckedEntry(a[index - 1], b[index - 1]);
}

/** Returns undefined beyond the end of the log. */
export function termAt(log: Entries, index: number): number | undefined {
  return index === 0 ? 0 : log[index - 1]?.term;
}

export function lastTerm(log: Entries): number {
  return log.at(-1)?.term ?? 0;
}

/** Returns the length of the logs' common prefix. */
export function commonLength(a: Entries, b: Entries): number {
  let length = 0;
  while (isSameCheckedEntry(a[length], b[length])) length += 1;
  return length;
}

export function isSameLog(a: Entries, b: Entries): boolean {
  return a.length === b.length && commonLength(a, b) === a.length;
}

export function containsAfter(log: Entries, index: number, entries: Entries): boolean {
  return entries.every((entry, offset) => isSameCheckedEntry(entry, log[index + offset]));
}

/** Section 5.4.1: the log with the later last term wins. If the terms are equal, the longer log wins. */
export function isUpToDate({ lastLogTerm, lastLogIndex }: VoteArgs, log: Entries): boolean {
  return lastLogTerm === lastTerm(log) ? lastLogIndex >= log.length : lastLogTerm > lastTerm(log);
}

/** Returns the last index covered by the snapshot, or 0 if there is none. */
export function lastIncludedIndexOf({ snapshot }: Pick<CheckedState, 'snapshot'>): number {
  return snapshot?.lastIncludedIndex ?? 0;
}

const words = ['bread', 'milk', 'tea', 'rice', 'soup', 'salt', 'jam', 'figs', 'oats', 'nuts', 'corn', 'peas'];

/** Returns a unique command for each count: bread, milk, … peas, bread2. */
export function nthCommand(count: number): string {
  const round = Math.floor(count / words.length) + 1;
  return `${words[count % words.length] ?? ''}${round === 1 ? '' : round}`;
}

export function describeCommand(command: string | null): string {
  return command === null ? 'a no-op' : `"${command}"`;
}

/** Quotes a string from the program, truncating it if necessary. */
export function describeData(data: string): string {
  return JSON.stringify(data.length > 100 ? `${data.slice(0, 100)}…` : data);
}
