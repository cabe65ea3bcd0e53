import type { Text } from '@codemirror/state';
import type { InsertedText, NoteSelection, PersonLine } from '../../api/contract.ts';
import type { Network } from '../../network/network.ts';
import type { SharedSelection, PeerPresence, VisitorPresence } from '../../network/types.ts';
import { insertedRanges } from '../../text/inserted-ranges.ts';
import { sanitizeName } from '../../notes/text/names.ts';
import type { TextSelection } from '../../text/selections.ts';
import type { MemberId } from '../../raft/types.ts';
import type { Clock } from '../../system/clock.ts';
import type { ConnectedPeers } from '../../consensus/connected-peers.ts';
import type { OwnLaptops } from '../../membership/peers/own-laptops.ts';
import { ApiError } from '../../rpc/errors.ts';
import type { MemberEvents } from '../../rpc/member-events.ts';
import { Emitter, Throttle } from '../../system/emitter.ts';
import { SelectionMapper, type SelectionMapperOptions } from './selection-mapper.ts';

export interface PresenceOptions extends SelectionMapperOptions {
  readonly clock: Clock;
  readonly self: MemberId;
  readonly own: Pick<OwnLaptops, 'has'>;
  readonly connected: Pick<ConnectedPeers, 'broadcast' | 'areMany' | 'pace'>;
  readonly network: Pick<Network, 'send'>;
  readonly memberEvents: Pick<MemberEvents, 'presenceChanged' | 'ownCursorMoved'>;
}

type NamedVisitor = NonNullable<PersonLine['visitor']>;

/** A person at another laptop, or one of its visitors. */
interface RemotePerson {
  readonly member: MemberId;
  readonly visitor?: NamedVisitor;
  readonly place: SharedSelection | null;
}

/** The person at this laptop, or one of its visitors. */
interface LocalPerson {
  readonly visitor?: NamedVisitor;
  selection: NoteSelection;
}

/** The cursor in this laptop's window. `place` is null while it is unknown, until the window reopens the note. */
interface WindowCursor {
  readonly note: string;
  readonly place: { readonly text: Text; readonly selection: TextSelection } | null;
}

/** Another person's cursor in a note's local text. `selection` is null if its position is unknown. */
interface PersonCursor {
  readonly member: MemberId;
  readonly isVisitor: boolean;
  readonly selection: TextSelection | null;
}

const sendIntervalMs = 100;
/** Limits the work that a malicious member or visitor can cause by flooding messages. */
const receiveIntervalMs = 50;
/**
 * Every cursor list includes everyone and is sent to everyone, so updates are throttled when there are many visitors.
 */
export const crowdThresholds = { visitors: 8, pauseMsPerVisitor: 25 };

/**
 * Tracks which notes people are viewing, and their selections. Members exchange this directly, outside the log, and
 * each also reports for its visitors.
 *
 * A selection refers to a committed version or a draft state, and every member maps it through later edits in the same
 * way. A cursor therefore follows its owner's typing without any extra messages.
 */
export class Presence {
  /** Emitted when the selection in this laptop's window changes. */
  readonly shown = new Emitter<void>();
  readonly #options: PresenceOptions;
  readonly #places: SelectionMapper;
  /** Keyed by `keyOf`. */
  readonly #others = new Map<string, RemotePerson>();
  /** Received places that are not in `#others` yet. */
  readonly #received = new Map<string, RemotePerson>();
  readonly #receiving: Throttle;
  readonly #sending: Throttle;
  readonly #announcing: Throttle;
  /** The selection in this laptop's window, and that window's connection. */
  #shown: (LocalPerson & { readonly client: object }) | null = null;
  readonly #visitors = new Map<string, Required<LocalPerson>>();
  /** This laptop's presence, as last sent to the other members. */
  #sent: Required<PeerPresence> = { place: null, visitors: [] };
  /** True if `#sent` only went to members viewing the same note. */
  #hasLeftOut = false;

