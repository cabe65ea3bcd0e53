/** Runs tests in throwaway copies of the project, so that a planted bug reaches the bundles but never the checkout. */
import { execFile } from 'node:child_process';
import { constants, cpSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { mkdtempDisposable, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { projectDirectory } from '../../build/project.ts';
import { mutate } from '../../src/simulation/mutations/mutation.ts';
import type { Regression, TestSelection } from './regressions/regression.ts';
import { resultOf, type TestResult } from './test-result.ts';

const notCopied = ['.git', '.cache', 'dist', 'node_modules', 'test-results'];

/** The project as it was when the first test ran. It is built once, so each copy rebuilds only the bundles that its bug is in. */
export class ProjectSnapshot implements AsyncDisposable {
  readonly #cleanUp = new AsyncDisposableStack();
  #folder: Promise<string> | undefined;

  /** Stops at the first test that fails. */
  async run({ file, title }: TestSelection, bug?: Regression): Promise<TestResult> {
    await using copy = await copyOf(await (this.#folder ??= this.#take()));
    if (bug !== undefined) {
      const source = path.join(copy.path, bug.file);
      await writeFile(source, mutate(await readFile(source, 'utf8'), bug));
    }
    const report = path.join(copy.path, 'report.json');
    const filter = title === undefined ? [] : [`--testNamePattern=${RegExp.escape(title)}`];
    const options = ['--bail=1', '--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
    const { output } = await runIn(copy.path, scriptFor(file), [file, ...filter, ...options]);
    return resultOf(await readFile(report, 'utf8').catch(() => null), output);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#cleanUp.disposeAsync();
  }

  async #take(): Promise<string> {
    const { path: folder } = this.#cleanUp.use(await copyOf(projectDirectory));
    const { hasFailed, output } = await runIn(folder, 'build', ['--command', '--if-needed']);
    if (hasFailed) throw new Error(`The project cannot be built:\n${output}`);
    return folder;
  }
}

async function copyOf(original: string): ReturnType<typeof mkdtempDisposable> {
  const copy = await mkdtempDisposable(path.join(tmpdir(), 'raftpad-mutation-'));
  const clone = (entry: string): void =>
    cpSync(path.join(original, entry), path.join(copy.path, entry), {
      recursive: true,
      mode: constants.COPYFILE_FICLONE,
    });
  for (const entry of readdirSync(original)) if (!notCopied.includes(entry)) clone(entry);

  // Link each package rather than the folder, in which Vite keeps its caches.
  const packages = path.join(projectDirectory, 'node_modules');
  mkdirSync(path.join(copy.path, 'node_modules'));
  for (const name of readdirSync(packages))
    if (name === '.bin' || !name.startsWith('.'))
      symlinkSync(path.join(packages, name), path.join(copy.path, 'node_modules', name), 'junction');
  clone('node_modules/.package-lock.json');
  return copy;
}

function scriptFor(file: string): string {
  const [, level = 'unit'] = /^test\/(desktop|lan)\//.exec(file) ?? [];
  return `test:${level}`;
}

function runIn(cwd: string, script: string, args: readonly string[]): Promise<{ hasFailed: boolean; output: string }> {
  // Use CI's scale and seeds even within the thorough run, and keep the intended failures out of that run's summary.
  const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('RAFTPAD_'));
  const env = { ...Object.fromEntries(inherited), RAFTPAD_SCREENS: 'failed' };
  return new Promise((resolve) => {
    execFile(
      process.execPath,
      ['--run', script, '--', ...args],
      { cwd, env, maxBuffer: Infinity },
      (error, stdout, stderr) => resolve({ hasFailed: error !== null, output: stdout + stderr }),
    );
  });
}
