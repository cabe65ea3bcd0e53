/** The guided restore brings back everything that a lost laptop had. The shell runs it, because it spans several groups. */
import type { z } from 'zod';
import type { ErrorCode } from '../errors.ts';
import type { BackupResults } from '../import-export/backups.ts';
import type { GroupFolder } from './groups.ts';
import type { schemaBuilders } from './schema-builders.ts';

type Zod = typeof schemaBuilders;

/**
 * - `private`: restore the backup as the private notes, or add it to those that exist.
 * - `start`: start a new group from it.
 * - `join`: wait until the user has joined its group, and then bring back the unsent work.
 * - `text`: only bring back its unsent work and recovered text, into the private notes.
 */
export const restoreActions = ['private', 'start', 'join', 'text'] as const;
export type RestoreAction = (typeof restoreActions)[number];

/** What the user has decided about one backup. */
export const restoreChoice = (z: Zod) =>
  z.strictObject({
    /** The path of the file within the chosen folder. */
    file: z.string().max(300),
    action: z.enum(restoreActions),
    clusterId: z.string().max(64),
    groupName: z.string().max(1_024),
    /** The name that this laptop takes in the group. */
    laptopName: z.string().max(1_024),
    /** The group's other laptops. */
    others: z.array(z.string().max(1_024)).max(1_000).readonly(),
    /** The backup's `savedByTag`. */
    oldLaptopTag: z.string().max(64).optional(),
    /** The user's answer, which comes before they ask to join. */
    isOldLaptopLost: z.boolean().optional(),
    /** The time of the backup, if it has unsent work. */
    unsentAtMs: z.number().optional(),
    /** Whether the user still had the lost laptop at that time. */
    vouch: z.boolean().optional(),
  });
export type RestoreChoice = z.output<ReturnType<typeof restoreChoice>>;

export type RestoreStep = RestoreChoice & { readonly state: RestoreStepState };

export type RestoreStepState =
  /** Only a `join` stays in this state. */
  | { readonly type: 'waiting' }
  | { readonly type: 'running' }
  | { readonly type: 'failed'; readonly code: RestoreFailure }
  | ({ readonly type: 'done'; readonly folder: GroupFolder } & RestoreOutcome);

/** See `backup.recover`. */
export type RestoreOutcome = Pick<BackupResults['backup.recover'], 'recovered' | 'merged' | 'incompleteNotes'>;

export type RestoreFailure = ErrorCode | 'disconnected' | 'no-free-folder';

export interface RestoreProgress {
  readonly steps: readonly RestoreStep[];
  /** True from when the user chooses _Later_ until the next launch. */
  readonly isPostponed: boolean;
}
