import { isImageName } from '../../api/attachments/attachments.ts';
import type { FileLine } from '../../api/attachments/images.ts';
import type { Events, EventTopic, RpcNotification } from '../../api/contract.ts';
import type { NoteId } from '../../notes/types.ts';
import { ApiError } from '../../rpc/errors.ts';
import type { NoteListChange } from '../../rpc/member-events.ts';
import { notification } from '../../rpc/server/rpc.ts';
import type { VisitorView } from './visitor-view.ts';

/** The changes since the last batch. */
interface PendingEvents {
  documents: Events['document'][];
  readonly notes: Set<NoteId>;
  readonly attachments: Set<string>;
  /** Only the latest state matters for these. `list` means that any note may have changed. */
  readonly states: Set<'status' | 'presence' | 'list'>;
}

const noEvents = (): PendingEvents => ({ documents: [], notes: new Set(), attachments: new Set(), states: new Set() });

/**
 * Collects one visitor's events, and batches those about shared notes. Access is checked after a batch is collected, so
 * even the edit that removes a tag is withheld.
 */
export class VisitorEvents {
  readonly #view: VisitorView;
  readonly #stops: readonly (() => void)[];
  #pending = noEvents();
  #sentStatus = '';
  /** Until this time, batches only contain edits. See `Presence.crowdPauseMs`. */
  #onlyEditsUntilMs = -Infinity;

