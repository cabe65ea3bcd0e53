import type { SharedScope, VisitAccess } from '../../../../src/api/contract.ts';
import type { Laptop } from '../../support/laptop.ts';
import { countOf } from '../../support/versions.ts';
import type { Writer } from '../../visitors/writer.ts';
import { fragmentsIn, isComment, itemsIn, wordsIn } from './words.ts';

/** One attempt to change something. Its effect may appear once attempted, and must appear once acknowledged. */
export interface Attempt {
  readonly by: Laptop;
  readonly note: string;
  /** How many times the group had healed before this attempt. The person has seen everything from earlier rounds. */
  readonly round: number;
  readonly atMs: number;
  isAcknowledged: boolean;
  deletesLine?: true;
}

/** A word or a comment, and everything that people did to it. */
export interface Item {
  readonly key: string;
  readonly written: Attempt;
  /** The attempts that deleted the word, or closed the comment's thread. */
  readonly erasures: Attempt[];
  /** The attempts to accept or reject the comment's suggestion. */
  readonly decisions: Attempt[];
  /** The attempts that brought the item back, for example by restoring a version. */
  readonly revivals: Attempt[];
  /** Everyone who changed the item's line, with the last round in which they did. */
  readonly touchedBy: Map<Laptop, number>;
  /** The attempts that deleted one of two copies of the word. */
  readonly copyErasures: Attempt[];
  readonly isOnNewLine: boolean;
  isTypedByKey?: true;
  /** A visitor's attempts are recorded under the host's laptop. */
  isByVisitor?: true;
  /** Set if someone knowingly discarded the item. Closing a thread does not count, because closed threads stay readable. */
  mayBeGone?: true;
  /** Someone who saw or wrote the item deleted its note. */
  mayBeBinned?: true;
  tick?: Attempt;
  linksTo?: string;
  /** The word that a comment is about. */
  passage?: string;
}

export type Field = 'title' | 'pinned' | 'exists';

interface Assignment {
  readonly attempt: Attempt;
  readonly field: Field;
  readonly value: string | boolean;
}

/** Events in the life of a note that change what the checks can expect of it. */
export type NoteEvent =
  | 'version restored'
  | 'restored from bin'
  | 'bin emptied'
  | 'merge reviewed'
  | 'text erased'
  | 'copied'
  | 'text withheld'
  | 'given shared tag';

export interface VisitorLink {
  readonly visit: string;
  readonly host: Laptop;
  readonly scope: SharedScope;
  readonly access: VisitAccess;
  readonly visitor: Writer;
  /** The items that existed when the link was revoked. */
  itemsAtEnd?: ReadonlySet<string>;
}

/** Records what people did, without any knowledge of how members sync or merge. The checks compare the healed group with it. */
export class Ledger {
  round = 0;
  readonly items = new Map<string, Item>();
  readonly assignments: Assignment[] = [];
  /** The notes whose permanent deletion was acknowledged, as they were in the bin. */
  readonly purges: { attempt: Attempt; title: string; text: string; closed: readonly string[] }[] = [];
  /** The attempts to erase a note, by emptying the bin or, if `isForced`, with "Erase now". */
  readonly erasures: { by: Laptop; note: string; isForced: boolean }[] = [];
  /** The deletions that people removed from their inbox, as a laptop's name and a note. */
  readonly dismissals = new Set<string>();
  readonly attachments = new Map<string, Attempt>();
  readonly settledWarnings: { attempt: Attempt; warning: number }[] = [];
  readonly doneMentions: { attempt: Attempt; mention: string }[] = [];
  readonly increments: Attempt[] = [];
  readonly revokedInvites = new Map<string, Attempt>();
  readonly links: VisitorLink[] = [];
  /** The round in which each laptop first tried to leave, or someone tried to remove it. */
  readonly departures = new Map<Laptop, number>();
  /** The acknowledged removals of laptops that nobody has invited since. */
  readonly removals = new Map<Laptop, Attempt>();
  /** The laptops that have tried to join with a room invite. */
  readonly guests = new Set<Laptop>();
  /** The attempts to call another laptop one's own. */
  readonly claims: { by: Laptop; laptop: Laptop }[] = [];
  readonly recoveries: Attempt[] = [];
  /** The rejoins of guests and newcomers that someone had to approve. */
  readonly approvedRejoins: Pick<Attempt, 'by' | 'round'>[] = [];
  /** The deletions that failed because someone else changed the note. */
  readonly withdrawnDeletions: Attempt[] = [];
  /** Lists a laptop once for each time that its disk has been full. */
  readonly fullDisks: Laptop[] = [];
  /** The recovered text that its owner discarded, or added as a separate note. */
  readonly unmergedTexts: Pick<Attempt, 'by' | 'note' | 'atMs'>[] = [];
  /** The items in recovered text that someone has chosen to add as a note. */
  readonly addedItems = new Set<string>();
  /** The items and half-typed words that a person may have chosen to bring back or keep twice. */
  readonly revisited = new Set<string>();
  readonly #originals = new Map<string, string>();
  readonly #events = new Set<string>();

  /**
   * Whether the group must preserve this attempt. A laptop that leaves takes its unsent work with it, so that work is
   * exempt.
   */
  isBinding(attempt: Attempt): boolean {
    return attempt.isAcknowledged && !this.hasDeparted(attempt);
  }

  /** Whether the laptop left, or someone tried to remove it, in the round of this attempt or earlier. */
  hasDeparted({ by, round }: Attempt): boolean {
    return round >= (this.departures.get(by) ?? Infinity);
  }

