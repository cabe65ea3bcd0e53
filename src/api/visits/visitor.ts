/**
 * The visitor's side of a visit. A visitor is a client of the API with few rights: see `visitorRights` in the member. The messages
 * below travel through the encrypted channel of `src/visit/`.
 */
import type { VisitAccess } from './visits.ts';

export const visitLimits = {
  /** For all links of a member together. */
  visitors: 40,
  /** Further calls wait. A visitor with over `waitingCalls` unanswered calls is disconnected. */
  callsPerSecond: 20,
  waitingCalls: 100,
  /** The size of one call, as JSON in UTF-8. */
  callBytes: 1024 * 1024,
  /** The JSON values in one call. Each inserted line is one. */
  callValues: 20_000,
  /** A visitor that has not read this much is disconnected. */
  unreadBytes: 4 * 1024 * 1024,
  openNotes: 8,
  /** The updates of one `notes.push`. */
  updates: 500,
  /** The budget of one link: the size and the number of the photos that all its visitors can add. */
  photoBytes: 200 * 1024 * 1024,
  photos: 1_000,
  /** The member shortens a longer name. The log takes no longer one. */
  nameLength: 40,
} as const;

/** A visitor signs comments with their name and one of these endings, one for each language. */
export const visitorMarks = [' (visitor)', '（网页访客）'] as const;

/** From this feature level on, the history keeps the names of visitors. Before, the name of the host stands in. */
export const visitorNamesLevel = 4;

/** Laptops with this feature level ask before they share notes, guard the bin, and refuse old invites. */
export const protectionsLevel = 4;

/** The member sends a batch at least this often, even an empty one. A longer silence means that the connection is dead. */
export const visitHeartbeatMs = 2_000;

/** Host and visitors are warned this long before a link ends. */
export const visitWarningMs = 5 * 60_000;

/** The first message of a visitor. Each later one is an `RpcRequest`. */
export interface VisitorGreeting {
  readonly name: string;
  /**
   * 32 random hex digits that the browser keeps. Other people never learn them. A new connection of a device replaces the old one, and
   * finds its own edits in `DocumentState.received`.
   */
  readonly device: string;
}

/** The first message of the member. Each later one is a `VisitorBatch` of responses and events. */
export interface VisitorWelcome {
  /** The ID of this visitor in `PersonLine`. */
  readonly visitor: string;
  /** The name after cleaning. */
  readonly name: string;
  /** The name of the laptop that serves the visit. */
  readonly hostName: string;
  readonly scope:
    | { readonly type: 'note'; readonly note: string }
    | { readonly type: 'tag'; readonly tag: string }
    | { readonly type: 'all' };
  readonly access: VisitAccess;
  readonly expiresInMs: number;
  /**
   * 32 bytes in base64, the same for all links of a member. With this key, the page keeps unsent text for the page of the next link. A host
   * of release 0.4 sends none.
   */
  readonly hostKey?: string;
}

/** Comes in a batch when the host has moved the end of the link. */
export interface LinkExtension {
  readonly jsonrpc: '2.0';
  readonly method: 'extended';
  readonly params: Pick<VisitorWelcome, 'expiresInMs'>;
}

/** The reasons why a member closes a connection, with their WebSocket close codes. */
export const visitRefusals = {
  /** The link has ended or has never existed, or the secret is wrong. */
  ended: 4001,
  /** The member has the highest number of visitors. */
  full: 4002,
  /** The same device has connected again, for example in another tab. */
  replaced: 4003,
  'too-fast': 4004,
  'too-large': 4005,
  /** The visitor does not read, or does not greet in time. */
  'too-slow': 4006,
  /** A message breaks the protocol. */
  invalid: 4007,
} as const;

export type VisitRefusal = keyof typeof visitRefusals;
