/** The gate's independent view of the two versions, based only on their stamps. No merge rule can affect it. */
import { taggedLines } from '../../markdown/tags/tagged-lines.ts';
import type { Stamp } from '../../notes/stamps/version-vector.ts';
import type { LineId, StampedLine } from '../../notes/stamps/lines.ts';
import { alignLines, type AlignedLine } from '../../notes/stamps/merge.ts';
import { stampedLinesOf, type StampedNote } from '../../notes/stamps/stamped-note.ts';
import { siblingQuotes } from '../passages/quotes.ts';
import { maxLinesInPassage } from '../passages/word-flows.ts';
import { idOf } from '../places/align.ts';
import { LineHistories } from '../places/line-histories.ts';
import { mapSides, type PerSide } from '../words/sides.ts';

type TagsByLine = ReadonlyMap<LineId, readonly string[]>;

export class PlainMerge {
  readonly notes: PerSide<StampedNote>;
  readonly stamp: Stamp;
  readonly histories: LineHistories;
  readonly lines: PerSide<readonly StampedLine[]>;
  /** The lines of the second versions from earlier merges, each with the texts of the versions above it. */
  readonly quoted = new Map<LineId, string[]>();
  readonly aligned = new Map<LineId, AlignedLine>();
  #tags: PerSide<TagsByLine> | undefined;

  constructor(notes: PerSide<StampedNote>, stamp: Stamp) {
    this.notes = notes;
    this.stamp = stamp;
    this.histories = new LineHistories(notes);
    this.lines = mapSides((side) => stampedLinesOf(notes[side]));
    for (const lines of this.lines) this.#findQuoted(lines);
    for (const each of alignLines(notes[0], notes[1], stamp)) this.aligned.set(idOf(each), each);
  }

  /** Computed lazily, because it parses both notes. */
  get tags(): PerSide<TagsByLine> {
    this.#tags ??= mapSides((side) => {
      const tagged = taggedLines(this.lines[side].map(({ text }) => text));
      return new Map(this.lines[side].map(({ id }, i) => [id, tagged[i]?.tags ?? []]));
    });
    return this.#tags;
  }

  /** Returns undefined if the line was deleted, or changed by both sides. */
  keptLine(id: LineId): StampedLine | undefined {
    const aligned = this.aligned.get(id);
    return aligned?.type === 'common' || aligned?.type === 'unseen' ? aligned.line : undefined;
  }

  #findQuoted(lines: readonly StampedLine[]): void {
    for (const quotes of siblingQuotes(lines)) {
      for (const [i, { first, second }] of quotes.entries()) {
        const versions = [...first, ...quotes.slice(0, i).flatMap((quote) => quote.second)];
        // Merges never write longer versions, and the cap bounds the comparisons for each quoted line.
        const above = versions.slice(0, maxLinesInPassage).map(({ text }) => text);
        for (const { id } of second) this.quoted.getOrInsert(id, []).push(...above);
      }
    }
  }
}
