import type { ByteWriter } from '../encoding/byte-writer.ts';
import { isVouchingLog } from './version-vector.ts';
import type { VersionVector, Stamp } from './version-vector.ts';
import { firstIdOf } from './lines.ts';
import type { EditRef, LineRun } from './lines.ts';
import type { StampedNote } from './stamped-note.ts';

/** The number series that are delta-encoded. */
export type Series = 'step' | 'sequence' | 'time';

/**
 * Format 2 adds the stamps of feature level 3, format 3 the merge warnings and visitors of level 4, and format 4 the
 * former titles of level 7. Everything else is encoded identically in all formats.
 */
export type StampFormat = 1 | 2 | 3 | 4 | 5;

export function storableTime(atMs: number): number {
  return Number.isSafeInteger(atMs) && atMs >= 0 ? atMs : 0;
}

/** Writes the parts that encoding.ts describes. */
export class StampWriter {
  readonly #bytes: ByteWriter;
  readonly #names = new Map<string, number>();
  readonly #previous: Record<Series, number> = { step: 0, sequence: 0, time: 0 };
  #format: StampFormat = 1;

  constructor(bytes: ByteWriter, knownNames: Iterable<string>) {
    this.#bytes = bytes;
    for (const name of knownNames) this.#names.set(name, this.#names.size);
  }

  /** The oldest format that can represent everything written so far. */
  get format(): StampFormat {
    return this.#format;
  }

  stamps({ vector, title, runs, repeated }: Pick<StampedNote, 'vector' | 'title' | 'runs' | 'repeated'>): void {
    this.#vector(vector);
    this.stamp(title.stamp);
    this.edit(title.edit);
    this.#runs(runs.slice());
    this.list(repeated, ({ edit, wasProposed, lines }) => {
      this.edit(edit);
      this.#bytes.number(Number(wasProposed));
      this.list(lines, (line) => this.#bytes.number(line));
    });
  }

  #vector(vector: VersionVector): void {
    this.list([...vector], ([writer, step]) => this.stamp({ writer, step }));
  }

  #runs(runs: readonly LineRun[]): void {
    this.list(runs, ({ id, count, stamp, edit }) => {
      this.#bytes.number(count);
      this.stamp(stamp);
      this.edit(edit);
      this.#relative(id, edit === null ? 0 : firstIdOf(edit));
    });
  }

  stamp(stamp: Stamp): void {
    if (stamp.logged !== undefined) {
      this.#needs(2);
      this.#bytes.number(this.#names.size + 2);
      this.#plainStamp(stamp.logged);
    }
    this.#plainStamp(stamp);
  }

  #plainStamp({ writer, step }: Stamp): void {
    if (isVouchingLog(writer)) this.#needs(2);
    this.#name(step === 0 ? null : writer);
    if (step > 0) this.#next('step', step);
  }

  edit(edit: EditRef | null): void {
    if (edit?.visitor !== undefined) {
      this.#needs(3);
      this.#bytes.number(this.#names.size + 2);
      this.#name(edit.visitor);
    }
    this.#name(edit?.editor ?? null);
    if (edit === null) return;
    this.#next('sequence', edit.sequence);
    this.#next('time', storableTime(edit.atMs));
  }

  list<Item>(items: readonly Item[], write: (item: Item) => void): void {
    this.#bytes.number(items.length);
    for (const item of items) write(item);
  }

  #needs(format: StampFormat): void {
    if (format > this.#format) this.#format = format;
  }

  #name(name: string | null): void {
    if (name === null) return this.#bytes.number(0);
    const known = this.#names.get(name);
    this.#bytes.number(1 + (known ?? this.#names.size));
    if (known !== undefined) return;
    this.#names.set(name, this.#names.size);
    this.#bytes.text(name);
  }

  #next(series: Series, value: number): void {
    this.#relative(value, this.#previous[series]);
    this.#previous[series] = value;
  }

  #relative(value: number, expected: number): void {
    const difference = value - expected;
    const isNear = Math.abs(difference) < 2 ** 40;
    this.#bytes.number(isNear ? 2 * Math.abs(difference) + (difference < 0 ? 0 : 1) : 0);
    if (!isNear) this.#bytes.number(value);
  }
}
