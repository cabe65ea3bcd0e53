import type { SharingReport } from '../../network/types.ts';
import { isAtTag } from '../../markdown/tags/tag-at-cursor.ts';
import type { NoteId } from '../../notes/types.ts';
import type { MemberId } from '../../raft/types.ts';
import type { Documents } from '../editing/documents.ts';
import type { Presence } from '../editing/presence.ts';
import type { Decisions } from './decisions.ts';
import type { GroupLinks, TagLink } from './group-links.ts';

export interface CursorTagReporterOptions {
  readonly self: MemberId;
  readonly documents: Pick<Documents, 'local'>;
  readonly presence: Pick<Presence, 'ownCursor'>;
  readonly links: GroupLinks;
  readonly decisions: Decisions;
}

/**
 * Reports which shared tags this laptop's cursor is on. Unlike presence, reports are forwarded and outlive the
 * connection, so they hold a note back while this laptop sleeps, even on a host that never saw the cursor.
 */
export class CursorTagReporter {
  readonly #options: CursorTagReporterOptions;

  constructor(options: CursorTagReporterOptions) {
    this.#options = options;
  }

  /** Call this after any change to the text, the cursor, the links or the decisions. */
  update(): void {
    const { self, links } = this.#options;
    const watched = links.forTags();
    if (watched.length === 0 && links.reportOf(self).watched.length === 0) return;
    const cursors: SharingReport['cursors'] = watched.flatMap((link) =>
      this.#heldNotes(link).map((note) => ({ visit: link.visit, note })),
    );
    links.report({ watched: watched.map(({ visit }) => visit), cursors });
  }

  #heldNotes(link: TagLink): NoteId[] {
    const { self, presence, links, decisions } = this.#options;
    const cursor = presence.ownCursor();
    const earlier = links.reportOf(self).cursors.flatMap(({ visit, note }) => (visit === link.visit ? note : []));
    // The cursor position is unknown while the window is reopening its note.
    const isUnknown = (note: NoteId): boolean => cursor?.note === note && cursor.place === null;
    const held = new Set(earlier.filter((note) => isUnknown(note) || this.hostLacksEdits(link, note)));
    const place = cursor?.place ?? null;
    if (cursor !== null && place !== null && isAtTag(place.text, place.selection, link.tag)) held.add(cursor.note);
    return [...held].filter((note) => !decisions.isShared(link, note));
  }

  /** Whether the link's host may be missing local edits, and so may still see `#work` where this laptop has `#workshop`. */
  hostLacksEdits({ host }: TagLink, note: NoteId): boolean {
    const { self, documents } = this.#options;
    const session = documents.local(note);
    return host !== self && session?.isWaiting === true && !session.holders.has(host);
  }
}
