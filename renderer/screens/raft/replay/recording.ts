import type { TraceLine } from '../../../../src/api/cluster/trace.ts';
import { memberIn, type RecordedLine } from './cluster-state.ts';
import { countUntil } from './search.ts';
import { Replay } from './replay.ts';

export const maxLines = 200_000;
/** A full group, and twice as many laptops that have left. */
export const maxLaptops = 120;
const longestMs = 30 * 60_000;
/** An event that arrives twice can have two timestamps, because the clock offset is measured again. */
const clockErrorMs = 5;

/** The latest events of a real cluster, and the names of its laptops. */
export class Recording {
  /** Names by ID, starting with the laptop that made the recording. Empty for a laptop that had already left. */
  readonly names: Map<string, string>;
  #replay: Replay;

  constructor(names: Iterable<readonly [string, string]>, lines: readonly RecordedLine[] = []) {
    this.names = new Map(names);
    this.#replay = new Replay([...this.names.keys()], lines);
  }

  get replay(): Replay {
    return this.#replay;
  }

  name(id: string, name: string): void {
    const isNew = !this.names.has(id);
    if (isNew && this.names.size >= maxLaptops) return;
    this.names.set(id, name);
    if (isNew) this.#rebuild(this.#replay.lines);
  }

  add({ lines, isPast }: { readonly lines: readonly RecordedLine[]; readonly isPast: boolean }): void {
    for (const { event } of lines) {
      if (event.type === 'role' && event.leader !== null && !this.names.has(event.leader)) this.name(event.leader, '');
    }
    const added = isPast ? this.#unknown(lines) : lines;
    const replay = this.#replay;
    // A member's first state, and its state after an absence, also reveal its earlier role. This laptop's reveals the voters.
    const tellsRole = (member: string): boolean => {
      const contact = memberIn(replay.last, member)?.contact;
      return (
        contact === 'assumed' || contact === 'lost' || (contact === 'past' && member === replay.last.members[0]?.id)
      );
    };
    const changesPast = ({ member, atMs, event }: RecordedLine): boolean =>
      isPast || atMs < replay.lastMs || (event.type === 'state' && tellsRole(member));
    if (added.some(changesPast)) this.#rebuild([...replay.lines, ...added]);
    else for (const line of added) replay.add(line);
    this.#forgetOldLines();
  }

  /** Filters out duplicates, because members resend their history when watching resumes. */
  #unknown(past: readonly RecordedLine[]): RecordedLine[] {
    const knownUntilMs = new Map<string, number>();
    for (const { member, atMs, event } of this.#replay.lines)
      if (event.type !== 'lost' && event.type !== 'unwatched') knownUntilMs.set(member, atMs);
    return past.filter(({ member, atMs }) => atMs > (knownUntilMs.get(member) ?? -Infinity) + clockErrorMs);
  }

  /** Replaces the oldest third with the state at its end. */
  #forgetOldLines(): void {
    const { lines, startMs, lastMs } = this.#replay;
    if (lines.length <= maxLines && lastMs - startMs <= longestMs) return;
    const atMs = Math.max(lastMs - (longestMs * 2) / 3, lines.at(-Math.floor((maxLines * 2) / 3))?.atMs ?? 0);
    const { members, group } = this.#replay.stateAt(atMs);
    const { voters, votersOutgoing, learners } = group;
    const states = members.flatMap(({ id: member, contact, ...state }): TraceLine[] => {
      const line = { member, atMs, event: { ...state, voters, votersOutgoing, learners, type: 'state' } } as const;
      return contact === 'lost' ? [line, { member, atMs, event: { type: 'lost' } }] : [line];
    });
    this.#rebuild([...states, ...lines.slice(countUntil(lines, atMs))]);
  }

  #rebuild(lines: readonly RecordedLine[]): void {
    this.#replay = new Replay([...this.names.keys()], lines);
  }
}
