/** The groups of an app. Each has a folder in the profile, with its own member process, identity and `control.sock`. */

/** Earlier releases open only the first folder. */
export const sharedFolders = [
  'member',
  'member-2',
  'member-3',
  'member-4',
  'member-5',
  'member-6',
  'member-7',
  'member-8',
] as const;
export const [firstFolder] = sharedFolders;
/** Private notes are a group of one, whose member uses no network. */
export const privateFolder = 'member-private';
export const groupFolders = [...sharedFolders, privateFolder] as const;

export type GroupFolder = (typeof groupFolders)[number];

export interface GroupList {
  readonly shown: GroupFolder;
  /** The folders with a group, with archived copies, or with private notes, in the order of `groupFolders`. */
  readonly lines: readonly GroupLine[];
  /** The folder to use for the next group, or null if all are taken. */
  readonly free: GroupFolder | null;
}

export interface GroupLine {
  readonly folder: GroupFolder;
  /** Null if the member has never responded or is not in a cluster. */
  readonly clusterId: string | null;
  /** Null if the member has never responded. */
  readonly name: string | null;
  /**
   * - `open`: the notes can be read and edited.
   * - `closed`: the member is joining or repairing its files, or has failed.
   * - `former`: this laptop has left the group and has an archived copy.
   */
  readonly state: 'open' | 'closed' | 'former';
  /** Whether the group needs attention because of join requests, stuck text, a failure or new inbox items. */
  readonly needsPerson: boolean;
  /** The number of new items on the "For me" page. */
  readonly newLines: number;
}
