/**
 * `npm run test:release [-- ARGUMENTS FOR VITEST]`: installs this checkout's packages on a fresh Debian 12, installs
 * the CLI with npm, and runs the member under Wine. Finally, lists the parts that this machine could not test.
 *
 * The tests read these environment variables:
 * - RAFTPAD_PACKAGES: the paths of the packages
 * - RAFTPAD_DEBIAN: the Debian root file system
 * - RAFTPAD_COMMANDS: the paths of the installed CLIs
 * - RAFTPAD_PROJECTS: projects that have installed the package as a dependency
 * - RAFTPAD_WINDOWS_NODE: the folder with Node.js for Windows and its Wine prefix
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { buildIfNeeded } from '../../build/build.ts';
import { describeRuntime, findElectronRuntime, type ElectronRuntime } from '../../build/runtime/electron-runtime.ts';
import { buildInstallers, buildUnpacked } from '../../build/installers/installers.ts';
import { buildDeb, buildRpm, type PackageSource } from '../../build/installers/linux-packages.ts';
import { projectDirectory, runScript, ScriptError } from '../../build/project.ts';
import { reportSkipped } from '../../build/test-runs/skipped.ts';
import { ensureSystemPackages } from '../../build/runtime/system-packages.ts';
import { runIsolated } from '../lan/support/isolated-run.ts';
import { debianImage } from './support/debian-image.ts';
import { installFromGit, installPacked } from './support/npm-installs.ts';
import { windowsNode } from './support/windows-node.ts';

const vitest = path.join(projectDirectory, 'node_modules', 'vitest', 'vitest.mjs');
/** These formats need no download, so a failure is never the fault of the machine. */
const requiredFormats = ['.deb', '.rpm', '.tar.gz'];

await runScript(async () => {
  if (process.platform !== 'linux' || process.getuid?.() !== 0)
    throw new ScriptError('The release tests install packages in a Debian of their own. Run them as root on Linux.');
  const runtime = await findElectronRuntime();
  console.log(describeRuntime(runtime));
  await ensureSystemPackages(runtime.executable, 'release');
  const npmFolder = await mkdtemp(path.join(tmpdir(), 'raftpad-npm-'));
  try {
    return await testRelease(runtime, npmFolder);
  } finally {
    await rm(npmFolder, { recursive: true, force: true });
  }
});

async function testRelease(runtime: ElectronRuntime, npmFolder: string): Promise<number> {
  await buildIfNeeded();
  const packed = await installPacked(npmFolder);
  // Setting up Debian and Wine is mostly waiting for downloads, so build the packages in parallel.
  const [{ packages, notRun }, fromGit, debian, windows] = await Promise.all([
    buildPackages(runtime),
    installFromGit(npmFolder),
    debianImage(),
    windowsNode(),
  ]);
  process.env['RAFTPAD_COMMANDS'] = JSON.stringify({
    'the git URL': fromGit.command,
    'the packed file': packed.command,
  });
  process.env['RAFTPAD_PROJECTS'] = JSON.stringify({
    'the git URL': fromGit.project,
    'the packed file': packed.project,
  });
  // The tests' isolated network cannot reach any server.
  process.env['ELECTRON_OVERRIDE_DIST_PATH'] = runtime.directory;
  notRun.push('the download of Electron by the command raftpad: the tests have no internet');
  process.env['RAFTPAD_PACKAGES'] = JSON.stringify(packages);
  process.env['RAFTPAD_DEBIAN'] = debian;
  process.env['RAFTPAD_WINDOWS_NODE'] = windows;

  const display = ['xvfb-run', '-a', '-s', '-screen 0 1920x1100x24 -ac'];
  const tests = [
    process.execPath,
    vitest,
    'run',
    '--config',
    'test/packaging/vitest.config.ts',
    ...process.argv.slice(2),
  ];
  const status = await runIsolated([...display, ...tests]);
  notRun.push('the dependencies of the .rpm: Debian does not register its libraries with rpm');
  for (const line of notRun) reportSkipped('A release test', `it cannot run here: ${line}`);
  return status;
}

interface BuiltPackages {
  /** The package paths by format, for the current version and the one it upgrades from. */
  readonly packages: Record<string, { readonly new: string; readonly old: string }>;
  readonly notRun: string[];
}

async function buildPackages(runtime: ElectronRuntime): Promise<BuiltPackages> {
  const unpacked = await buildUnpacked(runtime);
  // These packages are larger than those of a release, and must not replace them.
  const source = { ...unpacked, output: path.join(unpacked.output, 'for-tests'), compression: 1 };
  const built: BuiltPackages = { packages: {}, notRun: [] };
  for (const { name, outcome } of await buildInstallers(source, runtime)) {
    if ('file' in outcome)
      built.packages[name] = { new: outcome.file, old: await olderPackage(name, source, outcome.file) };
    else if (requiredFormats.includes(name)) throw new ScriptError(`The ${name} was not built: ${outcome.reason}`);
    else built.notRun.push(`${name}: ${outcome.reason}`);
  }
  return built;
}

/** The same app with a lower version number. Only package managers compare versions before an update. */
async function olderPackage(name: string, source: PackageSource, file: string): Promise<string> {
  const build = { '.deb': buildDeb, '.rpm': buildRpm }[name];
  return build === undefined ? file : await build({ ...source, version: '0.0.1' });
}
