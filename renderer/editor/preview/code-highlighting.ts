import { LanguageDescription } from '@codemirror/language';
import type { Language } from '@codemirror/language';
import { Decoration } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { classHighlighter, highlightTree } from '@lezer/highlight';
import type { Preview } from './preview.ts';

/** Longer blocks aren't highlighted, because a block is reparsed on every edit. */
const longest = 20_000;

/**
 * Syntax-highlights a fenced code block. The Markdown parser leaves code as plain text, so off-screen blocks cost
 * nothing.
 */
export function highlightCode(code: SyntaxNode, preview: Preview): void {
  const info = code.getChild('CodeInfo');
  if (info === null || code.to - code.from > longest) return;
  const language = languageNamed(preview.doc.sliceString(info.from, info.to), preview);
  if (language === null) return;
  // Replace any enclosing quote marks with spaces, to preserve positions.
  const start = code.getChild('CodeText')?.from ?? code.to;
  let text = '';
  for (const line of code.getChildren('CodeText')) text = text.padEnd(line.from - start) + preview.note.textOf(line);
  for (const { from, to, classes } of coloursOf(text, language)) {
    preview.add(markOf(classes), start + from, start + to);
  }
}

interface Colour {
  readonly from: number;
  readonly to: number;
  readonly classes: string;
}

/** Recent results, so that typing elsewhere in the note doesn't reparse the code. */
const cache = new Map<string, readonly Colour[]>();
const cached = 50;

function coloursOf(text: string, language: Language): readonly Colour[] {
  const key = `${language.name} ${text}`;
  const known = cache.get(key);
  if (known !== undefined) return known;
  const colours: Colour[] = [];
  highlightTree(language.parser.parse(text), classHighlighter, (from, to, classes) => {
    colours.push({ from, to, classes });
  });
  cache.set(key, colours);
  for (const oldest of cache.keys()) if (cache.size > cached) cache.delete(oldest);
  return colours;
}

/** Null until a note has code, so that the visitor page starts without the list. */
let languages: readonly LanguageDescription[] | null = null;

async function loadLanguages(): Promise<void> {
  ({ languages } = await import('@codemirror/language-data'));
}

/** Returns null if the language is unknown or still loading. */
function languageNamed(info: string, preview: Preview): Language | null {
  if (languages === null) {
    preview.repeatAfter(loadLanguages());
    return null;
  }
  const [name = ''] = info.split(/[\s{,]/);
  const description = LanguageDescription.matchLanguageName(languages, name, true);
  if (description !== null && description.support === undefined) preview.repeatAfter(description.load());
  return description?.support?.language ?? null;
}

const marks = new Map<string, Decoration>();

function markOf(classes: string): Decoration {
  const known = marks.get(classes) ?? Decoration.mark({ class: classes });
  marks.set(classes, known);
  return known;
}
