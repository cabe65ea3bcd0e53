import { join } from 'node:path';
import { z } from 'zod';
import { sharedScope, visitAccess } from '../../api/visits/visits.ts';
import { asMemberId } from '../../raft/types.ts';
import type { DataDirectory } from '../../storage/data-directory.ts';
import { removeTemporaries, writeFileDurably } from '../../storage/files/durable-file.ts';
import { readOptionalJson } from '../../storage/files/optional-json.ts';
import { logger } from '../../system/logger.ts';
import { messageOf } from '../errors.ts';
import { SerialQueue } from '../shared/serial-queue.ts';

/** `Newcomers` are persisted, because the drafts that contain their lines also survive a restart. */
export const newcomersFile = {
  name: 'newcomers.json',
  schema: z.object({
    newcomers: z.array(z.object({ member: z.string().transform(asMemberId), name: z.string() })).readonly(),
  }),
};

export const savedTime = z.object({ dateMs: z.number(), uptimeMs: z.number() });

/** See `InviteAges`. */
export const inviteAgesFile = {
  name: 'invites.json',
  schema: savedTime.extend({
    ages: z.array(z.object({ invite: z.string(), ageMs: z.number().min(0) })).readonly(),
  }),
};

const rememberedAddress = z.object({
  address: z.string(),
  source: z.enum(['worked', 'told', 'hint']),
  atMs: z.number(),
});

/** See `AddressFile`. */
export const addressesFile = {
  name: 'addresses.json',
  schema: z.object({
    members: z
      .array(z.object({ member: z.string().transform(asMemberId), addresses: z.array(rememberedAddress).readonly() }))
      .readonly(),
  }),
};

/** See `Migration`. */
export const migrationFile = {
  name: 'migration.json',
  schema: z.object({ previousLaptop: z.string().transform(asMemberId), isMerged: z.boolean() }),
};

/** See `FormerNames`. */
export const formerNamesFile = { name: 'names.json', schema: z.object({ names: z.array(z.string()).readonly() }) };

const lineOrigin = z.object({ by: z.string().nullable(), visitor: z.string().optional(), atMs: z.number().nullable() });
const inboxMark = z.object({
  note: z.string(),
  key: z.string(),
  id: z.string(),
  origin: lineOrigin.nullable(),
  seenAtMs: z.number().nullable(),
  isDone: z.boolean(),
});

/** See `InboxMarks`. */
export const inboxFile = { name: 'inbox.json', schema: z.object({ marks: z.array(inboxMark).readonly() }) };

const [ofNote, ofTag, ofAll] = sharedScope.options;
const keptLink = z.object({
  visit: z.string(),
  scope: z.union([ofNote, ofTag, ofAll]),
  access: visitAccess,
  expiresAtMs: z.number(),
  visitors: z.array(z.object({ visitor: z.string(), name: z.string(), note: z.string().nullable() })),
});
const notesOfLinks = z.array(z.object({ visit: z.string(), note: z.string() }));
const keptReport = z.object({
  member: z.string().transform(asMemberId),
  version: z.number().int().min(0),
  appliedIndex: z.number().int().min(0),
  links: z.array(keptLink),
  watched: z.array(z.string()),
  cursors: notesOfLinks,
  held: notesOfLinks.default([]),
});
const decision = z.object({
  visit: z.string(),
  note: z.string(),
  round: z.number().int().min(0),
  isShared: z.boolean(),
});
const holds = z.object({
  binned: z.array(z.object({ visit: z.string(), notes: z.array(z.string()) })),
  mixed: z.array(z.string()),
  withdrawn: z.array(z.string()).default([]),
});

/** See `SharingExchange`. */
export const sharingFile = {
  name: 'sharing.json',
  schema: z.object({
    reports: z.array(keptReport),
    decisions: z.array(decision),
    agreed: notesOfLinks.default([]),
    holds: holds.optional(),
    savedAt: savedTime.optional(),
  }),
};

/** A small JSON file for per-cluster state that is not in the log. Losing it never loses note text. */
export class ClusterFile<Contents extends object> {
  readonly #directory: Pick<DataDirectory, 'path' | 'files'>;
  readonly #name: string;
  readonly #schema: z.ZodType<Contents>;
  readonly #writes = new SerialQueue();

  constructor(
    directory: Pick<DataDirectory, 'path' | 'files'>,
    { name, schema }: { readonly name: string; readonly schema: z.ZodType<Contents> },
  ) {
    this.#directory = directory;
    this.#name = name;
    this.#schema = schema;
  }

  /** Returns null if the file is missing, corrupt, or belongs to another cluster. Throws I/O errors. */
  async read(cluster: string): Promise<Contents | null> {
    const { path, files } = this.#directory;
    await this.written();
    await removeTemporaries(path, this.#name, files);
    const saved = await readOptionalJson(join(path, this.#name), z.looseObject({ cluster: z.string() }), files);
    return saved?.cluster === cluster ? (this.#schema.safeParse(saved).data ?? null) : null;
  }

  /** Writes the file, or deletes it if `contents` is null. Failures are only logged. */
  async save(cluster: string, contents: Contents | null): Promise<void> {
    const { path, files } = this.#directory;
    const file = join(path, this.#name);
    const bytes = Buffer.from(JSON.stringify({ cluster, ...contents }));
    await this.#writes
      .run(() => (contents === null ? files.removeTree(file) : writeFileDurably(file, bytes, files)))
      .catch((error: unknown) => logger.error(`${this.#name} could not be saved: ${messageOf(error)}`));
  }

  /** Resolves once all earlier `save` calls have finished. */
  written(): Promise<void> {
    return this.#writes.run(() => Promise.resolve());
  }
}
