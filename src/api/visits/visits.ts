/** The host's side of a visit: links that let people read or write notes in a browser. `visitor.ts` has the other side. */
import { z } from 'zod';
import { none, noteId, tag } from '../shared/parameters.ts';

/** A member serves visitors on the first free port from `first` down to `last`. The installers open these ports. */
export const visitPorts = { first: 47_151, last: 47_132 } as const;

export const visitDurationsMs = { hour: 3_600_000, day: 86_400_000, week: 604_800_000 } as const;

export const sharedScope = z.discriminatedUnion('type', [
  z.object({ type: z.literal('note'), note: noteId }).strict(),
  /** All notes with the tag or with one of its children, also those that get it later. */
  z.object({ type: z.literal('tag'), tag }).strict(),
  z.object({ type: z.literal('all') }).strict(),
  /** The practice lab. Its link has no secret, gives no notes, and needs no cluster. */
  z.object({ type: z.literal('lab') }).strict(),
]);

export const visitAccess = z.enum(['read', 'write']);

export const visitMethods = {
  /** Creates a link, and opens the port if it is the first one. Needs no majority. The link survives a restart. */
  'visits.create': z
    .object({
      scope: sharedScope,
      /** Default: `read`. */
      access: visitAccess.optional(),
      /** Default: `hour`. */
      duration: z.enum(['hour', 'day', 'week']).optional(),
    })
    .strict(),
  /** Lists the links of this laptop. Other members do not know them. */
  'visits.list': none,
  /** Disconnects the visitors of a link, and forgets its secret. The last link closes the port. Ignores an unknown link. */
  'visits.end': z.object({ visit: z.string().max(64) }).strict(),
  /** Returns the notes that links would share in addition after `tags.rename` with the same parameters. */
  'visits.previewRename': z.object({ tag, to: tag }).strict(),
} as const;

export interface VisitResults {
  'visits.create': VisitLine;
  'visits.list': VisitList;
  'visits.end': Record<string, never>;
  /** `visits`: the links that would share more. Both are empty if the renaming shares nothing more. */
  'visits.previewRename': { notes: readonly string[]; visits: readonly string[] };
}

export type SharedScope = z.output<typeof sharedScope>;
export type VisitAccess = z.output<typeof visitAccess>;
export type VisitDuration = keyof typeof visitDurationsMs;

export interface VisitList {
  /** Newest first. */
  readonly visits: readonly VisitLine[];
  /** Null: nothing listens, because there is no link, or because no port was free after a restart. */
  readonly port: number | null;
}

export interface VisitLine {
  /** The ID of the link. It does not reveal the secret. */
  readonly visit: string;
  /** A tag is in lower case. */
  readonly scope: SharedScope;
  readonly access: VisitAccess;
  readonly createdAtMs: number;
  readonly expiresAtMs: number;
  /** The link with its secret, for each address of this laptop. The best comes first. Empty: there is no network or no port. */
  readonly urls: readonly string[];
  /** The notes that the link shares now. */
  readonly notes: 'all' | readonly string[];
  /** The people who are connected now, in the order of their arrival. The practice lab needs no connection, and has none. */
  readonly visitors: readonly VisitorLine[];
}

export interface VisitorLine {
  readonly visitor: string;
  /** The visitor has chosen this name. Nothing proves it. */
  readonly name: string;
  readonly sinceMs: number;
  /** The note that the visitor has opened last. Null: none is open. */
  readonly note: string | null;
}
