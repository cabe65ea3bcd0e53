/**
 * `node test/mutations/regressions/draw.ts AREA`: lists an area's commits in the order in which to undo their fixes.
 * Drawing them keeps the set from favouring bugs that the tests are known to catch.
 *
 * A candidate is a commit up to release 0.11 that is not a merge, and changes at most three files of the product, not
 * counting its strings. It belongs to the first area in which it changes a file. Take the candidates from the top, and
 * pass over one for only two reasons, which the area's file records:
 *
 * - It fixes no bug. Features, refactorings, docs and gains in speed or size do not count.
 * - The behaviour that it fixed no longer exists.
 *
 * If a commit fixes several bugs, undo the first that its message names.
 */
import { execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { projectDirectory, runScript, ScriptError } from '../../../build/project.ts';
import { regressions, type regressionsByArea } from './all.ts';

const seed = 1;
const lastCommit = '29eec7ef7';
const maxFiles = 3;
const productFile = /^(src|electron|renderer(?!\/i18n))\/.*\.(ts|svelte|css)$/;
const areas: Record<keyof typeof regressionsByArea, RegExp> = {
  backups: /backup|^src\/import-export\/restore\//i,
  sharing: /^src\/visitor|^renderer\/visitor-page\/|\/sharing\//,
  merging: /^src\/merge\//,
  editor: /^renderer\/editor\/|^src\/markdown\/typing\//,
  screens: /^renderer\/(screens|review|state|ui)\//,
};

interface Commit {
  readonly id: string;
  readonly subject: string;
  readonly productFiles: readonly string[];
}

await runScript(() => {
  const [area = ''] = process.argv.slice(2);
  if (!Object.hasOwn(areas, area)) throw new ScriptError(`Name an area: ${Object.keys(areas).join(', ')}.`);
  const rankOf = ({ id }: Commit): string => hash('sha256', `${seed} ${id}`);
  const candidates = history().filter((commit) => commit.productFiles.length <= maxFiles && areaOf(commit) === area);
  for (const { id, subject } of candidates.toSorted((a, b) => (rankOf(a) < rankOf(b) ? -1 : 1))) {
    const isPlanted = regressions.some(({ commit }) => id.startsWith(commit));
    console.log(`${isPlanted ? 'planted' : '       '} ${id.slice(0, 9)} ${subject}`);
  }
  return Promise.resolve(0);
});

function history(): Commit[] {
  const args = ['log', '--no-merges', '--no-renames', '--name-only', '--format=%x00%H%n%s', lastCommit];
  const [, ...entries] = execFileSync('git', args, {
    cwd: projectDirectory,
    encoding: 'utf8',
    maxBuffer: Infinity,
  }).split('\0');
  return entries.map((entry) => {
    const [id = '', subject = '', ...files] = entry.split('\n');
    return { id, subject, productFiles: files.filter((file) => productFile.test(file)) };
  });
}

function areaOf({ productFiles }: Commit): string | undefined {
  return Object.entries(areas).find(([, pattern]) => productFiles.some((file) => pattern.test(file)))?.[0];
}
