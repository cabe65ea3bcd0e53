/**
 * `npm run test:desktop [-- VITEST-ARGUMENTS]`: runs the desktop tests with real Electron. On Linux, each run has a
 * virtual display (Xvfb), a network with only a loopback interface, and its own process IDs.
 *
 * - `--packaged` runs the tests in `test/desktop/packaged/` against the app that `npm run package` created,
 *   or against the executable in RAFTPAD_INSTALLED_APP.
 * - `--chromium` runs the editor tests in the system's browser instead of Electron.
 * - `--mac` does the same, and makes the pages believe that they are on a Mac.
 * - `--pictures` takes the manual's screenshots instead of running tests.
 *
 * The tests read these variables: RAFTPAD_EXECUTABLE is the app, RAFTPAD_ARGUMENTS holds its first arguments as a JSON
 * array, RAFTPAD_MEMBER is the member bundle, and RAFTPAD_BROWSER is the browser, if any. RAFTPAD_PACKAGED is `true`
 * for a packaged app, RAFTPAD_IN_BROWSER if the app is the browser, and RAFTPAD_AS_MAC with `--mac`.
 */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { findBrowser, installOtherBrowsers } from './runtime/browser.ts';
import { appBundles, buildIfNeeded, servedPages } from './build.ts';
import { describeRuntime, findElectronRuntime } from './runtime/electron-runtime.ts';
import { prepareLaunch } from './runtime/launch.ts';
import { findAllOnPath, output, outputDirectory, projectDirectory, run, runScript, ScriptError } from './project.ts';
import { runInParallel, type Job } from './test-runs/jobs.ts';
import { costliestFirst, readCosts } from './test-runs/costs.ts';
import { reportSkipped, skippedStatus } from './test-runs/skipped.ts';
import { allDesktopFiles, editorFiles, otherBrowsersFile } from './test-runs/files.ts';
import { displayServer, ensureSystemPackages } from './runtime/system-packages.ts';

type Command = readonly [program: string, ...args: string[]];

/**
 * Tests often wait, so it takes three files to saturate two cores. Only on Linux does each get its own focus and
 * clipboard.
 */
const filesAtOnce = process.platform === 'linux' ? 3 : 1;

const vitest = path.join(projectDirectory, 'node_modules', 'vitest', 'vitest.mjs');
const virtualDesktop = path.join(projectDirectory, 'test', 'desktop', 'support', 'virtual-desktop.sh');

await runScript(async () => {
  const packaged = process.argv.includes('--packaged');
  const asMac = process.argv.includes('--mac');
  const inBrowser = asMac || process.argv.includes('--chromium');
  const passedOn = process.argv
    .slice(2)
    .filter((argument) => !['--packaged', '--chromium', '--mac'].includes(argument));
  const needsPages =
    !packaged && !inBrowser && (passedOn.length === 0 || passedOn.some((each) => /lab-page|visit/.test(each)));
  const browser = inBrowser || needsPages ? await findBrowser() : null;
  if (needsPages && (passedOn.length === 0 || passedOn.some((each) => otherBrowsersFile.includes(each))))
    await installOtherBrowsers();
  const app = inBrowser ? await browserApp(browser) : await electronApp(packaged);
  if (app === null) {
    reportSkipped('The editor in a current Chromium', 'this machine has neither Chromium nor Chrome');
    return skippedStatus;
  }
  await buildIfNeeded(needsPages ? [...appBundles, ...servedPages] : appBundles);
  const environment = {
    ...process.env,
    RAFTPAD_EXECUTABLE: app.executable,
    RAFTPAD_ARGUMENTS: JSON.stringify(app.args),
    RAFTPAD_MEMBER: path.join(outputDirectory, 'member.cjs'),
    RAFTPAD_BROWSER: browser ?? undefined,
    RAFTPAD_PACKAGED: String(packaged),
    RAFTPAD_IN_BROWSER: String(inBrowser),
    RAFTPAD_AS_MAC: String(asMac),
  };
  const takesPictures = passedOn.includes('--pictures');
  if (takesPictures || process.env['RAFTPAD_THOROUGH'] === 'true') await ensureSystemPackages(null, 'chinese');
  if (takesPictures) {
    const [program, ...args] = await isolated([process.execPath, 'test/desktop/pictures/main.ts']);
    return run(program, args, { env: environment });
  }
  const config = packaged ? 'test/desktop/packaged/vitest.config.ts' : 'test/desktop/vitest.config.ts';
  const options = ['--config', config, ...(inBrowser ? ['--tags-filter', '!electron'] : [])];
  const jobOf = async (selection: readonly string[]): Promise<Job> => {
    const [program, ...args] = await isolated([process.execPath, vitest, 'run', ...options, ...selection]);
    return { title: selection.join(' '), program, args, environment };
  };
  const files = passedOn.filter((each) => /^test\/desktop\/[\w/-]+\.test\.ts$/.test(each));
  const flags = passedOn.filter((each) => /^--[\w-]+=/.test(each));
  const isListOfFiles = files.length > 0 && files.length + flags.length === passedOn.length;
  if (packaged || (passedOn.length > 0 && !isListOfFiles)) {
    const { program, args } = await jobOf(passedOn);
    return run(program, args, { env: environment });
  }
  const allFiles = inBrowser ? editorFiles : allDesktopFiles();
  const chosen = costliestFirst(isListOfFiles ? files : allFiles, readCosts());
  const isLive = chosen.length === 1;
  const jobs = await Promise.all(chosen.map(async (file) => ({ ...(await jobOf([file, ...flags])), file, isLive })));
  return runInParallel(jobs, { atOnce: filesAtOnce, stopAtFirst: false });
});