  constructor(options: PresenceOptions) {
    const { clock, connected, memberEvents } = options;
    this.#options = options;
    this.#places = new SelectionMapper(options);
    this.#receiving = new Throttle(clock, receiveIntervalMs, () => this.#takeReceived());
    this.#announcing = new Throttle(
      clock,
      () => Math.max(receiveIntervalMs, this.crowdPauseMs),
      () => memberEvents.presenceChanged.emit(),
    );
    this.#sending = new Throttle(
      clock,
      () => Math.max(connected.pace(sendIntervalMs), this.crowdPauseMs),
      () => this.#send(),
    );
  }

  stop(): void {
    for (const throttle of [this.#receiving, this.#sending, this.#announcing]) throttle.stop();
  }

  /** The minimum interval between presence updates, or 0 if the group has few visitors in total. */
  get crowdPauseMs(): number {
    const visitors =
      this.#visitors.size + [...this.#others.values()].filter(({ visitor }) => visitor !== undefined).length;
    return visitors < crowdThresholds.visitors ? 0 : visitors * crowdThresholds.pauseMsPerVisitor;
  }

  /** Records the selection in `client`'s window. Null means that no note is open. */
  show(client: object, selection: NoteSelection | null): void {
    if (selection === null && this.#shown?.client !== client) return; // another window shows a note
    const isOtherNote = this.#shown?.selection.note !== selection?.note;
    this.#shown = selection === null ? null : { client, selection };
    this.shown.emit();
    this.#sending.ask();
    // The window has opened the note, and needs the selections in it.
    if (isOtherNote && selection !== null) this.#options.memberEvents.presenceChanged.emit();
    else this.#options.memberEvents.ownCursorMoved.emit();
  }

  /** Records the selection of one of this laptop's visitors. Null means that no note is open. */
  showVisitor(visitor: NamedVisitor, selection: NoteSelection | null): void {
    if (selection !== null) this.#visitors.set(visitor.id, { visitor, selection });
    else if (!this.#visitors.delete(visitor.id)) return;
    this.#sending.ask();
    this.#announcing.ask();
  }

  ownCursor(): WindowCursor | null {
    if (this.#shown === null) return null;
    const isKnown = this.#catchUp(this.#shown);
    const { selection } = this.#shown;
    const text = this.#options.documents.local(selection.note)?.text;
    return { note: selection.note, place: isKnown && text !== undefined ? { text, selection } : null };
  }

  /** Returns everyone's cursors except the local user's. The note need not be open. */
  cursorsIn(note: string): PersonCursor[] {
    const { self, documents, connected } = this.#options;
    const session = documents.local(note);
    // In a large group, we only receive selections for the note that we are showing (see `#send`).
    const getsSelections = !connected.areMany || this.#sent.place?.note === note;
    const remote = [...this.#others.values(), ...this.#received.values()].flatMap(({ member, visitor, place }) => {
      if (place?.note !== note) return [];
      const isKnown = getsSelections && !this.#places.isEarly(place);
      const selection = session === null ? place : this.#places.inLocalText(session, member, place);
      return { member, isVisitor: visitor !== undefined, selection: isKnown ? selection : null };
    });
    const visitors = [...this.#visitors.values()]
      .filter(({ selection }) => selection.note === note)
      .map((person) => ({ member: self, isVisitor: true, selection: this.#catchUp(person) ? person.selection : null }));
    return [...remote, ...visitors];
  }

  /**
   * Lists the other people who are viewing a note, with selections only for the notes in `open`.
   * @param viewer the visitor who is asking; omitted for this laptop's window
   */
  people(open: ReadonlySet<string>, viewer?: string): PersonLine[] {
    const visitors = [...this.#visitors.values()].filter(({ visitor }) => visitor.id !== viewer);
    const here = viewer === undefined || this.#shown === null ? visitors : [this.#shown, ...visitors];
    return [
      ...[...this.#others.values()].flatMap((person) => this.#remoteLine(person, open) ?? []),
      ...here.map((person) => this.#localLine(person, open)),
    ];
  }

  /** The text of an open note that others have inserted since a committed version. Throws ApiError `stale-document`. */
  insertedSince(note: string, version: number): InsertedText {
    const { self, own, notes, documents } = this.#options;
    const session = documents.local(note);
    if (session === null) throw new ApiError('stale-document', 'This note is not open. Open it first.');
    const inserted = insertedRanges(notes.find(note)?.history(version) ?? [], self).filter(({ by }) => !own.has(by));
    const ranges = inserted.map(({ from, to, by }) => {
      const { anchor, head } = this.#places.inLocalText(session, null, { note, version, anchor: from, head: to });
      return { from: anchor, to: head, by };
    });
    return { ...session.position(), ranges: ranges.filter(({ from, to }) => from < to) };
  }

  connected(peer: MemberId): void {
    const { place, visitors } = this.#sent;
    if (place === null && visitors.length === 0) return;
    this.#sendTo(peer);
  }

  disconnected(peer: MemberId): void {
    for (const key of keysOf(this.#received, peer)) this.#received.delete(key);
    const gone = keysOf(this.#others, peer);
    for (const key of gone) this.#others.delete(key);
    if (gone.length > 0) this.#options.memberEvents.presenceChanged.emit();
  }

  received(member: MemberId, { place, visitors = [] }: PeerPresence): void {
    const wasInOwnNote = this.#isInOwnNote(member);
    // Anyone not listed in the frame has left.
    for (const key of keysOf(this.#received, member)) this.#received.delete(key);
    for (const key of keysOf(this.#others, member)) this.#received.set(key, { member, place: null });
    this.#received.set(member, { member, place: place && this.#places.asCommitted(place) });
    for (const { id, name, place: shown } of visitors) {
      const visitor = { id, name: sanitizeName(name, '?') };
      this.#received.set(keyOf(member, id), { member, visitor, place: this.#places.asCommitted(shown) });
    }
    if (this.#hasLeftOut && !wasInOwnNote && this.#isInOwnNote(member)) this.#sendTo(member);
    this.#receiving.ask();
  }

  /** Called after an edit to the note has been applied and sent to clients. */
  edited(note: string): void {
    const hasVisitors = [...this.#visitors.values()].some(({ selection }) => selection.note === note);
    if (this.#shown?.selection.note === note || hasVisitors) this.#sending.ask();
    if (hasVisitors) this.#announcing.ask();
    const here = [...this.#others].filter(([, { place }]) => place?.note === note);
    if (here.length === 0) return;
    for (const [key, person] of here) this.#put(key, person);
    if (!this.#takeReceived()) this.#announce();
  }

  /** Called when a note's draft may have started, changed or ended. */
  draftChanged(note: string): void {
    const sent = [this.#sent.place, ...this.#sent.visitors.map(({ place }) => place)];
    const hadDraft = sent.some((place) => place?.draft !== undefined);
    if (hadDraft || this.#options.documents.local(note)?.hasDraft === true) this.edited(note);
  }

  snapshotInstalled(): void {
    for (const [key, person] of this.#others) this.#put(key, person);
    this.#options.memberEvents.presenceChanged.emit();
  }

  #remoteLine({ member, visitor, place }: RemotePerson, open: ReadonlySet<string>): PersonLine | null {
    if (place === null) return null;
    const session = open.has(place.note) ? this.#options.documents.local(place.note) : null;
    const selection = session && { ...session.position(), ...this.#places.inLocalText(session, member, place) };
    return { member, ...(visitor && { visitor }), note: place.note, selection };
  }

  #localLine(person: LocalPerson, open: ReadonlySet<string>): PersonLine {
    const isKnown = open.has(person.selection.note) && this.#catchUp(person);
    const { note, ...selection } = person.selection;
    const { visitor } = person;
    return { member: this.#options.self, ...(visitor && { visitor }), note, selection: isKnown ? selection : null };
  }

  /** Maps the person's selection to the current text. Returns false if that isn't possible. */
  #catchUp(person: LocalPerson): boolean {
    const selection = this.#places.present(person.selection, person.visitor?.id ?? null);
    if (selection !== null) person.selection = selection;
    return selection !== null;
  }

  #put(key: string, { place, ...person }: RemotePerson): void {
    if (place === null) this.#others.delete(key);
    else this.#others.set(key, { ...person, place: this.#places.upToDate(person.member, place) });
  }

  /** Returns false if nothing has changed. */
  #takeReceived(): boolean {
    let hasChanged = false;
    for (const [key, person] of this.#received) {
      const { place } = person;
      // The cursor must not move before the text that it refers to has arrived.
      if (place !== null && place.note === this.#others.get(key)?.place?.note && this.#places.isEarly(place)) continue;
      this.#received.delete(key);
      this.#put(key, person);
      hasChanged = true;
    }
    if (hasChanged) this.#announce();
    return hasChanged;
  }

  #announce(): void {
    if (this.crowdPauseMs > 0) this.#announcing.ask();
    else this.#options.memberEvents.presenceChanged.emit();
  }

  #send(): void {
    const { connected } = this.#options;
    const known = this.#upToDate(this.#sent);
    const own = this.#ownPresence(known);
    const hasSameVisits = isSameVisitors(own.visitors, known.visitors);
    this.#sent = own;
    if (hasSameVisits && isSamePlace(own.place, known.place)) return;
    // In a large group, a selection is only sent to laptops showing that note. The others get it when they open the
    // note.
    this.#hasLeftOut = connected.areMany && hasSameVisits && own.place?.note === known.place?.note;
    connected.broadcast(frameOf(own), (peer) => !this.#hasLeftOut || this.#isInOwnNote(peer));
  }

  #sendTo(peer: MemberId): void {
    this.#options.network.send(peer, frameOf(this.#sent));
  }

  #upToDate({ place, visitors }: Required<PeerPresence>): Required<PeerPresence> {
    const moved = (each: SharedSelection): SharedSelection => this.#places.upToDate(this.#options.self, each);
    return {
      place: place && moved(place),
      visitors: visitors.map((visitor) => ({ ...visitor, place: moved(visitor.place) })),
    };
  }

  /** A cursor that cannot be mapped stays at its `known` place until its editor reopens the note. */
  #ownPresence(known: Required<PeerPresence>): Required<PeerPresence> {
    const placeOf = (person: LocalPerson): SharedSelection | null =>
      this.#catchUp(person) ? this.#places.placeOf(person.selection) : null;
    const visitors = [...this.#visitors].flatMap(([id, person]) => {
      const place = placeOf(person) ?? known.visitors.find((each) => each.id === id)?.place;
      return place === undefined ? [] : { ...person.visitor, place };
    });
    return { place: this.#shown && (placeOf(this.#shown) ?? known.place), visitors };
  }

  /** Returns true if the member or one of its visitors is viewing the same note as this laptop's user. */
  #isInOwnNote(member: MemberId): boolean {
    const note = this.#sent.place?.note;
    const keys = [...keysOf(this.#others, member), ...keysOf(this.#received, member)];
    return (
      note !== undefined && keys.some((key) => (this.#received.get(key) ?? this.#others.get(key))?.place?.note === note)
    );
  }
}

const keyOf = (member: MemberId, visitor: string): string => `${member}/${visitor}`;

function keysOf(people: ReadonlyMap<string, RemotePerson>, member: MemberId): string[] {
  return [...people].flatMap(([key, person]) => (person.member === member ? key : []));
}

function frameOf({ place, visitors }: Required<PeerPresence>): PeerPresence & { readonly type: 'presence' } {
  return {
    type: 'presence',
    place,
    ...(visitors.length > 0 && { visitors }),
  };
}

function isSameVisitors(a: readonly VisitorPresence[], b: readonly VisitorPresence[]): boolean {
  const isSame = ({ id, name, place }: VisitorPresence, other: VisitorPresence | undefined): boolean =>
    id === other?.id && name === other.name && isSamePlace(place, other.place);
  return a.length === b.length && a.every((visitor, index) => isSame(visitor, b[index]));
}

function isSamePlace(a: SharedSelection | null, b: SharedSelection | null): boolean {
  return a?.note === b?.note && a?.draft === b?.draft && a?.anchor === b?.anchor && a?.head === b?.head;
}
