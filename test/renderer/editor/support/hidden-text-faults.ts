/**
 * These checks are independent of the editor's rules. They track each URL, file and comment by its unique text, and
 * each fold by its letters.
 */
import { ParsedNote } from '../../../../src/markdown/parsed-note.ts';
import { VisibleText } from '../../../../src/markdown/visible-text.ts';
import { withoutCriticMarks } from '../../../../src/notes/text/critic-marks.ts';
import type { TextRange } from '../../../../src/notes/text/text-range.ts';

export interface EditorSnapshot {
  readonly text: string;
  readonly selection: TextRange & { readonly anchor: number; readonly head: number };
  readonly folds: readonly TextRange[];
}

/** Returns the first rule that an action has broken, or null. */
export const findViolation = (action: string, before: EditorSnapshot, after: EditorSnapshot): string | null =>
  faultOfLetter(action, after) ??
  faultOfPurpose(action, before, after) ??
  faultOfFolds(action, before, after) ??
  faultOfHiddenText(action, before, after);

/** The edited comment contains characters that could terminate a cell, a code span, a line or the comment itself. */
export const editedWords = 'a | `b\n<<} tea 20';

type HiddenPiece = TextRange & { readonly text: string };

export function hiddenTextsOf(text: string): HiddenPiece[] {
  const pattern =
    /attachments\/\w{64}\.\w{3}|https:\/\/example\.org\/20a\d{3}|\{>>Bo · 2026-03-20T09:20:00Z · \w{6}: (?:a &#124; &#96;b&#10;<<&#125; )?tea 20<<\}/g;
  return [...text.matchAll(pattern)].map(({ 0: found, index }) => ({
    text: found,
    from: index,
    to: index + found.length,
  }));
}

/** Ignores list numbers and checkboxes, which follow their item. */
const lettersOf = (text: string): string => text.replace(/^[\s>]*\d+[.)] |\[x\]|[^\p{L}\p{N}]/gmu, '');

/** The rule that protects hidden text must never reject a typed letter. */
const faultOfLetter = (action: string, after: EditorSnapshot): string | null =>
  action === '"ж"' && !after.text.slice(0, after.selection.to).endsWith('ж') ? 'the letter is not at the cursor' : null;

/** Keys that only open, find or copy something, and so must not change the text. */
const readingKeys =
  /^(?:(?:Shift-)?(?:Alt-Enter|F3)|Mod-(?:f|g|Shift-[gk]|Shift-Enter|Alt-Enter)|Alt-F10|Copy|nextComment)$/;
const sizeKeys = /^(?:Mod-Alt-[jk]|resetPictureSize)$/;
const commentCommands = /^(?:comment|reply|editComment|deleteComment|resolve)$/;

/** Single-purpose commands must leave everything else unchanged. */
function faultOfPurpose(action: string, before: EditorSnapshot, after: EditorSnapshot): string | null {
  const isSame = (view: (text: string) => string): boolean => view(before.text) === view(after.text);
  const gone = hiddenTextsOf(before.text).filter(({ text }) => !after.text.includes(text));
  if (readingKeys.test(action) && before.text !== after.text) return 'the text has changed';
  if (sizeKeys.test(action) && !isSame((text) => text.replace(/\\?\|\d+\]/g, ']')))
    return 'more than a size has changed';
  if (commentCommands.test(action) && !isSame(withoutCriticMarks)) return 'more than comments has changed';
  if (/^(?:edit|delete)Comment$/.test(action) && gone.length > 1) return 'another comment has changed';
  if (action === 'editComment' && !isSame((text) => String(hiddenTextsOf(text).length))) return 'the comment is lost';
  const lost = gone.find(({ text }) => !text.startsWith('https'));
  return /^(?:link|comment|reply)$/.test(action) && lost !== undefined ? `${lost.text} is lost` : null;
}

function faultOfFolds(action: string, before: EditorSnapshot, after: EditorSnapshot): string | null {
  const { from, to } = before.selection;
  const isSelected = (fold: TextRange, { selection }: EditorSnapshot): boolean =>
    selection.from <= fold.from && fold.to <= selection.to;
  if (
    after.folds.some(
      (fold) => fold.from < after.selection.to && after.selection.to <= fold.to && !isSelected(fold, after),
    )
  )
    return 'the selection ends in a fold';
  if (/^(?:Shift-)?End$/.test(action) && from === to && after.text.slice(to, after.selection.to).includes('\n'))
    return 'End has left its line';
  const letters = lettersOf(after.text);
  for (const fold of before.folds.filter((each) => !isSelected(each, before))) {
    const hidden = lettersOf(before.text.slice(fold.from, fold.to));
    if (action.startsWith('Replace') || commentCommands.test(action)) continue;
    if (!letters.includes(hidden)) return 'folded text has changed';
    const isOnlyLine = fold.from >= to && !before.text.slice(from, fold.from).includes('\n');
    const withHeading = lettersOf(before.text.slice(before.text.lastIndexOf('\n', fold.from - 1) + 1, fold.to));
    if (action.startsWith('Alt-Arrow') && isOnlyLine && !letters.includes(withHeading))
      return 'a fold has lost its heading';
  }
  // Replace and comment cards can reach text inside folds, but must open any fold that they change.
  const lettersBefore = lettersOf(before.text);
  const changed = after.folds.find((fold) => !lettersBefore.includes(lettersOf(after.text.slice(fold.from, fold.to))));
  return changed === undefined ? null : 'text has changed in a closed fold';
}

function faultOfHiddenText(action: string, before: EditorSnapshot, after: EditorSnapshot): string | null {
  const { text: shown } = new VisibleText(ParsedNote.of(before.text));
  const earlier = hiddenTextsOf(before.text);
  const later = hiddenTextsOf(after.text);
  // A keystroke may have turned a line into code, where nothing is hidden.
  if (earlier.some(({ text }) => shown.includes(text))) return null;
  const gone = earlier.filter(({ text }) => !after.text.includes(text));
  if (action.startsWith('Replace')) {
    // A link disappears with the last of its text, which happens if the replacement is empty or one word replaces two.
    const removesWords = /""$|^Replace (?:one|all) \w+ \w+ by "\w+"$/.test(action);
    const [lost] = gone.filter(({ text }) => !(removesWords && text.startsWith('https')));
    if (lost !== undefined) return `Replace has changed ${lost.text}`;
  }
  const { from, to } = before.selection;
  const isShown = (piece: HiddenPiece): boolean =>
    piece.text.startsWith('https') &&
    from <= piece.to + '/a.png)'.length &&
    before.text.lastIndexOf('[', piece.from) <= to;
  if (earlier.some(isShown)) return null;
  const remnants = (text: string, whole: readonly HiddenPiece[]): number =>
    whole
      .reduce((rest, piece) => rest.replace(piece.text, ''), text)
      .split(/attachments\/|\/20a|20202020|\{>>Bo|tea 20<<\}/).length;
  return remnants(after.text, later) > remnants(before.text, earlier) ? 'a part of a hidden text has changed' : null;
}

/** Writes the selection as `‸`, and folds as `⟦…⟧`. */
export function formatSnapshot({ text, selection, folds }: EditorSnapshot): string {
  const signs: [number, string][] = [
    ...[...new Set([selection.from, selection.to])].map((at): [number, string] => [at, '‸']),
    ...folds.flatMap(({ from, to }): [number, string][] => [
      [from, '⟦'],
      [to, '⟧'],
    ]),
  ];
  return signs.sort((a, b) => b[0] - a[0]).reduce((all, [at, sign]) => all.slice(0, at) + sign + all.slice(at), text);
}
