/** Writes the text of a block, with its formats, links, pictures, formulas, footnotes and comments. */
import type { SyntaxNode } from '@lezer/common';
import { FootnoteReferenceRun, ImportedXmlComponent, Paragraph } from 'docx';
import { attachmentAt, imageAt, savedFileName } from '../../api/attachments/attachments.ts';
import { shownTypeOf } from '../../api/attachments/file-kinds.ts';
import { isFileName } from '../../markdown/captions.ts';
import { directionControls, directionOf, type Direction } from '../../markdown/direction.ts';
import { isGeneratedId, labelWithoutRemarks } from '../../markdown/exported-parts.ts';
import { elementOfTag } from '../../markdown/grammar/html-tags.ts';
import { imageNodes, isOneOf, isPlacedAt, nameOf, type NodeNameAt } from '../../markdown/node-kinds.ts';
import { isCriticMark } from '../../markdown/note-comments.ts';
import { isTag, linkTextOf } from '../../markdown/parsed-note.ts';
import { noteAtAddress } from '../../markdown/addresses.ts';
import type { VisibleText } from '../../markdown/visible-text.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import { equationOf } from './equations/equation.ts';
import type { OfficeMath } from './equations/omml.ts';
import type { NoteScope } from './note-scope.ts';
import { ParagraphContent } from './paragraph-content.ts';
import { paragraphChildrenOf, type ParagraphPiece } from './pieces.ts';
import { textRuns, xmlText, type HyperlinkTarget, type RunFormat } from './runs.ts';
import { colours, shadingOf, styleIds, textWidthTwips } from './styles.ts';

export interface TextContext {
  readonly direction: Direction;
  readonly format: RunFormat;
  /** The width available to pictures. */
  readonly roomTwips: number;
}

/** The effect of a node on the text within it. */
interface InlineSpan {
  readonly format?: RunFormat;
  /** Set if the text is omitted or replaced. */
  readonly isReplaced?: true;
  /** Set if the text is a file name. */
  readonly namesFile?: true;
  readonly end?: (() => void) | undefined;
}

const formats = {
  strong: { bold: true },
  em: { italics: true },
  del: { strike: true },
  u: { underline: {} },
  mark: { shading: shadingOf('F4E1BF') },
  kbd: { style: styleIds.code },
} as const satisfies Record<string, RunFormat>;

const formatsOfElements: Readonly<Partial<Record<string, RunFormat>>> = formats;
const plain: InlineSpan = {};
const replaced: InlineSpan = { isReplaced: true };
const small: RunFormat = { style: styleIds.small };

export class InlineWriter {
  readonly #scope: NoteScope;
  readonly #shown: VisibleText;
  readonly #setting: TextContext;
  readonly #content = new ParagraphContent();
  /** The remaining cut positions. */
  readonly #cuts: number[];
  /** The stack of open spans, each including the effects of its ancestors. */
  readonly #open: InlineSpan[];
  /** The end of the written text. */
  #written = 0;

  /** @param cuts the positions at which to split the output into separate lists of pieces, in ascending order */
  constructor(scope: NoteScope, shown: VisibleText, setting: TextContext, cuts: readonly number[] = []) {
    this.#scope = scope;
    this.#shown = shown;
    this.#setting = setting;
    this.#cuts = [...cuts];
    this.#open = [{ format: setting.format }];
  }

  /** Writes the given range of a node. Avoids recursion, because malicious input can nest deeply. */
  write(root: SyntaxNode, range: TextRange = root): ParagraphPiece[][] {
    this.#written = range.from;
    for (let child = root.firstChild; child !== null; child = child.nextSibling)
      child.cursor().iterate(
        ({ node }) => this.#enter(node),
        ({ to }) => this.#leave(to),
      );
    this.#writeText(range.to);
    return this.#content.stretches;
  }

