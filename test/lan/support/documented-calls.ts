/** Finds the `raftpad` command lines in a documentation page. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { projectDirectory } from '../../../build/project.ts';

/** One argument, up to a comment, a redirection or the next command. */
const word = String.raw`(?:"[^"]*"|'[^']*'|[^\s"'#;|&<>]+)`;
const call = new RegExp(String.raw`(?<![\w/=-])raftpad(?![\w/:.-])(?: +${word})*`, 'g');
/** In these lines, `raftpad` is an account, a folder or a unit. */
const administration = /useradd|systemctl|journalctl|StateDirectory/;
/** Matches `NOTE`, `WORD…` and `'raftpad://join/…'`. */
const placeholder = /^[A-Z]+$|…/;

/** Returns the calls in blocks of code, in sentences and in tables. */
export function callsIn(markdown: string): string[] {
  const parts = markdown.split(/^```.*$/m);
  const codeLines = parts.filter((_, at) => at % 2 === 1).flatMap((block) => block.split('\n'));
  const prose = parts.filter((_, at) => at % 2 === 0).join('\n');
  const lines = [...codeLines, ...codeIn(prose), ...prose.split('\n\n').flatMap(callsInTable)];
  const calls = lines.filter((line) => !administration.test(line)).flatMap((line) => line.match(call) ?? []);
  // A column heading such as `raftpad share …` is not a call.
  return [...new Set(calls)].filter((each) => !each.endsWith(' …'));
}

/** Returns the calls on a page in `docs/` that are not a prefix of any typed line. */
export function untestedCalls(page: string, typed: readonly string[]): string[] {
  const calls = callsIn(readFileSync(path.join(projectDirectory, 'docs', page), 'utf8'));
  return calls.filter((each) => !typed.some((line) => beginsWith(line, each)));
}

/** A placeholder matches any argument except an option. Optional parts in brackets must be present too. */
export function beginsWith(line: string, documented: string): boolean {
  const typed = wordsOf(line);
  return wordsOf(documented.replace(/[[\]]/g, '')).every((expected, at) =>
    placeholder.test(expected) ? /^[^-]/.test(typed[at] ?? '') : typed[at] === expected,
  );
}

/** In a column with the heading `raftpad share …`, the cell `--list` means `raftpad share --list`. */
function callsInTable(paragraph: string): string[] {
  const [headings = [], ...rows] = paragraph
    .trim()
    .split('\n')
    .map((line) => line.split('|'));
  return headings.flatMap((heading, column) => {
    const start = /`(raftpad.*) …`/.exec(heading)?.[1];
    if (start === undefined) return [];
    return rows.flatMap((cells) => codeIn(cells[column] ?? '')).map((rest) => `${start} ${rest}`);
  });
}

const codeIn = (text: string): string[] => [...text.matchAll(/`([^`]+)`/g)].map(([, code = '']) => code);

const wordsOf = (line: string): string[] => line.match(new RegExp(word, 'g')) ?? [];
