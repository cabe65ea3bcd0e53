/**
 * A draft keeps the *earlier texts* of its changed and deleted lines, each with the step that replaced it (`until`). A text or
 * step is *common* if both sides have seen it. The *base* of a line is its newest common text.
 */
import {
  hasSeen,
  isLogWriter,
  newestStamp,
  sameStamp,
  stampKey,
  type Stamp,
  type Writer,
} from '../../notes/stamps/version-vector.ts';
import type { EarlierLine } from '../../notes/stamps/earlier-lines.ts';
import { sameEdit, type EditRef, type LineId, type StampedLine } from '../../notes/stamps/lines.ts';
import { isRepeated } from '../../notes/stamps/repeated-edits.ts';
import { stampedLinesOf, type StampedNote } from '../../notes/stamps/stamped-note.ts';
import { mapSides, otherSide, sides, type PerSide, type Side } from '../words/sides.ts';
import { isCreatedBy, isPasted } from './origins.ts';

export class LineHistories {
  readonly #notes: PerSide<StampedNote>;
  readonly #arrived: readonly EditRef[];
  readonly #earlier: PerSide<ReadonlyMap<LineId, readonly EarlierLine[]>>;
  /** Caches `hasTraceOf`, which scans a whole note. */
  readonly #traces = new Map<string, boolean>();
  #present: PerSide<ReadonlyMap<LineId, StampedLine>> | undefined;
  #mergesOfRivals: ReadonlySet<string> | undefined;

  /** @param arrived see `commonText` */
  constructor(notes: PerSide<StampedNote>, arrived: readonly EditRef[] = []) {
    this.#arrived = arrived;
    this.#notes = notes;
    this.#earlier = mapSides((side) => Map.groupBy(notes[side].earlier, ({ id }) => id));
  }

