/** The host's side of a visit: links that let people read or write notes in a browser. `visitor.ts` has the other side. */
import { z } from 'zod';
import { none, noteId, path, tag, title } from '../shared/parameters.ts';

/** A member serves visitors on the first free port from `first` down to `last`. The installers open these ports. */
export const visitPorts = { first: 47_151, last: 47_132 } as const;

export const visitDurationsMs = { hour: 3_600_000, day: 86_400_000, week: 604_800_000 } as const;

/** A typed tag shares its note after it has stood for this long without a cursor in it or at its end. */
export const tagQuietMs = 10_000;

export const sharedScope = z.discriminatedUnion('type', [
  z.object({ type: z.literal('note'), note: noteId }).strict(),
  /** All notes with the tag or with one of its children, also those that get it later: see `tagQuietMs`. */
  z.object({ type: z.literal('tag'), tag }).strict(),
  z.object({ type: z.literal('all') }).strict(),
  /** The practice lab. Its link has no secret, gives no notes, and needs no cluster. */
  z.object({ type: z.literal('lab') }).strict(),
]);

/** `suggest`: visitors only add, change and delete their own comments and suggestions. */
export const visitAccess = z.enum(['read', 'suggest', 'write']);

const visitDuration = z.enum(['hour', 'day', 'week']);
const visitId = z.string().max(64);
const notes = z.array(noteId).max(100_000);

/** The steps that can give notes to visitors. The parameters are those of the named calls. */
const sharingStep = z.discriminatedUnion('type', [
  /** `tags.add` */
  z.object({ type: z.literal('add-tag'), tag, notes }).strict(),
  /** `tags.move` */
  z.object({ type: z.literal('move-tag'), tag, to: tag, notes }).strict(),
  /** `tags.rename` */
  z.object({ type: z.literal('rename-tag'), tag, to: tag }).strict(),
  /** `tags.undo` */
  z.object({ type: z.literal('undo-tags'), change: z.string().max(64) }).strict(),
  /** `history.restore` with `local` */
  z.object({ type: z.literal('restore-version'), note: noteId, index: z.number().int().min(0) }).strict(),
  /** `bin.restore` */
  z.object({ type: z.literal('restore-notes'), notes }).strict(),
  /** `notes.create` and `notes.edit` */
  z
    .object({
      type: z.literal('new-notes'),
      notes: z.array(z.object({ title, text: z.string().max(10_000_000) }).strict()).max(100_000),
    })
    .strict(),
  /** `notes.import`. Also counts the notes that the import would skip. */
  z.object({ type: z.literal('import'), path, folderTags: z.boolean().optional() }).strict(),
  /** `backup.import`, likewise. */
  z.object({ type: z.literal('import-backup'), path }).strict(),
]);

export const visitMethods = {
  /** Creates a link, and opens the port if it is the first one. Needs no majority. The link survives a restart. */
  'visits.create': z
    .object({
      scope: sharedScope,
      /** Default: `read`. */
      access: visitAccess.optional(),
      /** Default: `hour`. */
      duration: visitDuration.optional(),
    })
    .strict(),
  /** Lists the links of this laptop, and without their secrets those of the other members. */
  'visits.list': none,
  /** Disconnects the visitors of a link, and forgets its secret. The last link closes the port. Ignores an unknown link. */
  'visits.end': z.object({ visit: visitId }).strict(),
  /**
   * Moves the end of a link of this laptop by `duration` (default: `hour`), to at most a week from now. Its address and its visitors stay.
   * Fails with `refused` if the link has ended.
   */
  'visits.extend': z.object({ visit: visitId, duration: visitDuration.optional() }).strict(),
  /** Shares notes that are `waiting`, with the links of all members. Ignores other notes. */
  'visits.shareNow': z.object({ notes }).strict(),
  /** Returns the notes that the links of all members would share in addition after a step. Changes nothing. */
  'visits.preview': z.object({ step: sharingStep }).strict(),
  /** Returns the notes that links would share in addition after `tags.rename` with the same parameters. */
  'visits.previewRename': z.object({ tag, to: tag }).strict(),
} as const;

export interface VisitResults {
  'visits.create': VisitLine;
  'visits.list': VisitList;
  'visits.end': Record<string, never>;
  'visits.extend': VisitLine;
  'visits.shareNow': { shared: readonly string[] };
  'visits.preview': SharingPreview;
  /** `visits`: the links that would share more. Both are empty if the renaming shares nothing more. */
  'visits.previewRename': { notes: readonly string[]; visits: readonly string[] };
}

export type SharedScope = z.output<typeof sharedScope>;
export type VisitAccess = z.output<typeof visitAccess>;
export type VisitDuration = keyof typeof visitDurationsMs;

export type SharingStep = z.output<typeof sharingStep>;

export interface SharingPreview {
  /** `note` null: the step would create the note. */
  readonly notes: readonly { readonly note: string | null; readonly title: string }[];
  /** The links that would share more. */
  readonly visits: readonly string[];
}

export interface VisitList {
  /** Newest first. */
  readonly visits: readonly VisitLine[];
  /** Null: nothing listens, because there is no link, or because no port was free after a restart. */
  readonly port: number | null;
  /** The links of the other members, also of those that are away. Absent if there is none. */
  readonly elsewhere?: readonly GroupVisitLine[];
}

export interface VisitContents {
  /** The notes that the link shares now. `all` leaves out those that wait. */
  readonly notes: 'all' | readonly string[];
  /** The notes that belong to the link, but are not shared yet, mostly because their tag is not finished. Absent if there is none. */
  readonly waiting?: readonly string[];
  /** The waiting notes that only a person can share, for example with `visits.shareNow`. Absent if there is none. */
  readonly held?: readonly string[];
}

/** A link as the whole group knows it. A host running 0.4 tells only its tags: `access` and `expiresAtMs` are then null. */
export interface GroupVisitLine extends VisitContents {
  readonly visit: string;
  readonly host: { readonly member: string; readonly name: string; readonly connected: boolean };
  readonly scope: Exclude<SharedScope, { type: 'lab' }>;
  readonly access: VisitAccess | null;
  readonly expiresAtMs: number | null;
  /** Empty while the host is not connected. */
  readonly visitors: readonly Omit<VisitorLine, 'sinceMs'>[];
}

export interface VisitLine extends VisitContents {
  /** The ID of the link. It does not reveal the secret. */
  readonly visit: string;
  /** A tag is in lower case. */
  readonly scope: SharedScope;
  readonly access: VisitAccess;
  readonly createdAtMs: number;
  /** The link was made with release 0.4. A note whose tag that release did not find waits for `visits.shareNow` on this laptop. */
  readonly isEarlier?: true;
  readonly expiresAtMs: number;
  /** Present in the last five minutes of the link. */
  readonly endsSoon?: true;
  /** The link with its secret, for each address of this laptop. The best comes first. Empty: there is no network or no port. */
  readonly urls: readonly string[];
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
