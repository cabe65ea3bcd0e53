import { z } from 'zod';

const name = z.string().max(1_000);

export const memberSummarySchema = z.object({
  joinRequests: z.array(z.object({ member: z.string().max(200), name })),
  /** The commit index while edits of this laptop wait for a majority. Null: no edit waits. */
  waitingAtIndex: z.number().nullable(),
  /** Members with another version of Raftpad. `version` null: too new to communicate with this laptop. */
  otherVersions: z.array(z.object({ name, version: z.string().max(200).nullable() })),
});

/** The part of a member's status that the main process needs for notifications, also while no window is open. */
export type MemberSummary = z.output<typeof memberSummarySchema>;