interface App {
  readonly executable: string;
  readonly args: readonly string[];
}

async function browserApp(executable: string | null): Promise<App | null> {
  await ensureSystemPackages(null, 'tests');
  return executable === null ? null : { executable, args: [] };
}

async function electronApp(packaged: boolean): Promise<App> {
  const runtime = await findElectronRuntime();
  console.log(describeRuntime(runtime));
  await ensureSystemPackages(runtime.executable, 'tests');
  if (packaged && process.getuid?.() === 0 && findAllOnPath('apt-get').length > 0)
    await ensureSystemPackages(runtime.executable, displayServer);
  const { executable, args } = packaged
    ? { executable: process.env['RAFTPAD_INSTALLED_APP'] ?? packagedExecutable(), args: [] }
    : await prepareLaunch(runtime);
  // The tests run as root in their namespace, which Chromium only allows without its sandbox. Force X11, because on a
  // Wayland desktop Electron would ignore the virtual display.
  const forLinux = process.platform === 'linux' ? ['--no-sandbox', '--ozone-platform=x11'] : [];
  return { executable, args: [...new Set([...forLinux, ...args])] };
}

/** On Linux, wraps the command so that it runs with its own display, network, mounts and processes. */
async function isolated(command: Command): Promise<Command> {
  if (process.platform !== 'linux') return command;
  const namespaces = process.getuid?.() === 0 ? '-nmp' : '-rnmp';
  if ((await output('unshare', [namespaces, '--fork', '--mount-proc', 'true'])) === null) {
    throw new ScriptError(
      'The desktop tests need a network namespace, but this account may not create one.\n' +
        'Run them as root, or allow namespaces: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0',
    );
  }
  return ['sh', virtualDesktop, namespaces, ...command];
}

function packagedExecutable(): string {
  const places: Partial<Record<NodeJS.Platform, string[]>> = {
    linux: ['linux-unpacked/raftpad', 'linux-arm64-unpacked/raftpad'],
    darwin: ['mac-arm64/Raftpad.app/Contents/MacOS/Raftpad', 'mac/Raftpad.app/Contents/MacOS/Raftpad'],
    win32: ['win-unpacked/Raftpad.exe', 'win-arm64-unpacked/Raftpad.exe'],
  };
  const candidates = (places[process.platform] ?? []).map((place) => path.join(projectDirectory, 'dist', place));
  const found = candidates.find((candidate) => existsSync(candidate));
  if (found === undefined) throw new ScriptError('dist/ contains no packaged app. Run npm run package first.');
  return found;
}
