/** `visits.json` holds this laptop's links and their secrets, which never enter the log, a snapshot or a backup. */
import { join } from 'node:path';
import { z } from 'zod';
import { sharedScope, visitAccess } from '../../api/visits/visits.ts';
import type { DataDirectory } from '../../storage/data-directory.ts';
import { removeTemporaries, writeFileDurably } from '../../storage/files/durable-file.ts';
import { readOptionalJson } from '../../storage/files/optional-json.ts';
import type { Clock } from '../../system/clock.ts';
import { Lifetime, Stopwatch, timeSince, type SavedTime } from '../../system/durations.ts';
import { savedTime } from '../../lifecycle/cluster-file.ts';
import { isSecret, linkKeys, type LinkKeys } from '../../visitor-channel/link-keys.ts';

const fileName = 'visits.json';

const savedLink = z.object({
  secret: z.string().refine(isSecret),
  /** The cluster whose notes the link shares, or null for the practice lab. */
  cluster: z.string().nullable(),
  scope: sharedScope,
  access: visitAccess,
  createdAtMs: z.number(),
  expiresAtMs: z.number(),
  /** Set if the link was created by 0.4: see `migrateLinks`. */
  isEarlier: z.literal(true).optional(),
  /** The photos that visitors have uploaded. They count towards the budget, and visitors may refer to them in notes. */
  photos: z.array(z.object({ name: z.string(), bytes: z.number() })).default(() => []),
  /** Hashes that tie each comment and name to its visitor, oldest first: see `VisitorComments`. */
  comments: z.array(z.string()).default(() => []),
});

const savedLinks = z.object({
  /** The port in the URLs that have been handed out. */
  port: z.number().int().min(1).max(65_535).nullable(),
  links: z.array(savedLink),
  /** Absent in files written by 0.4. */
  hasDecisions: z.literal(true).optional(),
  /** Absent up to release 0.5. */
  savedAt: savedTime.optional(),
});

type SavedLink = z.output<typeof savedLink>;
export type SavedLinks = z.output<typeof savedLinks>;

export interface ShareLink extends Readonly<Omit<SavedLink, 'createdAtMs' | 'expiresAtMs'>> {
  readonly keys: LinkKeys;
  /** Mutable, because the host can extend the expiry. */
  lifetime: Lifetime;
}

type Directory = Pick<DataDirectory, 'path' | 'files'>;

/** Returns no links if the file is missing or corrupt, so the user has to share again. Throws I/O errors. */
export async function readLinks({ path, files }: Directory): Promise<SavedLinks> {
  await removeTemporaries(path, fileName, files);
  const saved = (await readOptionalJson(join(path, fileName), savedLinks, files)) ?? { port: null, links: [] };
  return saved.hasDecisions ? saved : { ...saved, links: saved.links.map((link) => ({ ...link, isEarlier: true })) };
}

/** Restores a saved link. If the clock has been set back since `savedAt`, its expiry moves back by the same amount. */
export async function resumedLink(saved: SavedLink, savedAt: SavedTime | undefined, clock: Clock): Promise<ShareLink> {
  const { createdAtMs, expiresAtMs, ...link } = saved;
  const then = savedAt ?? { dateMs: createdAtMs, uptimeMs: clock.uptimeMs() };
  const durationMs = expiresAtMs - createdAtMs;
  const { passedMs, setBackMs } = timeSince(then, clock);
  const watch = new Stopwatch(clock, then.dateMs - createdAtMs + passedMs + setBackMs, createdAtMs);
  return { ...link, lifetime: new Lifetime(watch, durationMs), keys: await linkKeys(link.secret) };
}

/** Removes the file if there are no links left. Throws system errors. */
export async function writeLinks({ path, files }: Directory, saved: SavedLinks): Promise<void> {
  const file = join(path, fileName);
  // Parsing with the schema drops each link's derived `keys`, which are not saved.
  if (saved.links.length > 0)
    return writeFileDurably(file, Buffer.from(JSON.stringify(savedLinks.parse(saved))), files);
  await files.removeTree(file);
  await files.syncDirectory(path);
}
