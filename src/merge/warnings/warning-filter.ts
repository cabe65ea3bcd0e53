/**
 * A notice disappears by itself, but a merge warning remains until someone resolves it, so one is only stored if the
 * result may be wrong. Every suspect place qualifies unless one of these rules shows it to be harmless.
 */
import { withoutCriticMarks } from '../../notes/text/critic-marks.ts';
import { textOfLines } from '../passages/merge-passage.ts';
import { newLine, parentsIn, parentsOnSides, resultText, textOn } from '../places/places.ts';
import type { AlignedLines, LinePlace, Parents } from '../places/places.ts';
import type { DiffBudget } from '../words/diff-budget.ts';
import { isFence, isListItem, isRow, hasBodyText } from '../words/line-syntax.ts';
import { mapSides, otherSide, type PerSide, type Side } from '../words/sides.ts';
import { WordBag } from '../words/word-bag.ts';
import { takenOverHeadings } from './displaced-lines.ts';
import { containsMostWords, type MergeWarningLocation } from './warning-locations.ts';
import { splitSentences } from './suspect-sentences.ts';
import { areHarmless, rewordingsOf, type Rewording } from './harmless-changes.ts';

/** A word that one side replaced in this many lines is taken to be a rename. */
const linesOfRenaming = 3;

export class MergeWarningFilter {
  readonly #places: readonly LinePlace[];
  readonly #budget: DiffBudget;
  /** The places whose line each side has changed or added. */
  readonly #changed: PerSide<readonly LinePlace[]>;
  readonly #hasNewLines: PerSide<boolean>;
  readonly #parentsBefore: PerSide<Parents>;
  readonly #parentsNow: Parents;
  readonly #takenOver: ReadonlySet<LinePlace | undefined>;
  /** The old parent of each text that both sides deleted. */
  readonly #parentsOfDeleted: ReadonlyMap<string, LinePlace | undefined>;

  constructor(alignment: AlignedLines, budget: DiffBudget) {
    const kept = alignment.places.filter(({ result }) => result.length > 0);
    this.#places = alignment.places;
    this.#budget = budget;
    this.#changed = mapSides((side) => kept.filter((place) => place.isChanged[side]));
    this.#hasNewLines = mapSides((side) =>
      this.#changed[side].some((place) => !hasBodyText(place.base ?? '') && hasBodyText(textOn(place, side))),
    );
    this.#parentsBefore = parentsOnSides(alignment);
    this.#parentsNow = parentsIn(kept, resultText);
    this.#takenOver = takenOverHeadings(alignment.orders);
    const oldParents = parentsIn(alignment.oldOrder, ({ base }) => base ?? '');
    this.#parentsOfDeleted = new Map(alignment.deletedByBoth.map(({ text, place }) => [text, oldParents.get(place)]));
  }

  isReal({ place, base, texts: [first, second] }: MergeWarningLocation): boolean {
    const parent = this.#parentsNow.get(place);
    if (place.breaksStructure !== undefined) return true;
    if (first === second) return false;
    // No change to code is assumed to be harmless.
    if (parent !== undefined && isFence(resultText(parent))) return true;
    if (first !== null && second !== null) return !this.#isHarmlessMerge(place, base, [first, second]);
    const side = first === null ? 1 : 0;
    return base === null ? !this.#isHarmlessNewLine(place, side) : !this.#isHarmlessSurvivor(place, base, side);
  }

  #isHarmlessMerge(place: LinePlace, base: string | null, written: PerSide<string>): boolean {
    const texts = mapSides((side) => withoutCriticMarks(written[side]));
    const result = withoutCriticMarks(textOfLines(place.result));
    // One side replaced the line's text entirely, and both texts were kept. An extra list item is fine, but a paragraph
    // may now contradict itself.
    if (result === texts.join('\n') || result === `${texts[1]}\n${texts[0]}`) return texts.every(isListItem);
    if (base !== null && areHarmless(withoutCriticMarks(base), texts, this.#isEverywhere, this.#budget)) return true;
    if (!place.isChanged.includes(false)) return false;
    // Harmless if an edited sentence merely moved along when its line was joined to another.
    const sentences = new Set(texts.flatMap(splitSentences).map((sentence) => sentence.trim()));
    return !texts.includes(result) && splitSentences(result).every((sentence) => sentences.has(sentence.trim()));
  }

  /**
   * A new line is harmless if its section is gone and it hasn't ended up in another, if the other side added an
   * identical line, or if it was deleted and retyped in the same section. A line that the other side moved and changed
   * appears twice, and needs a warning.
   */
  #isHarmlessNewLine(place: LinePlace, side: Side): boolean {
    const text = textOn(place, side);
    const parent = this.#parentsNow.get(place);
    if (parent === undefined && this.#parentsBefore[side].get(place) !== undefined) return true;
    const other = otherSide(side);
    if (this.#changed[other].some((twin) => newLine(twin, other)?.text === text)) return true;
    const isWrittenAgain = this.#parentsOfDeleted.has(text) && this.#parentsOfDeleted.get(text) === parent;
    return isWrittenAgain && !this.#wasTakenElsewhere(text, other);
  }

  /**
   * A change wins over a deletion. That is harmless unless the line ends up under a different parent, is a fragment of
   * a deleted or rewritten paragraph, or may not have been deleted at all: any new line of the other side could be the
   * same line, moved and reworded.
   */
  #isHarmlessSurvivor(place: LinePlace, base: string, side: Side): boolean {
    const before = this.#parentsBefore[side].get(place);
    const now = this.#parentsNow.get(place);
    if (now !== undefined && (now !== before || this.#takenOver.has(now))) return false;
    const other = otherSide(side);
    return !this.#hasNewLines[other] && !this.#isFragment(place, side) && !this.#wasTakenElsewhere(base, other);
  }

  /** Returns true if the other side deleted or added adjacent lines of the same paragraph. */
  #isFragment(place: LinePlace, side: Side): boolean {
    const isProse = (text: string): boolean => hasBodyText(text) && !isListItem(text) && !isRow(text);
    const other = otherSide(side);
    const isRewritten = (neighbour: LinePlace): boolean =>
      isProse(neighbour.result.length === 0 ? textOn(neighbour, side) : (newLine(neighbour, other)?.text ?? ''));
    const at = this.#places.indexOf(place);
    return isProse(resultText(place)) && this.#places.slice(Math.max(0, at - 1), at + 2).some(isRewritten);
  }

  #wasTakenElsewhere(base: string, side: Side): boolean {
    const words = WordBag.of(base);
    return this.#changed[side].some((place) => {
      if (!this.#budget.spend(textOn(place, side).length)) return true;
      const gained = WordBag.of(textOn(place, side)).without(WordBag.of(place.base ?? ''));
      return containsMostWords(words, gained) || containsMostWords(gained, words);
    });
  }

  readonly #isEverywhere = ({ removed, added }: Rewording, side: Side): boolean => {
    const hasSameChange = (place: LinePlace): boolean =>
      place.base?.includes(removed) === true &&
      this.#budget.spend(place.base.length) &&
      rewordingsOf(place.base, textOn(place, side), this.#budget).some(
        (change) => change.removed === removed && change.added === added,
      );
    return removed !== '' && added !== '' && this.#changed[side].filter(hasSameChange).length >= linesOfRenaming;
  };
}
