/** Comparisons of logs. Indexes count from 1, as in the paper. */
import type { CheckedEntry } from '../../api/checked-run/checked-run.ts';
import type { VoteArgs } from '../protocol/protocol.ts';

type Entries = readonly CheckedEntry[];

export function isSameEntry(a: CheckedEntry | undefined, b: CheckedEntry | undefined): boolean {
  return a !== undefined && b !== undefined && a.term === b.term && a.command === b.command;
}

export function agreeAt(a: Entries, b: Entries, index: number): boolean {
  return isSameEntry(a[index - 1], b[index - 1]);
}

/** Returns undefined beyond the end of the log. */
export function termAt(log: Entries, index: number): number | undefined {
  return index === 0 ? 0 : log[index - 1]?.term;
}

export function lastTerm(log: Entries): number {
  return log.at(-1)?.term ?? 0;
}

/** Returns the number of entries with which both logs begin. */
export function commonLength(a: Entries, b: Entries): number {
  let length = 0;
  while (isSameEntry(a[length], b[length])) length += 1;
  return length;
}

export function isSameLog(a: Entries, b: Entries): boolean {
  return a.length === b.length && commonLength(a, b) === a.length;
}

export function containsAfter(log: Entries, index: number, entries: Entries): boolean {
  return entries.every((entry, offset) => isSameEntry(entry, log[index + offset]));
}

/** Section 5.4.1: the later last term wins, and with equal terms the longer log. */
export function isUpToDate({ lastLogTerm, lastLogIndex }: VoteArgs, log: Entries): boolean {
  return lastLogTerm === lastTerm(log) ? lastLogIndex >= log.length : lastLogTerm > lastTerm(log);
}

export function describeCommand(command: string | null): string {
  return command === null ? 'a no-op' : `"${command}"`;
}
