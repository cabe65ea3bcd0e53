import { z } from 'zod';

const name = z.string().max(1_000);

/** The part of a summary that the app remembers while the member does not run. */
export const folderContentsSchema = z.object({
  /** The cluster that the member is in, or is joining. */
  clusterId: z.string().max(200).nullable(),
  /** The name of that cluster, or of one that the member failed to join. Null: the folder is free for another group. */
  groupName: name.nullable(),
  /** The names of the archived copies, newest first. */
  formerGroups: z.array(name),
  laptopName: name,
});

/** `by`: the name of the author. `title`: the title of the note. */
/** With `visitor`, `by` is the name of the host. */
const newMention = z.object({ atMs: z.number(), by: name, visitor: name.optional(), title: name });

export const memberSummarySchema = z.object({
  member: z.string().max(200),
  contents: folderContentsSchema,
  /** True if the notes of a group can be read and written. */
  hasNotes: z.boolean(),
  /** True if a failure or a question waits for a person. */
  needsPerson: z.boolean(),
  joinRequests: z.array(z.object({ member: z.string().max(200), name })),
  /** The commit index while edits of this laptop wait for a majority. Null: no edit waits. */
  waitingAtIndex: z.number().nullable(),
  /** The last mention of this laptop's person since the member started. */
  mention: newMention.optional(),
  /** The number of new lines in the inbox. */
  newLines: z.number().optional(),
  /** True in the last five minutes of a link for visitors. */
  linkEndsSoon: z.boolean().optional(),
  /** Members with another version of Raftpad. `version` null: too new to communicate with this laptop. */
  otherVersions: z.array(z.object({ name, version: z.string().max(200).nullable() })),
});

export type NewMention = z.output<typeof newMention>;

/** The other members of the same app, and their clusters. */
export const siblingsSchema = z.object({ members: z.array(z.string()), clusterIds: z.array(z.string()) });

export type Siblings = z.output<typeof siblingsSchema>;
export type FolderContents = z.output<typeof folderContentsSchema>;

/** The part of a member's status that the main process needs for the list of groups and for notifications. */
export type MemberSummary = z.output<typeof memberSummarySchema>;
