import { ChangeSet } from '@codemirror/state';
import type { InsertedText, NoteSelection, PersonLine } from '../../../api/contract.ts';
import type { Network } from '../../../network/network.ts';
import type { NotePlace } from '../../../network/types.ts';
import { versionId } from '../../../notes/drafts/version-id.ts';
import type { NotesState } from '../../../notes/state/state-machine.ts';
import { insertedRanges } from '../../../notes/text/inserted-ranges.ts';
import { mapSelection, type TextSelection } from '../../../notes/text/selections.ts';
import type { MemberId } from '../../../raft/types.ts';
import type { LaptopClock } from '../../../system/clock.ts';
import { ApiError } from '../../errors.ts';
import type { ConnectedPeers } from '../membership/peers/connected-peers.ts';
import { Throttle } from '../../shared/emitter.ts';
import type { MemberEvents } from '../../shared/member-events.ts';
import type { Documents, LocalNote } from './documents.ts';

export interface PresenceOptions {
  readonly clock: LaptopClock;
  readonly self: MemberId;
  readonly notes: Pick<NotesState, 'document' | 'history' | 'clock'>;
  readonly documents: Pick<Documents, 'local'>;
  readonly connected: Pick<ConnectedPeers, 'broadcast' | 'areMany' | 'stretch'>;
  readonly network: Pick<Network, 'send'>;
  readonly memberEvents: Pick<MemberEvents, 'presenceChanged'>;
}

const sendIntervalMs = 100;
/** Limits the work that the messages of a malicious member cause. */
const receiveIntervalMs = 50;
/** A position that refers to an older version stays where it is. */
const maxMissedEdits = 500;

/**
 * The notes that people look at, and their selections. Members send them directly to each other, outside the log.
 *
 * Each selection refers to a committed version or a state of a draft, and every member moves it through later edits in the same way. A cursor
 * therefore follows the text that its owner types, and typing needs no messages.
 */
export class Presence {
  readonly #options: PresenceOptions;
  readonly #places = new Map<MemberId, NotePlace | null>();
  /** Received places that are not in `#places` yet. */
  readonly #received = new Map<MemberId, NotePlace | null>();
  readonly #receiving: Throttle;
  readonly #sending: Throttle;
  /** The selection in the window of this laptop, and the connection of that window. */
  #shown: { readonly client: object; readonly selection: NoteSelection } | null = null;
  /** The place of this laptop, as the other members know it. */
  #sent: NotePlace | null = null;
  /** True if only the members in the same note got `#sent`. */
  #hasLeftOut = false;

