/** Finds what has changed in the checkout, and the tests of CI that this can affect. */
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { output, projectDirectory, ScriptError } from '../project.ts';
import { affectedTests, type Sources } from './affected-tests.ts';
import { testFiles } from './files.ts';

export interface Changes {
  /** Includes deleted and untracked files. */
  readonly files: readonly string[];
  readonly tests: readonly string[];
}

export async function changesSince(commit: string): Promise<Changes> {
  const git = (...args: string[]): Promise<string | null> => output('git', args, { cwd: projectDirectory });
  const tracked = await git('diff', '--name-only', '--no-renames', '-z', '--end-of-options', commit, '--');
  const untracked = await git('ls-files', '--others', '--exclude-standard', '-z');
  if (tracked === null || untracked === null) throw new ScriptError(`Git does not know the commit "${commit}".`);
  const files = (tracked + untracked).split('\0').slice(0, -1);
  return { files, tests: affectedTests(files, testFiles('test/**'), readSources()) };
}

export function readSources(): Sources {
  const files = globSync('{src,renderer,electron,build,test}/**/*.{ts,js,svelte}', { cwd: projectDirectory });
  return new Map(
    files.map((file) => [file.replaceAll(path.sep, '/'), readFileSync(path.join(projectDirectory, file), 'utf8')]),
  );
}
