import type { ByteReader } from '../encoding/byte-reader.ts';
import { damagedSnapshotError } from '../encoding/snapshot-error.ts';
import { isVisitorName } from '../text/edit-authors.ts';
import { limits } from '../types.ts';
import { firstStamp, isVouchingLog, isWriter, maxWriters } from './version-vector.ts';
import type { VersionVector, Stamp } from './version-vector.ts';
import { LineRuns } from './line-runs.ts';
import { firstIdOf } from './lines.ts';
import type { EditRef, LineId, LineRun, Stamped } from './lines.ts';
import { repeatLimits } from './repeated-edits.ts';
import type { RepeatedEdit } from './repeated-edits.ts';
import type { Series, StampFormat } from './stamp-writer.ts';
import type { StampedNote } from './stamped-note.ts';

/** Leaves headroom for incrementing within the safe integer range. */
const largestNumber = 2 ** 50;

interface ReadStamps<Runs = LineRuns> extends Pick<StampedNote, 'vector' | 'repeated'> {
  readonly runs: Runs;
  readonly title: Stamped;
  readonly lines: number;
}

/** Reads the output of a `StampWriter`. Throws a `SnapshotError` if it is invalid. */
export class StampReader {
  readonly #bytes: ByteReader;
  readonly #names: string[];
  readonly #format: StampFormat;
  readonly #previous: Record<Series, number> = { step: 0, sequence: 0, time: 0 };
  /** The last writer validated. Consecutive stamps usually have the same one. */
  #checkedWriter: string | null = null;

  constructor(bytes: ByteReader, knownNames: Iterable<string>, format: StampFormat = 3) {
    this.#bytes = bytes;
    this.#format = format;
    this.#names = [...knownNames];
  }

  stamps(maxLines: number): ReadStamps {
    const { runs, ...others } = this.listedStamps(maxLines);
    return { ...others, runs: LineRuns.of(runs) };
  }

  /** Like `stamps`, but skips building `LineRuns`, which validation doesn't need. */
  listedStamps(maxLines: number): ReadStamps<readonly LineRun[]> {
    const vector = this.vector();
    const title = { stamp: this.stamp(), edit: this.edit() };
    const runs = this.#runs(maxLines);
    const repeated = this.list(repeatLimits.edits, () => this.#repeated());
    return { vector, title, runs, repeated, lines: runs.reduce((sum, { count }) => sum + count, 0) };
  }

  vector(): VersionVector {
    const stamps = this.list(maxWriters, () => this.stamp());
    const vector = new Map(stamps.map(({ writer, step }) => [writer, step]));
    if (vector.size < stamps.length || stamps.includes(firstStamp))
      throw damagedSnapshotError('a version vector is invalid');
    return vector;
  }

  #runs(maxLines: number): LineRun[] {
    let left = maxLines;
    const runs = this.list(maxLines, () => {
      const count = this.#bytes.number(left);
      const stamp = this.stamp();
      const edit = this.edit();
      left -= count;
      return { id: this.#relative(edit === null ? 0 : firstIdOf(edit)), count, stamp, edit };
    });
    let end = 0;
    for (const { id, count } of [...runs].sort((a, b) => a.id - b.id)) {
      if (id < end || count === 0) throw damagedSnapshotError('a line has no unique ID');
      end = id + count;
    }
    if (end > largestNumber) throw damagedSnapshotError('the ID of a line is too large');
    return runs;
  }

  id(): LineId {
    return this.#bytes.number(largestNumber);
  }

  stamp(): Stamp {
    const loggedMark = this.#names.length + 2;
    const position = this.#bytes.number(this.#format === 1 ? loggedMark - 1 : loggedMark);
    if (position !== loggedMark) return this.#plainStamp(this.#name(position));
    const logged = this.#plainStamp(this.#name());
    const stamp = this.#plainStamp(this.#name());
    if (stamp.step === 0 || !isVouchingLog(logged.writer)) throw damagedSnapshotError('a stamp is invalid');
    return { ...stamp, logged };
  }

  #plainStamp(writer: string | null): Stamp {
    if (writer === null) return firstStamp;
    const step = (this.#previous.step = this.#relative(this.#previous.step));
    const isValid = writer === this.#checkedWriter || isWriter(writer) || (this.#format >= 2 && isVouchingLog(writer));
    if (step === 0 || !isValid) throw damagedSnapshotError('a stamp is invalid');
    this.#checkedWriter = writer;
    return { writer, step };
  }

  edit(): EditRef | null {
    const visitorMark = this.#names.length + 2;
    const position = this.#bytes.number(this.#format < 3 ? visitorMark - 1 : visitorMark);
    if (position !== visitorMark) return this.#plainEdit(this.#name(position));
    const visitor = this.#name();
    const edit = this.#plainEdit(this.#name());
    if (edit === null || !isVisitorName(visitor)) throw damagedSnapshotError('the edit of a visitor is invalid');
    return { ...edit, visitor };
  }

  #plainEdit(editor: string | null): EditRef | null {
    if (editor === null) return null;
    const previous = this.#previous;
    previous.sequence = this.#relative(previous.sequence);
    previous.time = this.#relative(previous.time);
    return { editor, sequence: previous.sequence, atMs: previous.time };
  }

  list<Item>(most: number, read: () => Item): Item[] {
    const items: Item[] = [];
    for (let left = this.#bytes.number(most); left > 0; left -= 1) items.push(read());
    return items;
  }

  #repeated(): RepeatedEdit {
    const edit = this.edit();
    if (edit === null) throw damagedSnapshotError('a repeated edit has no name');
    const wasProposed = this.#bytes.number(1) === 1;
    return { edit, wasProposed, lines: this.list(repeatLimits.lines, () => this.id()) };
  }

  #relative(expected: number): number {
    const code = this.#bytes.number();
    if (code === 0) return this.#bytes.number();
    const value = code % 2 === 0 ? expected - code / 2 : expected + (code - 1) / 2;
    if (value < 0 || !Number.isSafeInteger(value)) throw damagedSnapshotError('a number is out of range');
    return value;
  }

  #name(position = this.#bytes.number(this.#names.length + 1)): string | null {
    if (position === 0) return null;
    const known = this.#names[position - 1];
    if (known !== undefined) return known;
    const name = this.#bytes.text();
    if (name === '' || name.length > limits.idLength) throw damagedSnapshotError('a name is invalid');
    this.#names.push(name);
    return name;
  }
}