  constructor(options: PresenceOptions) {
    this.#options = options;
    this.#receiving = new Throttle(options.clock, receiveIntervalMs, () => this.#takeReceived());
    this.#sending = new Throttle(
      options.clock,
      () => this.#options.connected.stretch(sendIntervalMs),
      () => this.#send(),
    );
  }

  stop(): void {
    this.#receiving.stop();
    this.#sending.stop();
  }

  /** The window of `client` shows this selection, or no note. */
  show(client: object, selection: NoteSelection | null): void {
    if (selection === null && this.#shown?.client !== client) return; // another window shows a note
    const isOtherNote = this.#shown?.selection.note !== selection?.note;
    this.#shown = selection === null ? null : { client, selection };
    this.#sending.ask();
    // The window has opened the note, and needs the selections in it.
    if (isOtherNote && selection !== null) this.#options.memberEvents.presenceChanged.emit();
  }

  /** The other people who look at a note. Contains selections only for notes in `open`. */
  people(open: ReadonlySet<string>): PersonLine[] {
    return [...this.#places].flatMap(([member, place]) => {
      if (place === null) return [];
      const session = open.has(place.note) ? this.#options.documents.local(place.note) : null;
      const selection =
        session === null ? null : { ...session.position(), ...this.#inLocalText(session, member, place) };
      return [{ member, note: place.note, selection }];
    });
  }

  /** The text of an open note that others have inserted since a committed version. Throws ApiError `stale-document`. */
  insertedSince(note: string, version: number): InsertedText {
    const { self, notes, documents } = this.#options;
    const session = documents.local(note);
    if (session === null) throw new ApiError('stale-document', 'This note is not open. Open it first.');
    const ranges = insertedRanges(notes.history(note, version) ?? [], self).map(({ from, to, by }) => {
      const { anchor, head } = this.#inLocalText(session, null, { note, version, anchor: from, head: to });
      return { from: anchor, to: head, by };
    });
    return { ...session.position(), ranges: ranges.filter(({ from, to }) => from < to) };
  }

  connected(peer: MemberId): void {
    if (this.#sent !== null) this.#options.network.send(peer, { type: 'presence', place: this.#sent });
  }

  disconnected(peer: MemberId): void {
    this.#received.delete(peer);
    if (this.#places.delete(peer)) this.#options.memberEvents.presenceChanged.emit();
  }

  received(from: MemberId, place: NotePlace | null): void {
    const isArriving = place !== null && place.note === this.#sent?.note && place.note !== this.#noteOf(from);
    if (isArriving && this.#hasLeftOut) this.connected(from);
    this.#received.set(from, place === null ? null : this.#asCommitted(place));
    this.#receiving.ask();
  }

  /** An edit of the note was applied, and the windows have its text. */
  edited(note: string): void {
    if (this.#shown?.selection.note === note) this.#sending.ask();
    const here = [...this.#places].filter(([, place]) => place?.note === note);
    if (here.length === 0) return;
    for (const [member, place] of here) this.#places.set(member, this.#upToDate(member, place));
    if (!this.#takeReceived()) this.#options.memberEvents.presenceChanged.emit();
  }

  /** The draft of the note may have begun, changed or ended. */
  draftChanged(note: string): void {
    if (this.#options.documents.local(note)?.hasDraft === true || this.#sent?.draft !== undefined) this.edited(note);
  }

  snapshotInstalled(): void {
    for (const [member, place] of this.#places) this.#places.set(member, this.#upToDate(member, place));
    this.#options.memberEvents.presenceChanged.emit();
  }

  /** Returns false if nothing has changed. */
  #takeReceived(): boolean {
    let hasChanged = false;
    for (const [member, place] of this.#received) {
      // The cursor must not move before the text that it refers to has arrived.
      if (place !== null && place.note === this.#places.get(member)?.note && this.#isEarly(place)) continue;
      this.#received.delete(member);
      this.#places.set(member, this.#upToDate(member, place));
      hasChanged = true;
    }
    if (hasChanged) this.#options.memberEvents.presenceChanged.emit();
    return hasChanged;
  }

  #send(): void {
    const { self, connected } = this.#options;
    const place = this.#ownPlace();
    if (place === undefined) return;
    this.#sent = this.#upToDate(self, this.#sent);
    if (isSamePlace(place, this.#sent)) return;
    // Among many laptops, a selection goes only to those that show its note. The others get it when they open the note.
    this.#hasLeftOut = connected.areMany && place?.note === this.#sent?.note;
    this.#sent = place;
    connected.broadcast({ type: 'presence', place }, (peer) => !this.#hasLeftOut || this.#noteOf(peer) === place?.note);
  }

  #noteOf(member: MemberId): string | undefined {
    return (this.#received.has(member) ? this.#received : this.#places).get(member)?.note;
  }

  /** Undefined: not known until the window has opened the note again. */
  #ownPlace(): NotePlace | null | undefined {
    if (this.#shown === null) return null;
    const { notes, documents } = this.#options;
    const { note, epoch, version, ...selection } = this.#shown.selection;
    const local = documents.local(note);
    const confirmed = local?.confirmedSelection(epoch, version, selection) ?? null;
    if (local === null || confirmed === null) return undefined;
    const draft = local.draftId === null ? {} : { draft: local.draftId };
    return { note, version: notes.document(note)?.version ?? 0, ...draft, ...confirmed };
  }

  #isEarly({ note, version, draft }: NotePlace): boolean {
    const { notes, documents } = this.#options;
    const local = documents.local(note);
    if (draft !== undefined) return (local?.draftStepsSince(draft) ?? null) === null;
    // A laptop that is behind the log of its neighbour gets the newer text as a draft.
    return local?.hasDraft !== true && version > (notes.document(note)?.version ?? 0);
  }

  /** The draft of a neighbour may be the committed note of this laptop. */
  #asCommitted(place: NotePlace): NotePlace {
    const { note, draft, anchor, head } = place;
    if (draft === undefined || draft !== this.#committedId(note)) return place;
    return { note, version: this.#options.notes.document(note)?.version ?? 0, anchor, head };
  }

  #committedId(note: string): string | null {
    const clock = this.#options.notes.clock(note);
    return clock === null ? null : versionId(clock);
  }

  #inLocalText(local: LocalNote, owner: MemberId | null, place: NotePlace): TextSelection {
    const since = local.hasDraft ? (place.draft ?? this.#committedId(place.note)) : null;
    return local.localSelection(since === null ? place : this.#upToDraft(owner, place, since));
  }

  /** Moves a place through the edits since its version. */
  #upToDate(member: MemberId, place: NotePlace | null): NotePlace | null {
    if (place?.draft !== undefined) return this.#upToDraft(member, place, place.draft);
    const { notes } = this.#options;
    const version = place === null ? undefined : notes.document(place.note)?.version;
    if (place === null || version === undefined || version <= place.version) return place;
    const missed = version - place.version > maxMissedEdits ? null : notes.history(place.note, place.version);
    const { anchor, head } = (missed ?? []).reduce<TextSelection>(
      (selection, { changes, editor }) => mapSelection(selection, ChangeSet.fromJSON(changes), editor === member),
      place,
    );
    return { note: place.note, version, anchor, head };
  }

  /** A place stays if the steps since its draft are unknown. Its owner then sends it again. */
  #upToDraft(member: MemberId | null, place: NotePlace, since: string): NotePlace {
    const local = this.#options.documents.local(place.note);
    const [draft, missed] = [local?.draftId ?? null, local?.draftStepsSince(since) ?? null];
    if (draft === null || missed === null) return place;
    const moved = missed.reduce<TextSelection>(
      (selection, { changes, editor }) => mapSelection(selection, changes, member !== null && editor === member),
      place,
    );
    return { ...place, ...moved, draft };
  }
}

function isSamePlace(a: NotePlace | null, b: NotePlace | null): boolean {
  return a?.note === b?.note && a?.draft === b?.draft && a?.anchor === b?.anchor && a?.head === b?.head;
}
