import { ChangeSet, type Text } from '@codemirror/state';
import { isAtTag } from '../../markdown/tags/tag-at-cursor.ts';
import { isWithin } from '../../markdown/tags/tag-names.ts';
import { findTagOccurrences, type TagOccurrence } from '../../markdown/tags/tag-occurrences.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import type { NoteId } from '../../notes/types.ts';
import type { Clock } from '../../system/clock.ts';
import { Emitter } from '../../system/emitter.ts';
import { runInSlices } from '../../system/time-slices.ts';
import { sliceMs } from '../catalog/local-texts.ts';
import type { LocalEdit } from '../editing/documents.ts';
import type { Presence } from '../editing/presence.ts';
import type { Decisions } from './decisions.ts';
import type { GroupLinks, TagLink } from './group-links.ts';
import type { CursorTagReporter } from './cursor-tag-reporter.ts';
import type { Redactions } from './redactions.ts';
import type { TaggedNotes } from './tagged-notes.ts';

export interface LocalEditSharingOptions {
  readonly clock: Clock;
  readonly presence: Pick<Presence, 'ownCursor'>;
  readonly links: GroupLinks;
  readonly decisions: Decisions;
  readonly tagged: TaggedNotes;
  readonly redactions: Pick<Redactions, 'forTags'>;
  readonly cursor: Pick<CursorTagReporter, 'hostLacksEdits'>;
}

/** A decision to share a note in a given round. */
interface HeldDecision {
  readonly link: TagLink;
  readonly note: NoteId;
  readonly round: number;
}

/**
 * Decides how each local edit affects the group's links. Only this laptop sees every step, and so knows whether a tag
 * was typed.
 *
 * - An edit that sets `shares` and inserts a complete tag shares the note immediately.
 * - Any other edit that adds, removes or retypes the tag closes the note, until `PendingShares` shares it.
 */
export class LocalEditSharing {
  /** Emits a note that a local API call has shared. */
  readonly shared = new Emitter<NoteId>();
  readonly #options: LocalEditSharingOptions;
  #held: readonly HeldDecision[] = [];

  constructor(options: LocalEditSharingOptions) {
    this.#options = options;
  }

