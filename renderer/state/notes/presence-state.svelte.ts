import type { Events, NoteSelection, PersonLine } from '../../../src/api/contract.ts';
import type { MemberState } from '../group/member-state.svelte.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import { colorOfVisitor, type Person } from '../../ui/people/person.ts';
import type { NoteListState } from './note-list-state.svelte.ts';
import type { MemberConnection } from '../../client/rpc.ts';

export interface PresenceOptions {
  readonly connection: Pick<MemberConnection, 'call' | 'on' | 'onDisconnected'>;
  readonly member: Pick<MemberState, 'people' | 'nameOf' | 'colorOf' | 'initialsOf'>;
  readonly notes: Pick<NoteListState, 'select' | 'selected'>;
}

/** After this time without an open note, the others see that this person has left. The next note usually opens sooner. */
const leaveMs = 1_000;

/** The other people, the notes that they look at, and the one whom this person follows. `member` may be the key of a visitor. */
export class PresenceState {
  #leaving: ReturnType<typeof setTimeout> | undefined;
  readonly #options: PresenceOptions;
  /** Changes only when someone comes or goes, not with each move of a cursor. */
  #places = $state.raw<readonly Omit<PersonLine, 'selection'>[]>([]);
  #followed = $state<string | null>(null);
  #lines: readonly PersonLine[] = [];
  #shownNote: string | null = null;
  #hasLeader = false;
  #reunitedAtMs = -Infinity;
  #listeners: readonly (() => void)[] = [];

  constructor(options: PresenceOptions) {
    this.#options = options;
    options.connection.on('presence', (event) => this.#take(event));
    options.connection.on('status', ({ cluster }) => this.#takeLeader(cluster?.leader ?? null));
    options.connection.onDisconnected(() => this.#take({ people: [] }));
  }

  /** The other people who look at this note now. */
  peopleIn(note: string): readonly Person[] {
    if (!this.#places.some((place) => place.note === note)) return [];
    const members = this.#options.member.people.filter(({ member }) => this.noteOf(member) === note);
    const visitors = this.#places.filter((place) => place.visitor !== undefined && place.note === note);
    return [...members, ...visitors].map(({ member }) => this.person(member));
  }

  /** The note that another person looks at now. */
  noteOf(member: string): string | null {
    return this.#places.find((place) => place.member === member)?.note ?? null;
  }

  person(member: string): Person {
    const { visitor } = this.#places.find((place) => place.member === member) ?? {};
    if (visitor !== undefined)
      return {
        member,
        name: i18n.messages.presence.visitor(visitor.name),
        color: colorOfVisitor(visitor.id),
        offline: false,
      };
    const { member: members } = this.#options;
    const look = { color: members.colorOf(member), initials: members.initialsOf(member) };
    return { member, name: members.nameOf(member), ...look, offline: false };
  }

  /** The person whom `follow` follows. */
  get followed(): Person | null {
    return this.#followed === null ? null : this.person(this.#followed);
  }

  /** Shows the notes and scrolls to the places at which this member works, until `stopFollowing`. */
  follow(member: string): void {
    this.#followed = member;
    this.#showFollowed();
    this.#tell();
  }

  stopFollowing(): void {
    this.#followed = null;
  }

  /** The note in which the others see this person. */
  get shownNote(): string | null {
    return this.#shownNote;
  }

  /** Tells the others which part of a note this window shows. Returns the committed version of the note. */
  async show(selection: NoteSelection): Promise<number | null> {
    clearTimeout(this.#leaving);
    this.#shownNote = selection.note;
    return (await this.#options.connection.call('presence.show', { selection })).version;
  }

  /** The note was closed. */
  leave(): void {
    clearTimeout(this.#leaving);
    this.#shownNote = null;
    const show = (): Promise<unknown> => this.#options.connection.call('presence.show', { selection: null });
    // A member that is away has told the others already.
    this.#leaving = setTimeout(() => void show().catch(() => undefined), leaveMs);
  }

  /** The time at which this laptop found the others again, on the clock of `performance`. It then receives missed text. */
  get reunitedAtMs(): number {
    return this.#reunitedAtMs;
  }

  /** The people with their selections. Not reactive, see `onMoved`. */
  get lines(): readonly PersonLine[] {
    return this.#lines;
  }

  /** Calls `listener` after each change of `lines` or `reunitedAtMs`, and when this person begins to follow someone. */
  onMoved(listener: () => void): () => void {
    this.#listeners = [...this.#listeners, listener];
    return () => (this.#listeners = this.#listeners.filter((each) => each !== listener));
  }

  #takeLeader(leader: string | null): void {
    const isReunited = leader !== null && !this.#hasLeader;
    this.#hasLeader = leader !== null;
    if (!isReunited) return;
    this.#reunitedAtMs = performance.now();
    this.#tell();
  }

  #take(event: Events['presence']): void {
    const people = event.people.map(withOwnKey);
    const isSame = people.length === this.#lines.length && people.every((line, i) => isSamePlace(line, this.#lines[i]));
    this.#lines = people;
    if (!isSame) {
      this.#places = people;
      this.#showFollowed();
    }
    this.#tell();
  }

  #showFollowed(): void {
    if (this.#followed === null) return;
    const line = this.#lines.find(({ member }) => member === this.#followed);
    if (line === undefined) this.#followed = null;
    else if (line.note !== this.#options.notes.selected) this.#options.notes.select(line.note);
  }

  #tell(): void {
    for (const listener of this.#listeners) listener();
  }
}

/** A visitor arrives with the `member` of its host, and must not pass for that person. */
function withOwnKey(line: PersonLine): PersonLine {
  return line.visitor === undefined ? line : { ...line, member: `${line.member}/${line.visitor.id}` };
}

function isSamePlace({ member, note, visitor }: PersonLine, other: PersonLine | undefined): boolean {
  return member === other?.member && note === other.note && visitor?.name === other.visitor?.name;
}
