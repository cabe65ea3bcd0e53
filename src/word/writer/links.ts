import { Bookmark } from 'docx';
import type { NotePlace } from '../../markdown/addresses.ts';
import { maxTotalUrlLength } from '../../markdown/exported-parts.ts';
import type { ParsedNote } from '../../markdown/parsed-note.ts';
import { findLinkAnchor, linkAnchorsOf, type LinkAnchor } from '../../markdown/places.ts';
import { linkLookup, type LinkLookup, type LinkTable } from '../../text/link-owners.ts';
import { webTarget } from '../web-target.ts';
import type { HyperlinkTarget } from './runs.ts';

/** A note's outgoing links, and the link targets within it. */
export interface NoteHyperlinks {
  /** Returns null if the note is not part of the export. An empty title means this note. */
  toNote(link: NotePlace): HyperlinkTarget | null;
  /** Returns null if the URL is unsafe to open, or exceeds the length limits. */
  toAddress(written: string): HyperlinkTarget | null;
  /** Returns the bookmark for the link target at a position, the first time it is requested. */
  takeBookmark(position: number): Bookmark | null;
}

/** Links to notes and headings point to bookmarks, whose names are built from numbers, never from note text. */
export class DocumentLinks {
  readonly #notes: ReadonlyMap<string, { readonly index: number; readonly places: readonly LinkAnchor[] }>;
  readonly #resolve: LinkLookup;

  constructor(notes: readonly { readonly note: string; readonly parsed: ParsedNote }[], links: LinkTable) {
    this.#notes = new Map(notes.map(({ note, parsed }, index) => [note, { index, places: linkAnchorsOf(parsed) }]));
    this.#resolve = linkLookup(links);
  }

  /** Without `position`, the target is the title. */
  targetOf(note: string, position?: number): { readonly bookmark: string } {
    // Word hides the bookmarks that begin with an underscore.
    return { bookmark: `_Note${this.#notes.get(note)?.index ?? 0}_${position ?? 'title'}` };
  }

  bookmarkOf(note: string, position?: number): Bookmark {
    return new Bookmark({ id: this.targetOf(note, position).bookmark, children: [] });
  }

  within(note: string): NoteHyperlinks {
    const unmarked = new Set(this.#notes.get(note)?.places.map(({ from }) => from));
    let addressesLength = 0;
    return {
      toNote: ({ title, heading }) => this.#placeIn(this.#resolve(title, note), heading),
      toAddress(written) {
        addressesLength += written.length;
        return addressesLength > maxTotalUrlLength ? null : webTarget(written);
      },
      takeBookmark: (position) => (unmarked.delete(position) ? this.bookmarkOf(note, position) : null),
    };
  }

  /** A link to a missing heading falls back to its note. */
  #placeIn(note: string | undefined, heading: string | null): HyperlinkTarget | null {
    const places = note === undefined ? undefined : this.#notes.get(note)?.places;
    if (note === undefined || places === undefined) return null;
    return this.targetOf(note, heading === null ? undefined : findLinkAnchor(places, heading)?.from);
  }
}