  ids(): LineId[] {
    return [...new Set(this.#earlier.flatMap((texts) => [...texts.keys()]))];
  }

  /** Returns the earlier texts of a line on one side, oldest first. */
  textsOf(id: LineId, side: Side): readonly EarlierLine[] {
    return this.#earlier[side].get(id) ?? [];
  }

  isCommon(stamp: Stamp): boolean {
    return this.#notes.every(({ vector }) => hasSeen(vector, stamp));
  }

  /**
   * Returns a line's merge base. A merge can append an old text to the list, so the last entry isn't necessarily the
   * newest.
   */
  baseOf(id: LineId): EarlierLine | undefined {
    return newest(this.#latestCommonTexts(id)) ?? newest(this.#commonTexts(id));
  }

  /**
   * Returns the common step that replaced a base. If there is one, the true base is a later text that neither side
   * kept.
   */
  commonStepAfter({ id, stamp }: EarlierLine): Stamp | undefined {
    const records = this.#commonTexts(id).flat();
    return records.find((text) => sameStamp(text.stamp, stamp) && this.isCommon(text.until))?.until;
  }

  /**
   * Returns the other candidate bases. Criss-cross merges leave several common texts, none of which supersedes the
   * rest. If one of those texts was split, a merge has carried the other's words into the new lines, so the text that it
   * gave such a line is a candidate too.
   */
  rivalsOf(base: EarlierLine): string[] {
    const texts = this.#latestCommonTexts(base.id)
      .flat()
      .map(({ text }) => text);
    if (new Set(texts).size === 1) texts.push(...sides.flatMap((side) => this.#crissCrossResults(base, side)));
    return [...new Set(texts)].filter((each) => each !== base.text);
  }

  oldestCommonText(id: LineId): string | null {
    return this.#commonTexts(id).flat()[0]?.text ?? null;
  }

  /** Returns true if `side` had the same text from the same edit, under any stamp, and has changed it since. */
  hasMovedOnFrom(line: StampedLine, side: Side): boolean {
    return this.textsOf(line.id, side).some(({ text, edit }) => text === line.text && sameEdit(edit, line.edit));
  }

  /**
   * Returns the text that `side` produced from the base with an edit that it sent and then repeated for lack of an
   * acknowledgement.
   */
  unansweredText(line: StampedLine, side: Side, base: EarlierLine | undefined): StampedLine | undefined {
    const { repeated } = this.#notes[side];
    if (repeated.length === 0) return undefined;
    const texts = this.textsOf(line.id, side);
    const isFirstChange = (text: StampedLine): boolean =>
      base === undefined
        ? isPasted(text)
        : texts.some(({ stamp, until }) => sameStamp(stamp, base.stamp) && sameStamp(until, text.stamp));
    return [...texts, line].find((text) => isRepeated(repeated, text) && isFirstChange(text));
  }

  /** Returns true if the log is known to have an unanswered edit, even if later edits have left no trace of it. */
  hasReachedLog(edit: EditRef | null): boolean {
    return this.#arrived.some((each) => sameEdit(each, edit));
  }

  /** Returns true if any line of `side`, or any earlier text, was written or created by `edit`. */
  hasTraceOf(edit: EditRef, side: Side): boolean {
    const key = `${side} ${edit.editor} ${edit.sequence} ${edit.atMs}`;
    const known = this.#traces.get(key);
    if (known !== undefined) return known;
    const lines = [...stampedLinesOf(this.#notes[side]), ...this.#notes[side].earlier];
    const hasTrace = lines.some((line) => sameEdit(line.edit, edit) || isCreatedBy(line.id, edit));
    this.#traces.set(key, hasTrace);
    return hasTrace;
  }

  /**
   * Returns records of the earlier texts that the log has seen and replaced, for the merged draft to keep, since the
   * log does not. Without them, `Catering 800` would compete with the base `Catering 70` in the next merge, causing a
   * spurious conflict.
   */
  replacedInLog(side: Side): EarlierLine[] {
    const note = this.#notes[side];
    const { earlier } = this.#notes[otherSide(side)];
    const logSteps = [...note.vector].filter(([writer]) => isLogWriter(writer));
    if (earlier.length === 0 || logSteps.length === 0) return [];
    const until = newestStamp(new Map(logSteps));
    const isCommitted = isLogWriter(newestStamp(note.vector).writer);
    const changed = stampedLinesOf(note).filter(({ id }) => this.#earlier[otherSide(side)].has(id));
    const presentStamps = new Map(changed.map(({ id, stamp }) => [id, stamp]));
    const wasReplaced = ({ id, stamp }: EarlierLine): boolean => {
      const present = presentStamps.get(id);
      const wasInLog = (isCommitted || isLogWriter(stamp.writer)) && hasSeen(note.vector, stamp);
      return wasInLog && present !== undefined && !sameStamp(present, stamp);
    };
    const isRecorded = ({ id, stamp }: EarlierLine): boolean =>
      this.#commonTexts(id)
        .flat()
        .some((text) => sameStamp(text.stamp, stamp) && hasSeen(note.vector, text.until));
    return earlier
      .filter((text) => wasReplaced(text) && !isRecorded(text))
      .map((text) => ({ ...text, until, replacedBy: null }));
  }

  /** Returns what `side` made of a base when it merged rival texts of another line. */
  #crissCrossResults({ id, stamp }: EarlierLine, side: Side): string[] {
    const texts = this.textsOf(id, side);
    return texts.flatMap(({ stamp: own, until, replacedBy }) => {
      if (replacedBy !== null || !sameStamp(own, stamp) || !this.#crissCrossMerges.has(stampKey(until))) return [];
      this.#present ??= mapSides((each) => new Map(stampedLinesOf(this.#notes[each]).map((line) => [line.id, line])));
      return [...texts, this.#present[side].get(id)].find((line) => line && sameStamp(line.stamp, until))?.text ?? [];
    });
  }

  /** The keys of the merges that only one side has seen, and that combined texts of a line which both have seen. */
  get #crissCrossMerges(): ReadonlySet<string> {
    this.#mergesOfRivals ??= new Set(
      this.ids()
        .map((id) => this.#latestCommonTexts(id).flat())
        .filter((rivals) => new Set(rivals.map(({ text }) => text)).size > 1)
        .flatMap((rivals) => rivals.map(({ until }) => stampKey(until))),
    );
    return this.#mergesOfRivals;
  }

  #commonTexts(id: LineId): PerSide<EarlierLine[]> {
    return mapSides((side) => this.textsOf(id, side).filter(({ stamp }) => this.isCommon(stamp)));
  }

  /** Excludes texts superseded by a common step, or by a later common text from the same writer. */
  #latestCommonTexts(id: LineId): PerSide<EarlierLine[]> {
    const common = this.#commonTexts(id);
    const keyOf = ({ stamp }: EarlierLine): string => `${stamp.writer} ${stamp.step}`;
    const replaced = common.flat().filter(({ until }) => this.isCommon(until));
    const replacedKeys = new Set(replaced.map(keyOf));
    const lastSteps = new Map<Writer, number>();
    for (const { stamp } of common.flat())
      lastSteps.set(stamp.writer, Math.max(stamp.step, lastSteps.get(stamp.writer) ?? 0));
    const isLatest = (text: EarlierLine): boolean =>
      !replacedKeys.has(keyOf(text)) && text.stamp.step === lastSteps.get(text.stamp.writer);
    return mapSides((side) => common[side].filter(isLatest));
  }
}

/**
 * Returns the newest text in two lists, each sorted oldest first. The authors' clocks are only used if neither list
 * contains the other's last text.
 */
function newest([first, second]: PerSide<readonly EarlierLine[]>): EarlierLine | undefined {
  const a = first.at(-1);
  const b = second.at(-1);
  if (a === undefined || b === undefined) return a ?? b;
  if (first.some(({ stamp }) => sameStamp(stamp, b.stamp))) return a;
  if (second.some(({ stamp }) => sameStamp(stamp, a.stamp))) return b;
  const lead =
    a.stamp.writer === b.stamp.writer ? a.stamp.step - b.stamp.step : (a.edit?.atMs ?? 0) - (b.edit?.atMs ?? 0);
  return lead >= 0 ? a : b;
}