  /**
   * Like `isBinding`, but false if the attempt may have ended up in recovered text that its author chose not to merge, or in
   * the erased version of a note whose other version a rejoin has spared.
   */
  bindsNote(attempt: Attempt): boolean {
    return (
      this.isBinding(attempt) &&
      !this.purges.some(
        ({ attempt: { note, round, atMs } }) =>
          note === attempt.note && round === attempt.round && attempt.atMs <= atMs,
      ) &&
      !this.unmergedTexts.some(
        ({ by, note, atMs }) => by === attempt.by && note === attempt.note && attempt.atMs <= atMs,
      )
    );
  }

  /** Whether emptying the bin on `laptop` must spare what `writer` wrote, be it still in the group or not. */
  isProtectedFrom(laptop: Laptop, writer: Laptop): boolean {
    const mayBeFormerGuest = this.guests.has(writer) && (this.departures.has(writer) || this.recoveries.length > 0);
    const mayBeOwn = writer === laptop || this.claims.some((claim) => claim.by === laptop && claim.laptop === writer);
    return !mayBeFormerGuest && !mayBeOwn;
  }

  departs(laptop: Laptop): void {
    if (!this.departures.has(laptop)) this.departures.set(laptop, this.round);
  }

  /** Recognises an imported or copied note by its words. */
  identify(note: string, text: string): void {
    const [item] = this.itemsOf(text);
    if (item !== undefined && !this.#originals.has(note)) this.#originals.set(note, this.originalOf(item.written.note));
  }

  originalOf(note: string): string {
    return this.#originals.get(note) ?? note;
  }

  record(note: string, event: NoteEvent): void {
    this.#events.add(`${this.originalOf(note)} ${event}`);
  }

  /** True if any of the events happened to the note, or to another note with the same original. */
  had(note: string, ...events: readonly NoteEvent[]): boolean {
    return events.some((event) => this.#events.has(`${this.originalOf(note)} ${event}`));
  }

  /** Records that a person has restored or reviewed these passages. */
  revisits(...passages: readonly string[]): void {
    for (const text of passages) for (const key of [...itemsIn(text), ...fragmentsIn(text)]) this.revisited.add(key);
  }

  itemsOf(text: string): Item[] {
    return itemsIn(text).flatMap((key) => this.items.get(key) ?? []);
  }

  /** The items that a person has written, but that their laptop has not acknowledged and so may not show yet. */
  itemsInFlight(laptop: Laptop, note: string): Item[] {
    return [...this.items.values()].filter(
      ({ written, isByVisitor }) =>
        written.by === laptop && written.note === note && !written.isAcknowledged && !isByVisitor,
    );
  }

  touches(laptop: Laptop, text: string): void {
    for (const word of wordsIn(text)) this.items.get(word)?.touchedBy.set(laptop, this.round);
  }

  edits(attempt: Attempt, before: string, after: string): void {
    const next = new Set(itemsIn(after));
    const changedLines = onlyIn(before, after, (text) => text.split('\n'));
    for (const key of onlyIn(after, before, itemsIn)) {
      const known = this.items.get(key);
      if (known === undefined)
        this.items.set(key, {
          key,
          written: attempt,
          erasures: [],
          decisions: [],
          revivals: [],
          copyErasures: [],
          touchedBy: new Map(),
          isOnNewLine: changedLines.size === 0,
        });
      else known.revivals.push(attempt);
    }
    for (const item of this.itemsOf(before).filter(({ key }) => !next.has(key))) {
      item.erasures.push(attempt);
      if (!isComment(item.key)) item.mayBeGone = true;
    }
    for (const word of lostCopies(before, after)) this.items.get(word)?.copyErasures.push(attempt);
    for (const fragment of onlyIn(before, after, fragmentsIn))
      for (const item of this.typedWordsStartingWith(fragment)) item.mayBeGone = true;
    if (after.split('\n').length < before.split('\n').length) attempt.deletesLine = true;
    for (const line of changedLines) this.touches(attempt.by, line);
    this.assigns(attempt, 'exists', true);
  }

  typedWordsStartingWith(fragment: string): Item[] {
    return [...this.items.values()].filter(
      ({ key, isTypedByKey }) => isTypedByKey === true && key.startsWith(fragment),
    );
  }

  assigns(attempt: Attempt, field: Field, value: string | boolean): void {
    this.assignments.push({ attempt, field, value });
  }

  assignmentsTo(note: string, field: Field): Assignment[] {
    return this.assignments.filter((each) => each.attempt.note === note && each.field === field);
  }

  /** Whether the field may have this value: someone set it, and nobody who must have seen it has overwritten it. */
  permits(note: string, field: Field, value: string | boolean): boolean {
    const all = this.assignmentsTo(note, field);
    if (!all.some(({ attempt }) => this.bindsNote(attempt))) return true;
    const replaces = (later: Attempt, earlier: Attempt): boolean =>
      this.bindsNote(later) && (later.by === earlier.by || later.round > earlier.round);
    return all.some(
      (each, i) => each.value === value && !all.slice(i + 1).some((later) => replaces(later.attempt, each.attempt)),
    );
  }
}

/** Returns the words that `before` has twice, and `after` once. */
function lostCopies(before: string, after: string): string[] {
  const had = wordsIn(before);
  const has = wordsIn(after);
  const repeated = new Set(had.filter((word, at) => had.indexOf(word) < at));
  return [...repeated].filter((word) => countOf(word, had) === 2 && countOf(word, has) === 1);
}

/** Returns the parts of `text` that `other` lacks. */
export function onlyIn(text: string, other: string, partsOf: (text: string) => readonly string[]): Set<string> {
  const shared = new Set(partsOf(other));
  return new Set(partsOf(text).filter((part) => !shared.has(part)));
}
