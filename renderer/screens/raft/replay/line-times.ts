import type { RecordedLine } from './cluster-state.ts';

export type LineTimes = Pick<RecordedLine, 'member' | 'atMs' | 'clock'>;

/** When the event happened on its member's clock. Every laptop that watches gets exactly the same number. */
export const ownClockMs = ({ atMs, clock }: LineTimes): number => clock?.atMs ?? atMs;

/** When the event happened on this laptop's clock. Its `atMs` is later if it was reported late. */
export const localClockMs = (line: LineTimes): number => ownClockMs(line) - (line.clock?.offsetMs ?? 0);