  edited(edit: LocalEdit): void {
    const { links, decisions, presence, tagged } = this.#options;
    if (sharesRestoredNote(edit)) for (const link of links.forAllNotes()) decisions.share(link, [edit.session.note]);
    const tagLinks = links.forTags();
    if (tagLinks.length === 0) return;
    const cursor = edit.kind === 'typing' ? presence.ownCursor() : null;
    const place = cursor?.note === edit.session.note ? cursor.place : null;
    const atCursor = tagLinks.map(({ tag }) => tag).filter((tag) => place && isAtTag(place.text, place.selection, tag));
    void tagged.reading.run(() => this.#judge(edit, tagLinks, atCursor));
  }

  /** Shares whichever of the notes are being held back. If `tag` is given, only links that cover it are affected. */
  async shareNow(notes: readonly NoteId[], tag?: string): Promise<NoteId[]> {
    const { links, decisions, tagged } = this.#options;
    const tagLinks = links.forTags().filter((link) => tag === undefined || isWithin(tag, link.tag));
    const found = await tagged.withTags(
      tagLinks.map((link) => link.tag),
      notes,
    );
    const shared = new Set<NoteId>();
    for (const link of tagLinks) {
      const withTag = (found.get(link.tag) ?? []).map(({ note }) => note);
      const waiting = withTag.filter((note) => !decisions.isShared(link, note));
      this.#share(link, waiting);
      for (const note of waiting) shared.add(note);
    }
    for (const link of tag === undefined ? links.forAllNotes() : []) {
      const held = links.heldBy(link).filter((note) => notes.includes(note));
      decisions.share(link, held);
      for (const note of held) shared.add(note);
    }
    return [...shared];
  }

  /** Applies the held decisions whose text has reached the host. Call this after every change to a note. */
  release(): void {
    const { cursor, decisions } = this.#options;
    const ready = this.#held.filter(({ link, note }) => !cursor.hostLacksEdits(link, note));
    if (ready.length === 0) return;
    this.#held = this.#held.filter((each) => !ready.includes(each));
    decisions.take(ready.map(({ link, note, round }) => ({ visit: link.visit, note, round, isShared: true })));
  }

  async #judge(edit: LocalEdit, links: readonly TagLink[], atCursor: readonly string[]): Promise<void> {
    const { decisions, tagged } = this.#options;
    const { session, before, after } = edit;
    const { note } = session;
    const tags = links.map(({ tag }) => tag);
    const had = await tagged.tagsIn(session, before, tags);
    const has = await tagged.tagsIn(session, after, tags);
    for (const link of links) {
      const hadTag = had.includes(link.tag);
      const hasTag = has.includes(link.tag);
      const wasShared = hadTag && decisions.isShared(link, note);
      // A laptop that has seen the deletion but not yet the restoration would end the current round.
      if (hasTag && !hadTag && sharesRestoredNote(edit) && decisions.roundOf(link, note) > 0)
        decisions.close(link, note);
      if (hasTag && !wasShared && (await this.#givesWhole(edit, link, hadTag))) this.#share(link, [note]);
      else if (hadTag !== hasTag) decisions.close(link, note);
      else if (wasShared && atCursor.includes(link.tag) && (await this.#retypes(edit, link.tag)))
        decisions.close(link, note);
    }
  }

  /**
   * Whether an edit that is allowed to share inserts the complete tag. A script that sends `#wor` and then `k` is
   * treated like someone typing.
   */
  async #givesWhole(edit: LocalEdit, link: TagLink, hadTag: boolean): Promise<boolean> {
    if (!edit.shares) return false;
    if (edit.before.length === 0 || (edit.kind === 'revision' && !hadTag)) return true;
    const { clock, redactions } = this.#options;
    const text = await redactions.forTags(edit.after);
    const written = (await runInSlices(clock, findTagOccurrences(text.toString()), sliceMs, {})) ?? [];
    const changes = changesOf(edit);
    return written.some((each) => isWithin(each.name, link.tag) && isInserted(each, changes));
  }

  /**
   * Whether one edit deletes the tag and types it again. A window that had to wait for its member sends many keystrokes
   * at once, which may delete `#work` and stop halfway through `#workshop`.
   */
  async #retypes(edit: LocalEdit, tag: string): Promise<boolean> {
    const remaining = withoutDeleted(edit.before, changesOf(edit));
    return (
      remaining !== edit.before && (await this.#options.tagged.tagsIn(edit.session, remaining, [tag])).length === 0
    );
  }

  /**
   * Shares notes, delaying the decision until their text has reached the host if it may still have an earlier round.
   * That older text could contain words that have since been deleted.
   */
  #share(link: TagLink, notes: readonly NoteId[]): void {
    const { cursor, decisions } = this.#options;
    const mustWait = (note: NoteId): boolean => decisions.roundOf(link, note) > 0 && cursor.hostLacksEdits(link, note);
    const held = notes.filter(mustWait).map((note) => ({ link, note, round: decisions.roundOf(link, note) }));
    this.#held = [...this.#held, ...held];
    decisions.share(
      link,
      notes.filter((note) => !mustWait(note)),
    );
    for (const note of notes) this.shared.emit(note);
  }
}

const sharesRestoredNote = ({ shares, kind, updates }: LocalEdit): boolean =>
  shares && kind === 'revision' && updates.length === 0;

function changesOf({ before, updates }: LocalEdit): ChangeSet {
  return updates.reduce((sum, { changes }) => sum.compose(ChangeSet.fromJSON(changes)), ChangeSet.empty(before.length));
}

function isInserted({ range }: TagOccurrence, changes: ChangeSet): boolean {
  // A tag without a range only counts if the whole text is new.
  const { from, to } = range ?? { from: 0, to: changes.newLength };
  let isCovered = false;
  changes.iterChangedRanges((_fromA, _toA, fromB, toB) => (isCovered ||= fromB <= from && to <= toB));
  return isCovered;
}

function withoutDeleted(text: Text, changes: ChangeSet): Text {
  const deletions: TextRange[] = [];
  changes.iterChangedRanges((from, to) => to > from && deletions.push({ from, to }));
  return deletions.length === 0 ? text : ChangeSet.of(deletions, text.length).apply(text);
}
