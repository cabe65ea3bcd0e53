import { isLinearizable, type Operation } from '../../../src/simulation/clients/linearizability.ts';

/** A unique line that a client inserted at the top of a note. */
export interface WrittenLine {
  readonly client: string;
  readonly note: string;
  readonly line: string;
  /** If false, the outcome is unknown, so the line may be missing. */
  readonly acknowledged: boolean;
  /** The member exited during the call. It may have no record of the line, which then takes effect after later ones. */
  readonly interrupted?: boolean;
}

/** An operation of a client on a register. All clients use the same clock. */
export interface RegisterOperation extends Operation {
  readonly register: string;
}

export interface History {
  /** Each client's lines are in the order they were written. */
  readonly lines: readonly WrittenLine[];
  readonly registers: readonly RegisterOperation[];
}

/** The final text of each note at one member. */
export type Notes = ReadonlyMap<string, string>;

export type Violation =
  | { readonly type: 'lost' | 'duplicated'; readonly client: string; readonly note: string; readonly line: string }
  /** The client wrote `before` first, but `line` is below it. */
  | {
      readonly type: 'reordered';
      readonly client: string;
      readonly note: string;
      readonly line: string;
      readonly before: string;
    }
  /** No client wrote this line: lines were split or mixed. */
  | { readonly type: 'unknown-line'; readonly note: string; readonly line: string }
  | { readonly type: 'members-differ'; readonly note: string; readonly members: readonly [string, string] }
  | { readonly type: 'not-linearizable'; readonly register: string };

/**
 * Returns all violations of what the cluster guarantees: no acknowledged line is lost, no line appears twice, the lines
 * of each client keep their order, and registers are linearizable.
 *
 * @param members the notes of each member, by name, after all edits have reached all members
 */
export function checkHistory(history: History, members: ReadonlyMap<string, Notes>): Violation[] {
  const [first] = members;
  if (first === undefined) throw new Error('there is no member to check');
  const [firstName, notes] = first;
  return [
    ...differences(firstName, notes, members),
    ...[...new Set([...notes.keys(), ...history.lines.map(({ note }) => note)])].flatMap((note) =>
      checkNote(
        note,
        notes.get(note) ?? '',
        history.lines.filter((line) => line.note === note),
      ),
    ),
    ...checkRegisters(history.registers),
  ];
}

function* differences(firstName: string, notes: Notes, members: ReadonlyMap<string, Notes>): Iterable<Violation> {
  for (const [name, others] of members) {
    for (const note of new Set([...notes.keys(), ...others.keys()])) {
      if (notes.get(note) !== others.get(note)) yield { type: 'members-differ', note, members: [firstName, name] };
    }
  }
}

function checkNote(note: string, text: string, written: readonly WrittenLine[]): Violation[] {
  const violations: Violation[] = [];
  const places = new Map<string, number[]>();
  for (const [place, line] of text.split('\n').entries()) {
    if (line !== '') places.set(line, [...(places.get(line) ?? []), place]);
  }
  const highest = new Map<string, WrittenLine & { readonly place: number }>();
  for (const each of written) {
    const { client, line } = each;
    const [place, ...more] = places.get(line) ?? [];
    places.delete(line);
    if (place === undefined) {
      if (each.acknowledged) violations.push({ type: 'lost', client, note, line });
      continue;
    }
    if (more.length > 0) violations.push({ type: 'duplicated', client, note, line });
    // Each line is inserted at the top, so later lines are higher.
    const earlier = highest.get(client);
    if (earlier !== undefined && place > earlier.place) {
      violations.push({ type: 'reordered', client, note, line, before: earlier.line });
    }
    if (each.interrupted === true) continue;
    if (earlier === undefined || place < earlier.place) highest.set(client, { ...each, place });
  }
  for (const line of places.keys()) violations.push({ type: 'unknown-line', note, line });
  return violations;
}

function* checkRegisters(uses: readonly RegisterOperation[]): Iterable<Violation> {
  for (const register of new Set(uses.map((use) => use.register))) {
    if (!isLinearizable(uses.filter((use) => use.register === register))) yield { type: 'not-linearizable', register };
  }
}
