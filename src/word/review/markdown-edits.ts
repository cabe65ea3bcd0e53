import type { EditorState } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import { isOneOf, kindOf } from '../../markdown/node-kinds.ts';
import type { Run } from '../../markdown/writing/content.ts';
import type { PictureUrls } from '../../markdown/writing/write-runs.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { headlessEditor } from '../../markdown/typing/headless-editor.ts';
import { lineMarksAt } from '../../markdown/typing/line-marks.ts';
import { contains, subtractRanges } from '../../markdown/typing/nodes.ts';
import { adjoiningPairsAt, marksOf, pairsAround, innerRangeOf } from '../../markdown/typing/pairs.ts';
import { Rewrite } from '../../markdown/typing/rewrite.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import { noteExcerptAround } from './excerpts.ts';
import { replacementOf, segmentText, type FileText, type TrackedChange } from './file-text.ts';
import { linePrefixFor, splitIntoLines, writeFragment, writeLines, type NewLine } from './new-text.ts';
import { NoteText, rowNodes } from './note-text.ts';
import { endsLine, isWholeLines, toPlainText, withoutSpaces } from '../plain-text.ts';
import type { LineRole } from './segments.ts';

/** Translates tracked changes into edits of a note's Markdown. */
export class MarkdownEdits {
  readonly #note: NoteText;
  readonly #state: EditorState;
  readonly #file: FileText;
  readonly #pictures: PictureUrls;

  constructor(note: NoteText, file: FileText, pictures: PictureUrls) {
    this.#note = note;
    this.#state = headlessEditor(note.source, note.parsed.tree);
    this.#file = file;
    this.#pictures = pictures;
  }

  /**
   * Returns the Markdown edit for a change at `range` in the note's plain text, or null if the result would not match
   * what the reviewer saw.
   */
  editFor(change: TrackedChange, range: TextRange): Splice | null {
    const edit = this.#translate(change, range);
    return edit !== null && !this.#removesUnseenText(edit) && this.#isFaithful(edit, change) ? edit : null;
  }

