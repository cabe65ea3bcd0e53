/**
 * Tells inline formatting from symbols that only happen to form a pair. People put a mark before a word and after a word, whereas
 * the symbols in sizes, keys, paths and shell lines are inside one. `keep-marks.ts` explains the examples.
 */
import type { SyntaxNode } from '@lezer/common';
import type { TextRange } from '../../notes/text/text-range.ts';
import { kindOf, nameOf } from '../node-kinds.ts';
import type { ParsedNote } from '../parsed-note.ts';

/** Only scripts with spaces between words show whether a mark is inside one. */
const letter = String.raw`[\p{sc=Latin}\p{sc=Greek}\p{sc=Cyrillic}]\p{M}*`;
const endsInWord = new RegExp(String.raw`(?:${letter}|[\d²³])$`, 'u');
const startsWithWord = new RegExp(String.raw`^(?:${letter}|\d)`, 'u');
const endsInSymbol = /(?:[)\]\\$%€£#&@+^=]|(?<!\.)[./]|\w[!?]|\\[*_~])$/;
const isUnspaced = (text: string): boolean => /^\p{Lo}/u.test(text) && !startsWithWord.test(text);
const isOneWord = (text: string): boolean => /^[\p{L}\p{M}]+$/u.test(text);

/** A pair's text, and a few characters of the plain text on each side. */
interface Surroundings {
  readonly before: string;
  readonly text: string;
  readonly after: string;
}

/**
 * Returns the positions to escape if a node was probably not meant as formatting. `isMarkdown` means that the text is known to be
 * Markdown, whose author may well emphasise part of a word.
 */
export function accidentalPairMarks(node: SyntaxNode, note: ParsedNote, isMarkdown: boolean): number[] {
  const name = nameOf(node);
  if (['Emphasis', 'StrongEmphasis', 'Strikethrough', 'Highlight'].includes(name))
    return accidentalStyleMarks(node, note, isMarkdown);
  const { from, to } = node;
  const around = surroundingsOf(node, note, node, node);
  // Undoing such a pair would change which text is in a remark.
  if (/%%|<!--|-->/.test(around.text)) return [];
  if (name === 'InlineFormula' && (isBetweenVariables(around) || isInWindowsPath(node, note)))
    return node.getChildren('FormulaMark').flatMap(positionsIn);
  if (name === 'InlineCode' && isBetweenApostrophes(around)) return [from, to - 1];
  return isPlainBracket(name, around, isMarkdown) ? [from] : [];
}

/**
 * A mark at the edge of a word is left alone, since it may still get a proper partner.
 *
 *     '‸' "2m*3m*4m" → '2m\*3m\*4m‸'
 *     '‸' "x**2 + y**2" → 'x\*\*2 + y\*\*2‸'
 *     '‸' "ab~~cd~~ef" → 'ab\~\~cd\~\~ef‸'
 *     '‸' "*Liebe Kolleg*innen*" → '*Liebe Kolleg\*innen*‸'
 *     '‸' "这是*重点*内容" → '这是*重点*内容‸'
 *     '‸' "un**believ**able" → 'un**believ**able‸'
 */
function accidentalStyleMarks(node: SyntaxNode, note: ParsedNote, isMarkdown: boolean): number[] {
  const open = runAround(node.from, node.prevSibling?.to ?? node.parent?.from ?? 0, node.to, note);
  const close = runAround(node.to - 1, open.to, node.nextSibling?.from ?? node.parent?.to ?? node.to, note);
  const around = surroundingsOf(node, note, { from: open.from, to: close.to }, { from: open.to, to: close.from });
  const isDouble = open.to - open.from > 1;
  const isName = note.textOf(open) === '__' && specialNames.test(around.text);
  // People put the middle of a word in bold, but don't strike it out or highlight it.
  const isMidWordLine =
    /^[~=]/.test(note.textOf(open)) && startsWithWord.test(around.after) && !isUnspaced(around.text);
  const isOpeningWrong = isWrongOpening(around, (isDouble && !isMidWordLine) || isMarkdown);
  const isClosingWrong =
    !isDouble &&
    (isWrongClosing(around) || (!isMarkdown && isInKey(around.text, note.slice(close.to, close.to + reach))));
  const isBeforeExtension = /^\.[a-z\d]/.test(around.after) && note.textOf(close) !== '**';
  if (!isName && !isOpeningWrong && !isBeforeExtension && !isClosingWrong) return [];
  // Within other formatting, a mark that is left over would pair up with the outer ones.
  const isNested = kindOf(node.parent ?? node).place === 'inline';
  const needsBoth = isName || isNested || (isOpeningWrong ? /^\S/.test(around.after) : isBeforeExtension);
  if (needsBoth) return [open, close].flatMap(positionsIn);
  return positionsIn(isOpeningWrong ? open : close);
}

/** Names from Python, JavaScript and C that look exactly like bold words. */
const specialNames = /^(?:init|main|name|file|all|str|repr|dict|slots|future|version|pycache|proto|tests|FILE|LINE)$/;

/**
 * Length, width and height.
 *
 *     '‸' "长*宽*高" → '长\*宽\*高‸'
 *     '‸' "很*高*的" → '很*高*的‸'
 */
const isChineseSize = (before: string, text: string): boolean =>
  /[长宽高]度?$|\d/.test(before) && /^[长宽高深厚]度?(?:$|\d)/.test(text);