  /** Returns false to skip the node's children and its `leave`. */
  #enter(node: SyntaxNode): boolean {
    const name = nameOf(node);
    if (isCriticMark(name)) return this.#criticMark(node);
    if (!isPlacedAt(name, 'inline') && name !== 'BlockFormula') return false;
    this.#writeText(node.from);
    const span = this.#spanOf(name, node);
    if (span === null) {
      this.#written = node.to;
      return false;
    }
    const outer = this.#open.at(-1) ?? plain;
    this.#open.push({ ...outer, end: undefined, ...span, format: { ...outer.format, ...span.format } });
    return true;
  }

  #leave(to: number): void {
    this.#writeText(to);
    this.#open.pop()?.end?.();
  }

  #writeText(to: number): void {
    while ((this.#cuts[0] ?? Infinity) <= to) {
      this.#writeUncut(this.#cuts.shift() ?? to);
      this.#content.cut();
    }
    this.#writeUncut(to);
  }

  #writeUncut(to: number): void {
    if (to <= this.#written) return;
    const { format = {}, isReplaced, namesFile } = this.#open.at(-1) ?? plain;
    const text = this.#shown.textOf({ from: this.#written, to });
    this.#written = to;
    if (!isReplaced) this.#content.addText(namesFile ? text.replace(directionControls, '') : text, format);
  }

  #criticMark({ name, from }: SyntaxNode): false {
    const { comments, lose } = this.#scope;
    if (comments === null && name === 'CriticComment') lose('comments');
    this.#writeText(from);
    for (const anchor of comments?.get(from) ?? []) this.#content.addAnchor(anchor);
    return false;
  }

  /** Writes whatever precedes a node's text. Returns null if none of the node's content belongs in this paragraph. */
  #spanOf(name: NodeNameAt<'inline'> | 'BlockFormula', node: SyntaxNode): InlineSpan | null {
    const { note, links, lose } = this.#scope;
    switch (name) {
      case 'Emphasis':
        return { format: formats.em };
      case 'StrongEmphasis':
        return { format: formats.strong };
      case 'Strikethrough':
        return { format: formats.del };
      case 'Highlight':
        return { format: formats.mark };
      case 'Subscript':
        return { format: { subScript: true, superScript: false } };
      case 'Superscript':
        return { format: { superScript: true, subScript: false } };
      case 'InlineCode':
        return { format: { style: styleIds.code } };
      case 'TaggedText':
        return { format: formatsOfElements[elementOfTag(note.textOf(node.firstChild ?? node))] ?? {} };
      case 'NoteTag':
        return isTag(node) ? { format: { color: colours.accent } } : plain;
      case 'BlockId':
        return isGeneratedId(note.textOf(node)) ? replaced : { format: small };
      case 'Comment':
        lose('remarks');
        return null;
      case 'Summary':
        return this.#ownLine({ format: formats.strong });
      case 'DetailsStart':
      case 'DetailsEnd':
        return this.#ownLine(plain);
      case 'InlineFormula':
        return this.#formula(node);
      case 'BlockFormula':
        this.#content.endLine();
        return { ...this.#formula(node), end: () => this.#content.endLine() };
      case 'FootnoteReference':
        return this.#footnoteReference(node);
      case 'InlineFootnote':
        return this.#inlineFootnote(node);
      case 'NoteLink': {
        const link = note.noteLinkOf(node);
        return link === null ? plain : this.#link(links.toNote(link));
      }
      case 'Link':
      case 'Reference':
      case 'Image':
      case 'ImageReference':
      case 'Autolink':
      case 'URL':
        return this.#linkOrImage(node);
      case 'Escape':
      case 'Entity':
      case 'LineBreak':
      case 'HardBreak':
      case 'HTMLTag':
      case 'CriticComment':
        return plain;
    }
  }

  #ownLine(span: InlineSpan): InlineSpan {
    this.#content.endLine();
    return { ...span, end: () => this.#content.endLine() };
  }

  #formula(node: SyntaxNode): InlineSpan {
    const tex = this.#scope.note.formulaOf(node);
    const equation = equationOf(xmlText(tex));
    if (equation === null) {
      this.#scope.lose('formulas');
      return { format: { style: styleIds.code } };
    }
    this.#scope.size.addElements(tex.length);
    this.#content.addObject(componentOf(equation), tex);
    return replaced;
  }

  /** A repeated reference shows the number of the footnote, and links to it. */
  #footnoteReference(node: SyntaxNode): InlineSpan {
    const { note, footnotes, links } = this.#scope;
    const definition = note.definitionOf(node);
    if (definition === null) return plain;
    const made = footnotes.madeAt(node.from);
    if (made !== undefined) {
      this.#footnoteNumber(made, node);
      return replaced;
    }
    const format = { style: styleIds.footnoteNumber };
    const link = this.#link(links.toNote({ title: '', heading: note.textOf(node) }));
    const number = footnotes.definedAt(definition.from);
    if (number === undefined) return { ...link, format };
    this.#content.addText(String(number), format);
    return { ...link, ...replaced };
  }

  /** Inside another footnote, the text stays inline, so this recurses at most once. */
  #inlineFootnote(node: SyntaxNode): InlineSpan | null {
    const { footnotes } = this.#scope;
    const number = footnotes.madeAt(node.from);
    if (number === undefined) return { format: small };
    const range = linkTextOf(node);
    const direction = directionOf(this.#shown.textOf(range)) ?? this.#setting.direction;
    const writer = new InlineWriter(this.#scope, this.#shown, { direction, format: {}, roomTwips: textWidthTwips });
    const pieces = writer.write(node, range).flat();
    const children = [...textRuns(' ', {}, direction), ...paragraphChildrenOf(pieces, direction, this.#scope)];
    footnotes.fill(number, [new Paragraph({ style: styleIds.footnote, bidirectional: direction === 'rtl', children })]);
    this.#footnoteNumber(number, node);
    return null;
  }

  #footnoteNumber(number: number, node: SyntaxNode): void {
    const { note, comments } = this.#scope;
    this.#content.addObject(new FootnoteReferenceRun(number), note.textOf(node));
    for (const anchor of comments?.get(node.from) ?? []) this.#content.addAnchor(anchor);
  }

  #linkOrImage(node: SyntaxNode): InlineSpan {
    const { note, links, lose } = this.#scope;
    const address = note.destinationOf(node)?.address;
    if (address === undefined) return plain;
    const isImage = isOneOf(node.name, imageNodes);
    const image = isImage ? imageAt(address) : null;
    if (image !== null) return this.#picture(node, image);
    const file = attachmentAt(address);
    if (file !== null) return this.#file(node, file);
    const place = noteAtAddress(address);
    if (place !== null) return this.#link(links.toNote(place));
    const target = links.toAddress(address);
    // Word would load a remote picture, which lets its server track the reader.
    if (isImage && target !== null) lose('web-pictures');
    return this.#link(target);
  }

  /** The description follows the picture, as in the editor. */
  #picture(node: SyntaxNode, name: string): InlineSpan {
    const { note, pictures, lose } = this.#scope;
    const description = labelWithoutRemarks(node, note);
    const { roomTwips } = this.#setting;
    const picture = pictures.image(name, { description, width: note.widthOf(node), roomTwips });
    if (typeof picture === 'string') {
      lose(picture);
      this.#content.addText('[🖼]', small);
    } else this.#content.addObject(picture, note.textOf(node));
    // Omit a caption that is just a file name, unless the picture is missing and the name helps to identify it.
    if (typeof picture !== 'string' && isFileName(description)) return replaced;
    return description.trim() === '' ? plain : this.#ownLine({ format: small });
  }

  /** Appends the file's type, because its label could be misleading. */
  #file(node: SyntaxNode, name: string): InlineSpan {
    this.#scope.lose('files');
    const type = shownTypeOf(savedFileName(name, this.#shown.textOf(node)));
    return { namesFile: true, end: () => this.#content.addText(` ${type}`, small) };
  }

  /** Word does not allow nested links. */
  #link(target: HyperlinkTarget | null): InlineSpan {
    if (target === null) this.#scope.lose('links');
    if (target === null || this.#content.isInLink) return plain;
    this.#content.beginLink(target);
    return { format: { style: styleIds.link }, end: () => this.#content.endLink() };
  }
}

function componentOf({ name, attributes, children }: OfficeMath): ImportedXmlComponent {
  const component = new ImportedXmlComponent(name, attributes);
  for (const child of children) component.push(typeof child === 'string' ? child : componentOf(child));
  return component;
}
