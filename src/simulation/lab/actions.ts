/** Actions on a laptop. */
export const memberActions = [
  /** Loses power: nobody is told, and writes that are not on disk are lost. */
  'stop',
  'start',
  /** Closes the lid. The laptop sleeps, and messages wait. */
  'pause',
  'resume',
  /** Wipes the disk. The others remove the member and readmit it with an empty log. */
  'erase',
  /** Fires the election timer now. */
  'time-out',
  'slow-disk',
  'full-disk',
  'normal-disk',
  'take-snapshot',
  /** Readmits a removed laptop, or adds a new one if `member` is the next unused number. */
  'add',
  'remove',
  /** The leader hands over its leadership to this member. */
  'transfer',
  /** Reads the latest text from this laptop. The response may have to wait until a majority is reachable. */
  'read',
] as const;

/** Actions on the link between two members. All except `cut-one-way` affect both directions. */
export const linkActions = ['cut', 'cut-one-way', 'slow-link', 'lossy-link', 'heal'] as const;

/** Actions on a message in flight. */
export const messageActions = ['drop', 'hold', 'duplicate', 'deliver'] as const;

/** Actions on the whole cluster. Aligned election timers fire simultaneously, which often splits the vote. */
export const globalActions = ['align-timers', 'spread-timers', 'heal-all'] as const;

/** Everything that the user can do in the lab. Actions are plain data, so that a run can be replayed. */
export type LabAction = Readonly<
  | { type: (typeof memberActions)[number]; member: number }
  /** Writes a command on this laptop, at most `maxTextLength` characters. */
  | { type: 'write'; member: number; text: string }
  | { type: (typeof linkActions)[number]; from: number; to: number }
  /** Partitions the network: the members `from` to `to` form one side, and all others the second. */
  | { type: 'split'; from: number; to: number }
  | { type: (typeof messageActions)[number]; message: number }
  | { type: (typeof globalActions)[number] }
>;

export const maxTextLength = 40;

export interface TimedLabAction {
  /** Virtual time, an integer. */
  readonly atMs: number;
  readonly action: LabAction;
}