function isWrongOpening({ before, text, after }: Surroundings, allowsPartOfWord: boolean): boolean {
  // As in `COUNT(*)`, `==>`, `*/*`, `'*'` and `^_^`.
  if (/^[)\]},;]|^>\s|^\/.*\/$|^[./:\\-]+$/.test(text) || /^(['"^-])\1/.test(before.slice(-1) + text.charAt(0)))
    return true;
  const isAfterNumber = /\d$/.test(before);
  if (isUnspaced(text)) return (isAfterNumber || isChineseSize(before, text)) && !allowsPartOfWord;
  if (endsInWord.test(before)) return !allowsPartOfWord || !isOneWord(text) || isAfterNumber || /^\d/.test(after);
  return endsInSymbol.test(before) && (!allowsPartOfWord || /^[\w(]/.test(after));
}

function isWrongClosing({ text, after }: Surroundings): boolean {
  if (!startsWithWord.test(after) || isUnspaced(text)) return false;
  return /^\d/.test(after) || !isOneWord(text);
}

/**
 * Whether a word with a digit continues after the closing mark, with symbols that would not join two words.
 *
 *     '‸' "*Xy7*_k9_!q" → '*Xy7\*_k9\_!q‸'
 *     '‸' "*B2B*-Kunden" → '*B2B*-Kunden‸'
 */
const isInKey = (text: string, rest: string): boolean =>
  /^[!-~]+$/.test(text) && /^[_!?#$%&@+]+[a-z\d]/i.test(rest) && /\d/.test(text + rest);

/**
 * Hidden shares on a network end in a dollar sign.
 *
 *     '‸' "C:\c$\d$\x" → 'C:\c\$\d\$\x‸'
 */
const isInWindowsPath = ({ from }: TextRange, note: ParsedNote): boolean =>
  /\\[\w.-]+\$\\$/.test(note.slice(from - 80, from + 2));

/**
 * A formula touches a word only as an ending or with TeX in it.
 *
 *     '‸' "PATH=$PATH:$HOME" → 'PATH=\$PATH:\$HOME‸'
 *     '‸' "$A$B" → '\$A\$B‸'
 *     '‸' "the $n$th H$_2$O" → 'the $n$th H$_2$O‸'
 */
function isBetweenVariables({ before, text, after }: Surroundings): boolean {
  if (/^\$_|\\[a-z]|\^|\b[a-z]_/i.test(text)) return false;
  if (text.startsWith('$$')) return endsInWord.test(before);
  if (/^\$\p{L}\$$/u.test(text) && !endsInWord.test(before)) return /^\$[A-Z]\$[A-Z]/.test(text + after);
  return endsInWord.test(before) || /^[a-z_{(]/i.test(after) || /[/:@"]\$$/.test(text);
}

/**
 * Some keyboards make the backtick easier to find than the apostrophe.
 *
 *     '‸' "don`t, it`s" → 'don\`t, it\`s‸'
 */
const isBetweenApostrophes = ({ before, text, after }: Surroundings): boolean =>
  endsInWord.test(before) && startsWithWord.test(after) && !text.startsWith('``');

/**
 * Brackets are common in signatures and in code.
 *
 *     '‸' "Bo <bo@x.org>" → 'Bo \<bo@x.org>‸'
 *     '‸' "list[0](x)" → 'list\[0](x)‸'
 *     '‸' "if [[ -f a ]]" → 'if \[[ -f a ]]‸'
 *     '‸' "grep ^[a-z]" → 'grep \^[a-z]‸'
 */
function isPlainBracket(name: string, { before, text }: Surroundings, isMarkdown: boolean): boolean {
  if (name === 'Autolink')
    return !isMarkdown && (text.includes(':') ? !/:\/\/|^<(?:mailto|tel):/.test(text) : /\S/.test(before));
  if (name === 'Link') return !isMarkdown && endsInWord.test(before) && /^\[[!-~]*\]\(\w*\)$/.test(text);
  if (name === 'NoteLink') return /^\[\[ .* \]\]$/.test(text);
  return name === 'InlineFootnote' && /a-z|A-Z|0-9/.test(text) && !/\s/.test(text);
}

const reach = 3;

/** Other formatting counts as the edge of a word, but an escaped symbol does not. */
function surroundingsOf(node: SyntaxNode, note: ParsedNote, outer: TextRange, inner: TextRange): Surroundings {
  const { prevSibling, nextSibling, parent } = node;
  const start = (prevSibling?.name === 'Escape' ? null : prevSibling?.to) ?? parent?.from ?? 0;
  const end = nextSibling?.from ?? parent?.to ?? node.to;
  return {
    before: note.slice(Math.max(start, outer.from - reach), outer.from),
    text: note.textOf(inner),
    after: note.slice(outer.to, Math.min(end, outer.to + reach)),
  };
}

/** Returns the run of equal characters around a position, within the given bounds. */
function runAround(at: number, start: number, end: number, note: ParsedNote): TextRange {
  const isSame = (position: number): boolean => note.slice(position, position + 1) === note.slice(at, at + 1);
  let from = at;
  let to = at + 1;
  while (from > start && isSame(from - 1)) from -= 1;
  while (to < end && isSame(to)) to += 1;
  return { from, to };
}

const positionsIn = ({ from, to }: TextRange): number[] =>
  Array.from({ length: to - from }, (_, index) => from + index);
