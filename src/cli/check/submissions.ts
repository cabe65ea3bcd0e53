/** Resolves the folder arguments of `raftpad check --each`. */
import { accessSync, constants, existsSync, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { CommandFailure } from '../shared/failure.ts';
import type { Terminal } from '../shared/terminal.ts';

const wildcard = /[*?]/;

/** Skips files, because a pattern such as `submissions/*` can match some. Throws CommandFailure. */
export function submissionFolders(patterns: readonly string[], terminal: Terminal): string[] {
  const folders: string[] = [];
  for (const pattern of patterns) {
    const matches = matchesOf(pattern);
    if (matches.length === 0)
      throw new CommandFailure('notFound', `The folder “${pattern}” does not exist. Nothing was checked.`);
    for (const each of matches) {
      if (statSync(each).isDirectory()) folders.push(each);
      else terminal.remark(`Skipped “${each}”, which is not a folder.`);
    }
  }
  if (folders.length === 0) throw new CommandFailure('usage', '--each needs at least one folder before the command.');
  return folders;
}

/** Returns true for `submissions/*`, `submissions/ana` and `submissions/list.txt`, but not for `python3` or `/bin/sh`. */
export function looksLikeSubmission(word: string): boolean {
  if (wildcard.test(word)) return true;
  return existsSync(word) && (statSync(word).isDirectory() || !isExecutable(word));
}

/** Expands `*` and `?` as `sh` does, because Windows shells leave that to the program. */
function matchesOf(pattern: string): string[] {
  if (existsSync(pattern)) return [pattern];
  if (!wildcard.test(pattern)) return [];
  const name = path.basename(pattern);
  return matchesOf(path.dirname(pattern))
    .filter((parent) => statSync(parent).isDirectory())
    .flatMap((parent) => namesLike(name, parent).map((each) => path.join(parent, each)))
    .filter((each) => existsSync(each));
}

function namesLike(pattern: string, folder: string): string[] {
  if (!wildcard.test(pattern)) return [pattern];
  const literal = pattern.replace(/[^*?]+/g, (text) => RegExp.escape(text));
  const source = literal.replaceAll('*', '.*').replaceAll('?', '.');
  const expression = new RegExp(`^${source}$`, process.platform === 'win32' ? 'iu' : 'u');
  const isHidden = (name: string): boolean => name.startsWith('.') && !pattern.startsWith('.');
  return readdirSync(folder)
    .filter((name) => expression.test(name) && !isHidden(name))
    .sort();
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
