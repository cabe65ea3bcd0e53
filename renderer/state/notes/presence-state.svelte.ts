import type { Events, NoteSelection, PersonLine } from '../../../src/api/contract.ts';
import type { MemberState } from '../group/member-state.svelte.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import { colorOfVisitor, groupByPerson, type Person } from '../../ui/people/person.ts';
import type { NoteListState } from './note-list-state.svelte.ts';
import type { MemberConnection } from '../../client/rpc.ts';

export interface PresenceOptions {
  readonly connection: Pick<MemberConnection, 'call' | 'on' | 'onDisconnected'>;
  readonly member: Pick<MemberState, 'laptops' | 'nameOf' | 'colorOf' | 'initialsOf'>;
  readonly notes: Pick<NoteListState, 'select' | 'selected'>;
}

/** The delay between closing a note and announcing that the user has left. The next note usually opens sooner. */
const leaveMs = 1_000;

/** Tracks which notes other people are viewing, and whom the user is following. `member` may also be a visitor's key. */
export class PresenceState {
  #leaving: ReturnType<typeof setTimeout> | undefined;
  readonly #options: PresenceOptions;
  /** Only changes when someone enters or leaves a note, not on every cursor move. */
  #places = $state.raw<readonly Omit<PersonLine, 'selection'>[]>([]);
  #followed = $state<string | null>(null);
  #lines: readonly PersonLine[] = [];
  #shownNote: string | null = null;
  /** True from startup or the loss of a majority until a leader is known. Nobody misses edits during a mere election. */
  #isCutOff = true;
  #reunitedAtMs = -Infinity;
  #listeners: readonly (() => void)[] = [];

  constructor(options: PresenceOptions) {
    this.#options = options;
    options.connection.on('presence', (event) => this.#take(event));
    options.connection.on('status', ({ cluster }) => this.#takeStatus(cluster));
    options.connection.onDisconnected(() => this.#take({ people: [] }));
  }

  /** Returns the other people currently viewing a note. */
  peopleIn(note: string): readonly Person[] {
    if (!this.#places.some((place) => place.note === note)) return [];
    const laptops = this.#options.member.laptops.filter(({ member }) => this.noteOf(member) === note);
    const members = groupByPerson(laptops).map(([first]) => first);
    const visitors = this.#places.filter((place) => place.visitor !== undefined && place.note === note);
    return [...members, ...visitors].map(({ member }) => this.person(member));
  }

  /** Returns the note that another person is viewing. */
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

  get followed(): Person | null {
    return this.#followed === null ? null : this.person(this.#followed);
  }

  /** Follows a member from note to note, scrolling to wherever they work, until `stopFollowing` is called. */
  follow(member: string): void {
    this.#followed = member;
    this.#showFollowed();
    this.#tell();
  }

  stopFollowing(): void {
    this.#followed = null;
  }

  /** The note in which others see this user. */
  get shownNote(): string | null {
    return this.#shownNote;
  }

  /** Tells the others which part of a note this window shows. Returns the committed version of the note. */
  async show(selection: NoteSelection): Promise<number | null> {
    clearTimeout(this.#leaving);
    this.#shownNote = selection.note;
    return (await this.#options.connection.call('presence.show', { selection })).version;
  }

  /** Call this when the note closes. */
  leave(): void {
    clearTimeout(this.#leaving);
    this.#shownNote = null;
    const show = (): Promise<unknown> => this.#options.connection.call('presence.show', { selection: null });
    // If the member is down, the others already know that we have left.
    this.#leaving = setTimeout(() => void show().catch(() => undefined), leaveMs);
  }

  /**
   * The `performance.now()` time at which this laptop found a leader after being cut off. It then receives the text
   * that it missed.
   */
  get reunitedAtMs(): number {
    return this.#reunitedAtMs;
  }

  /** The people with their selections. Not reactive, see `onMoved`. */
  get lines(): readonly PersonLine[] {
    return this.#lines;
  }

  /** Calls `listener` whenever `lines` or `reunitedAtMs` changes, and when the user starts following someone. */
  onMoved(listener: () => void): () => void {
    this.#listeners = [...this.#listeners, listener];
    return () => (this.#listeners = this.#listeners.filter((each) => each !== listener));
  }

  #takeStatus(cluster: Events['status']['cluster']): void {
    this.#isCutOff ||= cluster?.lostMajority !== null;
    if (!this.#isCutOff || (cluster?.leader ?? null) === null) return;
    this.#isCutOff = false;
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

/** Gives visitors their own key. They are reported under their host's `member`, and must not be mistaken for the host. */
function withOwnKey(line: PersonLine): PersonLine {
  return line.visitor === undefined ? line : { ...line, member: `${line.member}/${line.visitor.id}` };
}

function isSamePlace({ member, note, visitor }: PersonLine, other: PersonLine | undefined): boolean {
  return member === other?.member && note === other.note && visitor?.name === other.visitor?.name;
}
