import { existsSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { projectDirectory } from '../../build/project.ts';
import { affectedTests, bundleEntries } from '../../build/test-runs/affected-tests.ts';
import { desktopAreas, writingTogether } from '../../build/test-runs/desktop-areas.ts';
import { allDesktopFiles } from '../../build/test-runs/files.ts';

const sources = new Map(
  Object.entries({
    'build/member-entry.ts': `import '../src/search/index.ts';`,
    'src/search/index.ts': `import { fold } from './fold.ts';\nimport type {\n  Hit,\n} from './types.ts';`,
    'src/search/fold.ts': '',
    'src/search/types.ts': '',
    'test/support/members/harness.ts': `const bundle = join(import.meta.dirname, '../../../out/member.cjs');`,
    'test/search/fold.test.ts': `const { fold } = await import('../../src/search/fold.ts');`,
    'test/member/start.test.ts': `import { Laptops } from '../support/members/harness.ts';`,
    'test/simulation/planted.test.ts': 'read(new URL(`../../src/raft/${file}`, import.meta.url));',
    'test/docs/limits.test.ts': '',
    'test/installers/signing.test.ts': `read(join(projectDirectory, '.github', 'workflows', 'release.yml'));`,
    'test/desktop/lab/practice.test.ts': `import '../support/lesson.ts';`,
    'test/desktop/notes/search.test.ts': `import { Laptops } from '../../support/members/harness.ts';`,
    'test/desktop/support/lesson.ts': '',
    [writingTogether]: '',
  }),
);
const tests = [...sources.keys()].filter((file) => file.endsWith('.test.ts'));

it.each([
  ['a test', 'test/search/fold.test.ts', ['fold']],
  ["a part of the member's bundle", 'src/search/fold.ts', ['fold', 'start', 'search', 'writing-together']],
  ['a file that is imported only for its types', 'src/search/types.ts', ['search', 'writing-together']],
  ['a file in a folder that a test reads', 'src/raft/vote.ts', ['planted', 'practice', 'writing-together']],
  ['a screen', 'renderer/lab/Stage.svelte', ['practice', 'writing-together']],
  ['a control of every screen', 'renderer/ui/Icon.svelte', ['practice', 'search', 'writing-together']],
  ['a helper of one desktop test', 'test/desktop/support/lesson.ts', ['practice']],
  ['a helper of several levels', 'test/support/members/harness.ts', ['start', 'search']],
  ['a fixture', 'test/member/fixtures/log.bin', ['start']],
  ['a page of the docs', 'docs/limits.md', ['limits']],
  ['a file that a test names', '.github/workflows/release.yml', ['signing']],
  ['a file that no test names', '.github/workflows/lab.yml', []],
  ['the runner of a level', 'build/test-desktop.ts', ['practice', 'search', 'writing-together']],
])('a change to %s selects its tests', (_, changed, expected) => {
  const names = affectedTests([changed], tests, sources).map((file) => path.basename(file, '.test.ts'));
  expect(names).toEqual(expected);
});

it('a new version of a package selects every test', () => {
  expect(affectedTests(['package-lock.json'], tests, sources)).toEqual(tests);
});

it('every area and bundle entry exists, and every desktop test has an area', () => {
  const named = [...Object.values(desktopAreas), ...Object.values(bundleEntries)].flat();
  expect(named.filter((each) => !existsSync(path.join(projectDirectory, each)))).toEqual([]);
  const folders = new Set(allDesktopFiles().map((file) => `${path.posix.dirname(file)}/`));
  expect([...folders]).toEqual(Object.keys(desktopAreas));
});
