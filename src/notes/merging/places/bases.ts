import { hasSeen, sameStamp, type Stamp } from '../../stamps/clock.ts';
import type { EarlierLine } from '../../stamps/earlier-lines.ts';
import { sameEdit, type LineId, type StampedLine } from '../../stamps/lines.ts';
import type { StampedNote } from '../../stamps/stamped-note.ts';
import { groupBy } from './group-by.ts';
import type { Both } from '../words/merge-words.ts';

/** Finds the text from which both sides changed a line, among the earlier texts that they keep. */
export class Bases {
  readonly #notes: Both<StampedNote>;
  readonly #earlier: readonly ReadonlyMap<LineId, readonly EarlierLine[]>[];

  constructor(notes: Both<StampedNote>) {
    this.#notes = notes;
    this.#earlier = notes.map(({ earlier }) => groupBy(earlier, ({ id }) => id));
  }

  ids(): LineId[] {
    return [...new Set(this.#earlier.flatMap((texts) => [...texts.keys()]))];
  }

  /** Returns the newest kept text that both sides have seen. A merge can append an old text, so the order alone does not tell. */
  of(id: LineId): EarlierLine | undefined {
    return newest(this.#latest(id)) ?? newest(this.#common(id));
  }

  /** Returns true if both sides have also seen a step that replaced this text. */
  isOld({ id, stamp }: EarlierLine): boolean {
    return this.#earlier.some((texts) =>
      texts.get(id)?.some((text) => sameStamp(text.stamp, stamp) && this.#isCommon(text.until)),
    );
  }

  /** After two merges of the same changes, both sides have seen several texts of which none replaced another. Returns the others. */
  rivalsOf({ id, text }: EarlierLine): string[] {
    const texts = this.#latest(id).flatMap((lines) => lines.map((line) => line.text));
    return [...new Set(texts)].filter((each) => each !== text);
  }

  /** Returns true if `side` had the same text from the same edit, under any stamp. */
  wasReplaced(line: StampedLine | null, side: 0 | 1): boolean {
    const texts = line === null ? [] : (this.#earlier[side]?.get(line.id) ?? []);
    return texts.some(({ text, edit }) => text === line?.text && sameEdit(edit, line.edit));
  }

  /** Returns, for each side, its texts of a line that both sides have seen. */
  #common(id: LineId): EarlierLine[][] {
    return this.#earlier.map((texts) => texts.get(id)?.filter(({ stamp }) => this.#isCommon(stamp)) ?? []);
  }

  /** Like `#common`, without the old texts. */
  #latest(id: LineId): EarlierLine[][] {
    const common = this.#common(id);
    const keyOf = ({ stamp }: EarlierLine): string => `${stamp.writer} ${stamp.step}`;
    const old = new Set(
      common
        .flat()
        .filter(({ until }) => this.#isCommon(until))
        .map(keyOf),
    );
    return common.map((texts) => texts.filter((text) => !old.has(keyOf(text))));
  }

  #isCommon(stamp: Stamp): boolean {
    return this.#notes.every(({ clock }) => hasSeen(clock, stamp));
  }
}

/** Each list is oldest first. Only if neither list has the last text of the other one do the authors' clocks decide. */
function newest([first = [], second = []]: readonly (readonly EarlierLine[])[]): EarlierLine | undefined {
  const [a, b] = [first.at(-1), second.at(-1)];
  if (a === undefined || b === undefined) return a ?? b;
  if (first.some(({ stamp }) => sameStamp(stamp, b.stamp))) return a;
  if (second.some(({ stamp }) => sameStamp(stamp, a.stamp))) return b;
  const lead =
    a.stamp.writer === b.stamp.writer ? a.stamp.step - b.stamp.step : (a.edit?.atMs ?? 0) - (b.edit?.atMs ?? 0);
  return lead >= 0 ? a : b;
}
