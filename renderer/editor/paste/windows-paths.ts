/** Markdown reads the backslashes in `\\nas\team\_archive` as escapes. As inline code, a path is shown, found and copied unchanged. */
import { allows } from '../../../src/markdown/node-kinds.ts';
import { ParsedNote } from '../../../src/markdown/parsed-note.ts';
import { VisibleText } from '../../../src/markdown/visible-text.ts';

const letter = String.raw`[^\s\\/:*?"<>|\x60，。；：“”]`;
const word = String.raw`[\p{L}\p{N}_.$-]{1,255}`;
const roots = [
  String.raw`(?<![a-z\d])(?:\\\\[?.]\\)?[a-z]:`,
  String.raw`\\\\(?:\?|${word})`,
  String.raw`%\w{1,64}%`,
  String.raw`(?<![^\s"(])(?:\.\.?|~)`,
  // A backslash before a letter is not an escape, which distinguishes a relative path from `snake\_case`.
  String.raw`(?<![^\s"(])[\w.-]{1,255}(?=(?:\\${word}){0,32}\\[\p{L}\p{N}])`,
];
/** Path segments can contain spaces, but we only allow them in the last one if it has an extension. */
const spacedName = `${letter}{1,255}(?: ${letter}{1,255}){0,8}`;
const lastName = String.raw`(?:${spacedName}?\.[a-z\d]{1,5}\b(?!\.\w)|\*(?:\.[\w*]+)?|${letter}{1,255}(?<![.,;!]))`;
const path = new RegExp(
  String.raw`(?<!\\)(?:(?:${roots.join('|')})\\(?:${spacedName}\\)*${lastName}?|(?<![^\s"(])\\\\${word})`,
  'giu',
);

/** Wraps each Windows path in backticks if Markdown would otherwise change it. */
export function escapeWindowsPaths(text: string): string {
  if (!text.includes('\\')) return text;
  const { tree } = ParsedNote.of(text);
  return text.replace(path, (found: string, from: number) => {
    // A match stops at a doubled backslash, which shows that the path is escaped already.
    const isEscaped = text.charAt(from + found.length) === '\\';
    if (isEscaped || !allows(tree.resolveInner(from), 'formats')) return found;
    const isIntact = !found.endsWith('\\') && new VisibleText(ParsedNote.of(found)).text === found;
    return isIntact ? found : `\`${found}\``;
  });
}