  constructor(view: VisitorView) {
    const { events } = view.host;
    this.#view = view;
    this.#stops = [
      events.statusChanged.listen(() => this.#pending.states.add('status')),
      events.presenceChanged.listen(() => this.#pending.states.add('presence')),
      events.ownCursorMoved.listen(() => this.#pending.states.add('presence')),
      events.documentChanged.listen((event) => this.#documentChanged(event)),
      events.noteListChanged.listen((change) => this.#listChanged(change)),
      events.sharingChanged.listen((notes) => this.#listChanged({ type: 'changed', notes })),
      events.imagesChanged.listen(({ images, deleted }) => this.#attachmentsChanged(images, deleted)),
      events.filesChanged.listen(({ files, deleted }) => this.#attachmentsChanged(files, deleted)),
    ];
  }

  get isDue(): boolean {
    const { documents, notes, attachments, states } = this.#pending;
    return documents.length + attachments.size > 0 || (notes.size + states.size > 0 && !this.#sendsOnlyEdits);
  }

  get #sendsOnlyEdits(): boolean {
    return this.#view.host.clock.awakeMs() < this.#onlyEditsUntilMs;
  }

  get hasOwnEdit(): boolean {
    return this.#pending.documents.some(
      (event) => event.type === 'updates' && event.updates.some(({ clientId }) => this.#view.isOwn(clientId)),
    );
  }

  stop(): void {
    for (const stop of this.#stops) stop();
  }

  subscribe(topics: readonly EventTopic[]): void {
    this.#view.topics.clear();
    for (const topic of topics) this.#view.topics.add(topic);
    this.#pending.states.add('presence');
  }

  /** Drops the note's queued events, because the visitor is about to receive its current text. */
  opened(note: NoteId): void {
    this.#pending.documents = this.#pending.documents.filter((event) => event.note !== note);
    this.#pending.states.add('presence');
  }

  async take(): Promise<RpcNotification[]> {
    const pending = this.#takePending();
    const batch = [...this.#statusEvents(pending), ...(await this.#sharedEvents(pending))];
    return batch.filter(({ method }) => this.#view.topics.has(method));
  }

  #takePending(): PendingEvents {
    const all = this.#pending;
    this.#pending = noEvents();
    if (!this.#sendsOnlyEdits) return all;
    this.#pending = { ...this.#pending, notes: all.notes, states: all.states };
    return { ...noEvents(), documents: all.documents, attachments: all.attachments };
  }

  #documentChanged(event: Events['document']): void {
    if (!this.#view.openNotes.has(event.note)) return;
    addEvent(this.#pending.documents, event);
    // An editor draws only cursors that refer to its version of the text.
    if (event.type === 'updates') this.#pending.states.add('presence');
  }

  #listChanged(change: NoteListChange): void {
    if (change.type === 'replaced') this.#pending.states.add('list');
    else for (const note of change.notes) this.#pending.notes.add(note);
  }

  #attachmentsChanged(lines: readonly FileLine[], deleted: readonly string[]): void {
    for (const name of [...lines.map((line) => line.name), ...deleted]) this.#pending.attachments.add(name);
  }

  #statusEvents({ states }: PendingEvents): RpcNotification[] {
    if (!states.has('status')) return [];
    const status = this.#view.host.status.now();
    const json = JSON.stringify(status);
    if (json === this.#sentStatus) return [];
    this.#sentStatus = json;
    return [notification('status', status)];
  }

  async #sharedEvents(pending: PendingEvents): Promise<RpcNotification[]> {
    try {
      const open = await this.#openNoteEvents(pending);
      // Send attachment events first, because the page needs a picture's size by the time its address arrives.
      return [...(await this.#attachmentEvents(pending)), ...open, ...(await this.#listEvents(pending))];
    } catch (error) {
      // The notes are being repaired. Afterwards, the member tells all editors and lists to reload.
      if (error instanceof ApiError) return [];
      throw error;
    }
  }

  /** Returns edits and cursors together, so that their versions match. Closes any notes that are no longer shared. */
  async #openNoteEvents({ documents, states }: PendingEvents): Promise<RpcNotification[]> {
    const view = this.#view;
    const { presence: everyone, clock } = view.parts;
    if (states.size > 0) this.#onlyEditsUntilMs = clock.awakeMs() + everyone.crowdPauseMs;
    const people = states.has('presence') ? everyone.people(view.openNotes, view.id) : null;
    const shared = await view.shared([...new Set([...view.openNotes, ...(people ?? []).map(({ note }) => note)])]);
    const lost = [...view.openNotes].filter((note) => !shared.has(note) || view.wasInterrupted(note));
    for (const note of lost) view.close(note);
    const events: Events['document'][] = [];
    for (const event of documents) {
      const redacted = (await view.feedOf(event.note)?.redact(event)) ?? null;
      if (redacted !== null) events.push(this.#withOwnIds(redacted));
    }
    events.push(...lost.map((note) => ({ type: 'deleted' as const, note })));
    const shownPeople = people
      ?.filter(({ note }) => shared.has(note))
      .map((person) => view.feedOf(person.note)?.redactCursor(person) ?? person);
    const presence = shownPeople === undefined ? [] : [notification('presence', { people: shownPeople })];
    return [...events.map((event) => notification('document', event)), ...presence];
  }

  #withOwnIds(event: Events['document']): Events['document'] {
    return event.type === 'updates'
      ? { ...event, updates: event.updates.map((update) => this.#view.withoutPrefix(update)) }
      : event;
  }

  async #listEvents({ notes: changed, states }: PendingEvents): Promise<RpcNotification[]> {
    const view = this.#view;
    if (states.has('list')) return [notification('notes', { type: 'replaced' })];
    if (changed.size === 0) return [];
    const candidates = await view.shared([...changed]);
    const notes = await view.listed([...candidates].flatMap((note) => view.parts.noteList.line(note) ?? []));
    const remaining = new Set(notes.map(({ note }) => note));
    const deleted = [...changed].filter((note) => !remaining.has(note) && view.listedNotes.delete(note));
    return notes.length + deleted.length === 0 ? [] : [notification('notes', { type: 'changed', notes, deleted })];
  }

  /** Announces attachments that have changed or been added to an open note. */
  async #attachmentEvents({ attachments: changed, documents, states }: PendingEvents): Promise<RpcNotification[]> {
    const view = this.#view;
    const mayHaveNew = documents.length > 0 || states.has('presence');
    const inOpenNotes = mayHaveNew ? await view.attachments([...view.openNotes]) : [];
    const due = new Set([...changed, ...[...inOpenNotes].filter((name) => !view.listedAttachments.has(name))]);
    if (due.size === 0) return [];
    const all = await view.parts.attachments.lines();
    const shared = await view.attachments();
    const isSent = ({ name }: FileLine): boolean => due.has(name) && shared.has(name);
    const images = all.images.filter(isSent);
    const files = all.files.filter(isSent);
    const sent = new Set([...images, ...files].map(({ name }) => name));
    const deleted = [...due].filter((name) => !sent.has(name) && view.listedAttachments.delete(name));
    for (const name of due) if (shared.has(name)) view.listedAttachments.add(name);
    const goneImages = deleted.filter(isImageName);
    const goneFiles = deleted.filter((name) => !isImageName(name));
    return [
      ...(images.length + goneImages.length > 0 ? [notification('images', { images, deleted: goneImages })] : []),
      ...(files.length + goneFiles.length > 0 ? [notification('files', { files, deleted: goneFiles })] : []),
    ];
  }
}

/** Merges an event into the previous one if it continues its edits. Only the latest pending ranges matter. */
function addEvent(events: Events['document'][], event: Events['document']): void {
  const last = events.at(-1);
  if (last?.type !== 'updates' || event.type === 'deleted') return void events.push(event);
  const version = event.type === 'updates' ? event.fromVersion : event.version;
  const isNext =
    last.note === event.note && last.epoch === event.epoch && last.fromVersion + last.updates.length === version;
  if (!isNext || (event.type === 'updates' && event.by !== last.by)) return void events.push(event);
  const updates = event.type === 'updates' ? [...last.updates, ...event.updates] : last.updates;
  events.splice(-1, 1, { ...last, updates, pending: event.pending });
}
