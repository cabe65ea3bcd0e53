/** The steps of the quick run and of the slow run. Together they contain every test, which `test/build/steps.test.ts` checks. */
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectDirectory } from '../project.ts';

export type RunName = 'quick' | 'slow';

export interface Step {
  readonly title: string;
  /** A script of `package.json`. */
  readonly script: string;
  readonly args?: readonly string[];
  /** Returns the reason why this machine cannot run the step, or null. */
  readonly obstacle?: () => string | null;
}

export interface Stage {
  /** These steps run one after another. */
  readonly steps: readonly Step[];
  /** Runs at the same time as the others. Its output appears in one piece at its end. */
  readonly beside?: Step;
}

/** The beginnings of the paths of unit tests that start many members, or play many seeds. A new test belongs to the quick run. */
const slowUnitPaths = [
  'test/bench/',
  'test/command/group',
  'test/command/notes',
  'test/command/share',
  'test/check/command',
  'test/check/failures',
  'test/crash/',
  'test/docs/api-examples',
  'test/member/cluster/catalog/',
  'test/member/cluster/disk-failures',
  'test/member/cluster/divergence/',
  'test/member/cluster/drafts/',
  'test/member/cluster/editing/script-edits',
  'test/member/cluster/hostile-member',
  'test/member/cluster/images/',
  'test/member/cluster/membership/',
  'test/member/disk/',
  'test/member/files/backup',
  'test/member/files/mirror/',
  'test/member/lifecycle/',
  'test/member/monitoring/',
  'test/member/visitors/links',
  'test/member/visitors/port',
  'test/network/peers/',
  'test/notes/laptop/years',
  'test/renderer/lab/lessons/',
  'test/simulation/simulation',
  'test/virtual/',
];
const updatesFolder = 'test/releases/updates/';
const quickDesktopFiles = ['test/desktop/editor.test.ts', 'test/desktop/writing-together.test.ts'];
/** These run in a current Chromium as a Mac. In the slow run, Electron gets only their tests that need it. */
export const editorFiles = [
  'disturbances',
  'editor',
  'formatting',
  'hidden-text',
  'hostile-markdown',
  'images',
  'ordinary-text',
  'shared-editing',
  'undisturbed-writing',
  'writing-aids',
].map((name) => `test/desktop/${name}.test.ts`);
const quickLanFiles = ['test/lan/joining.test.ts'];

export function stagesOf(run: RunName): readonly Stage[] {
  return run === 'quick' ? quickStages() : slowStages();
}

const build: Step = { title: 'Build', script: 'build' };

// The unit, LAN and release tests often wait for timers or downloads, and the checks beside them use only the processor time that
// is left. Nothing runs beside the desktop tests, whose apps need both cores.

function quickStages(): Stage[] {
  const excluded = [...slowUnitPaths, updatesFolder].map(
    (start) => `--exclude=${start}${start.endsWith('/') ? '**' : '*'}`,
  );
  return [
    { steps: [build] },
    {
      steps: [
        { title: 'Quick unit tests, with the files of earlier releases', script: 'test:unit', args: excluded },
        { title: 'LAN test of joining', script: 'test:lan', args: quickLanFiles, obstacle: lanObstacle },
      ],
      beside: { title: 'Types, format and imports', script: 'typecheck', args: ['quick', '--low-priority'] },
    },
    { steps: [{ title: 'Desktop tests of the editor', script: 'test:desktop', args: quickDesktopFiles }] },
  ];
}

function slowStages(): Stage[] {
  const otherLanFiles = testFiles('test/lan/**').filter((file) => !quickLanFiles.includes(file));
  const slowDesktopFiles = testFiles('test/desktop').filter((file) => !quickDesktopFiles.includes(file));
  const otherDesktopFiles = slowDesktopFiles.filter((file) => !editorFiles.includes(file));
  const needingElectron = slowDesktopFiles.filter(
    (file) => editorFiles.includes(file) && /tags: \[?'electron'/.test(sourceOf(file)),
  );
  const unitFilters = [...slowUnitPaths, ...seededUnitFiles()];
  return [
    { steps: [build] },
    {
      steps: [
        { title: 'Slow unit tests, and all seeded ones with fresh seeds', script: 'test:unit', args: unitFilters },
        { title: 'Rolling updates from earlier releases', script: 'test:unit', args: [updatesFolder] },
        { title: 'All other LAN tests', script: 'test:lan', args: otherLanFiles, obstacle: lanObstacle },
        { title: 'Fresh installations, and the Windows API', script: 'test:release', obstacle: releaseObstacle },
      ],
      beside: { title: 'ESLint, dead code and the other checks', script: 'lint', args: ['slow', '--low-priority'] },
    },
    { steps: [{ title: 'All other desktop tests', script: 'test:desktop', args: otherDesktopFiles }] },
    {
      steps: [
        {
          title: 'The editor in a current Chromium, as a Mac',
          script: 'test:desktop',
          args: ['--mac', ...editorFiles],
        },
        {
          title: 'The tests of the editor that need Electron',
          script: 'test:desktop',
          args: ['--tags-filter=electron', ...needingElectron],
        },
        { title: 'Package', script: 'package' },
        { title: 'The packaged app', script: 'test:desktop', args: ['--packaged'] },
      ],
    },
  ];
}

/** Returns the test files in the folders of a pattern, with `/` on every system. */
export function testFiles(folders: string): string[] {
  const files = globSync(`${folders}/*.test.ts`, { cwd: projectDirectory });
  return files.map((file) => file.replaceAll(path.sep, '/')).sort();
}

/** Returns the unit tests that take seeds from `test/seeded-random.ts`, directly or through fast-check. */
function seededUnitFiles(): string[] {
  const isSeeded = (file: string): boolean => /\b(seeds|oneSeed)\(|'fast-check'/.test(sourceOf(file));
  return testFiles('test/**').filter((file) => !/^test\/(desktop|lan|release)\//.test(file) && isSeeded(file));
}

function sourceOf(file: string): string {
  return readFileSync(path.join(projectDirectory, file), 'utf8');
}

function lanObstacle(): string | null {
  return process.platform === 'linux' ? null : 'they need the network namespaces of Linux';
}

function releaseObstacle(): string | null {
  if (process.platform !== 'linux' || process.getuid?.() !== 0) return 'they need root on Linux';
  return process.env['CI'] === 'true' ? null : 'they install packages of the system, and so run only with CI=true';
}