  #translate(change: TrackedChange, range: TextRange): Splice | null {
    const { text, characters, source } = this.#note;
    const { runs, lines } = splitIntoLines(replacementOf(change));
    const first = characters[range.from - 1]?.block;
    const last = characters[range.to - 1]?.block;
    if (first === undefined || last === undefined) return this.#linesAtTop(lines);
    if (change.newRole !== undefined) {
      const { line, textFrom } = lineMarksAt(this.#state, first.from);
      return { from: line.from, to: textFrom, insert: linePrefixFor(change.newRole) };
    }
    const newLines = this.#linesAfter(first, change.role, lines);
    if (runs.length === 0 && isWholeLines(text, range) && first.name !== 'InlineFootnote')
      return this.#replaceBlocks(first, last, newLines.replace(/^\n(?:[> ]*\n)?/, ''));

    const replaced = this.#note.sourceOf(range);
    const [formula] = runs.length === 1 && lines.length === 0 ? runs : [];
    if (formula?.type === 'formula' && /^\$\$[^$]+\$\$$/.test(source.slice(replaced.from, replaced.to)))
      return { ...replaced, insert: `$$${formula.text}$$` };

    const isAppended = lines.length > 0 && endsLine(this.#file.text, change.to);
    const appended = isAppended ? this.#append(last, newLines, lines) : null;
    if (range.from === range.to && runs.length === 0 && appended !== null) return appended;
    const isInCode = [first, last].some((block) => kindOf(block).place === 'box');
    const joinsCells = [first, last].some(isRow) && /[\n\t]/.test(text.slice(range.from, range.to));
    if (isInCode || joinsCells) return null;
    const inline = this.#replaceText(change, range, runs, isAppended ? '' : newLines);
    if (inline === null || appended === null) return inline;
    const between = source.slice(inline.to, appended.from);
    return { from: inline.from, to: appended.to, insert: inline.insert + between + appended.insert };
  }

  #linesAfter(block: SyntaxNode, role: LineRole, lines: readonly NewLine[]): string {
    const { outer, marker, heading } = lineMarksAt(this.#state, block.from);
    return writeLines(lines, { role, marker, outer: heading.startsWith('[^') ? '    ' : outer }, this.#pictures);
  }

  #linesAtTop(lines: readonly NewLine[]): Splice | null {
    const block = this.#note.characters[0]?.block;
    if (block === undefined) return null;
    const { from } = this.#state.doc.lineAt(block.from);
    return { from, to: from, insert: `${this.#linesAfter(block, { type: 'rule' }, lines).trim()}\n\n` };
  }

  #append(block: SyntaxNode, markdown: string, lines: readonly NewLine[]): Splice {
    const end = block.name === 'TableHeader' ? (block.nextSibling ?? block).to : block.to;
    const { to } = this.#state.doc.lineAt(end);
    const isTight =
      lines.every(({ role }) => role.type === 'item' || role.type === 'row') && !markdown.startsWith('\n\n');
    const touchesNext = /^\n[ >]*[^\s>]/.test(this.#note.source.slice(to));
    return { from: to, to, insert: markdown.trimEnd() + (touchesNext && !isTight ? '\n' : '') };
  }

  /** Deleting blocks also deletes the smaller of the gaps around them, so that their neighbours remain separate. */
  #replaceBlocks(first: SyntaxNode, last: SyntaxNode, insert: string): Splice {
    const { source, characters } = this.#note;
    const { line, textFrom } = lineMarksAt(this.#state, first.from);
    const { from } = line;
    const { to } = this.#state.doc.lineAt(last.to);
    if (insert !== '') return { from, to, insert };
    const [before = ''] = /\n(?:[ >]*\n)*$/.exec(source.slice(Math.max(0, from - 100), from)) ?? [];
    const [after = ''] = /^\n(?:[ >]*\n)*(?=.)/.exec(source.slice(to)) ?? [];
    // No suggestion can begin before the marks of the first line.
    if (first.from === characters[0]?.block.from)
      return { from: textFrom, to: textFrom === from ? to + after.length : to, insert };
    if (after !== '' && after.length < before.length) return { from, to: to + after.length, insert };
    return { from: from - before.length, to, insert };
  }

  /** Like typing, this keeps pairs of marks balanced. New text goes inside them if it has its neighbour's formatting. */
  #replaceText(change: TrackedChange, range: TextRange, runs: readonly Run[], newLines: string): Splice | null {
    const emptyCell = newLines === '' ? this.#note.emptyCellAt(range) : null;
    if (emptyCell !== null) {
      const words = writeFragment(runs, this.#pictures, true).trim();
      return { ...emptyCell, insert: this.#note.source[emptyCell.from - 1] === '|' ? ` ${words}` : `${words} ` };
    }
    const { target, neighbour } = this.#targetOf(change, range, runs);
    const inherits = newLines === '' && hasFormatOf(neighbour, runs);
    const isLiteral = inherits && pairsAround(this.#state, target.from).at(-1)?.kind === 'code';
    const own = inherits ? runs.map((run) => withoutFormatOf(neighbour, run)) : runs;
    const isInCell = isRow(this.#note.characters[range.from - 1]?.block);
    const insert = isLiteral ? runs.map(toPlainText).join('') : writeFragment(own, this.#pictures, isInCell) + newLines;

    const excerpt = noteExcerptAround(this.#note, { ...target, insert });
    const state = headlessEditor(excerpt.source);
    const local = { from: target.from - excerpt.from, to: target.to - excerpt.from };
    const rewrite = new Rewrite(
      state,
      adjoiningPairsAt(state, local).filter((pair) => !contains(local, pair)),
    );
    rewrite.change(subtractRanges(local, rewrite.pairs.flatMap(marksOf)));
    rewrite.change({ from: local.from, insert });
    if (!inherits) rewrite.split({ from: local.from, to: local.from + insert.length });
    rewrite.tidy();
    rewrite.keepLabels();
    rewrite.repair('shrink');

    const { changes, doc } = rewrite;
    if (doc.eq(state.doc)) return null;
    let from = Infinity;
    let to = 0;
    changes.iterChangedRanges((start, end) => ([from, to] = [Math.min(from, start), end]));
    const replacement = doc.sliceString(from, to + doc.length - state.doc.length);
    return { from: excerpt.from + from, to: excerpt.from + to, insert: replacement };
  }

  /** Returns the source to replace, and the run of the file whose formatting applies there. */
  #targetOf(change: TrackedChange, range: TextRange, runs: readonly Run[]) {
    const { characters, text } = this.#note;
    const [left = null, right = null] = this.#file.runs.slice(change.from - 1, change.from + 1);
    const afterLeft = characters[range.from - 1]?.to ?? 0;
    if (range.from < range.to) {
      const source = this.#note.sourceOf(range);
      const joinsLines = text[range.from] === '\n';
      return joinsLines
        ? { target: { ...source, from: afterLeft }, neighbour: left }
        : { target: source, neighbour: right };
    }
    const shared = (run: Run | null): number => (run !== null && hasFormatOf(run, runs) ? formatOf(run).length : -1);
    const joinsRight = right !== null && (left === null || shared(right) > shared(left));
    const neighbour = joinsRight ? right : left;
    let at = joinsRight ? (characters[range.from]?.from ?? afterLeft) : afterLeft;
    // The file does not show every pair of the note as formatting: a link to another note is plain text, for example.
    for (const pair of pairsAround(this.#state, at).reverse()) {
      if (pair.kind !== 'unit' && shared(neighbour) > 0) break;
      if (at === innerRangeOf(pair).from) at = pair.from;
      else if (at === innerRangeOf(pair).to) at = pair.to;
    }
    return { target: { from: at, to: at }, neighbour };
  }

  /** Whether an edit removes remarks or link definitions, which the reviewer could not see. */
  #removesUnseenText({ from, to, insert }: Splice): boolean {
    const { parsed } = this.#note;
    let found = false;
    parsed.tree.iterate({
      from,
      to,
      enter(node) {
        const isUnseen = isOneOf(node.name, ['Comment', 'LinkReference']);
        found ||= isUnseen && contains({ from, to }, node) && !insert.includes(parsed.textOf(node));
      },
    });
    return found;
  }

  /**
   * Checks that an edit changes the visible text's length by the expected amount. Broken markup shows up as extra
   * characters, and accidental markup as missing ones.
   */
  #isFaithful(edit: Splice, change: TrackedChange): boolean {
    const shownLength = (source: string): number => withoutSpaces(new NoteText(source).text).length;
    const excerpt = noteExcerptAround(this.#note, edit);
    let growth = -withoutSpaces(this.#file.text.slice(change.from, change.to)).length;
    for (const segment of replacementOf(change)) {
      const footnote = segment.type === 'run' && segment.run.type === 'footnote' ? segment.run.text : null;
      growth += footnote === null ? withoutSpaces(segmentText(segment)).length : shownLength(footnote);
    }
    return shownLength(excerpt.edited) - shownLength(excerpt.source) === growth;
  }
}

const isRow = (block: SyntaxNode | undefined): boolean => isOneOf(block?.name, rowNodes);

function formatOf(run: Run | null): string[] {
  return run === null
    ? []
    : [...run.marks, ...(run.link === null ? [] : [run.link]), ...(run.type === 'code' ? ['code'] : [])];
}

const hasFormatOf = (neighbour: Run | null, runs: readonly Run[]): boolean =>
  runs.every((run) => formatOf(neighbour).every((format) => formatOf(run).includes(format)));

function withoutFormatOf(neighbour: Run | null, run: Run): Run {
  const marks = run.marks.filter((mark) => !formatOf(neighbour).includes(mark));
  return { ...run, marks, link: run.link === neighbour?.link ? null : run.link };
}
