import { z } from 'zod';

const detail = z.string().max(10_000);

export const newerVersionSchema = z.discriminatedUnion('type', [
  /** The cluster uses features that this version does not support. */
  z.object({ type: z.literal('cluster'), detail }),
  /** A file or folder in the data directory has a newer format. */
  z.object({ type: z.literal('file'), path: z.string(), detail }),
]);

/**
 * The reason why this version of Raftpad is too old. A member sends it to the shell before it ends, and the shell to the
 * window. Nothing was changed. `detail` is in English, for experts.
 */
export type NewerVersion = z.output<typeof newerVersionSchema>;
