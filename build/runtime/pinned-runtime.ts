/** Finds or downloads the Electron version pinned in package.json. */
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { mkdir, mkdtempDisposable, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { cacheDirectory, pinnedElectronVersion, projectDirectory, run } from '../project.ts';
import { directorySize, withProgress } from './download-progress.ts';
import { proxyVariables } from './npm-proxy.ts';

/** The download is aborted after this long without progress. A slow download is allowed to continue. */
const stallLimitMs = 20_000;
/** How long a failure is cached, so that later launches can use the fallback runtime without waiting again. */
const retryAfterMs = 60 * 60 * 1000;

/** Raftpad's npm package has no dependencies and may be owned by root, so it keeps Electron in the cache. */
const isCheckout = existsSync(path.join(projectDirectory, 'node_modules', 'electron'));
const packageRoot = isCheckout ? projectDirectory : path.join(cacheDirectory(), `electron-${pinnedElectronVersion}`);
const packageDirectory = path.join(packageRoot, 'node_modules', 'electron');
const distDirectory = path.join(packageDirectory, 'dist');

export function executableName(platform: NodeJS.Platform): string {
  if (platform === 'win32') return 'electron.exe';
  return platform === 'darwin' ? 'Electron.app/Contents/MacOS/Electron' : 'electron';
}

/** Returns the runtime folder, or null if it is missing, incomplete or of another version. */
export function findPinned(): string | null {
  try {
    // Electron's installer writes path.txt last. If it is missing, the installation was interrupted.
    readFileSync(path.join(packageDirectory, 'path.txt'));
    const version = readFileSync(path.join(distDirectory, 'version'), 'utf8').trim().replace(/^v/, '');
    const complete = existsSync(path.join(distDirectory, executableName(process.platform)));
    return version === pinnedElectronVersion && complete ? distDirectory : null;
  } catch {
    return null;
  }
}

/** Returns the error if a download from the current mirror failed less than `retryAfterMs` ago. */
export async function recentFailure(): Promise<string | null> {
  try {
    const { mtimeMs } = await stat(failureFile());
    const ageMs = Date.now() - mtimeMs;
    if (ageMs < 0 || ageMs > retryAfterMs) return null;
    const reason = await readFile(failureFile(), 'utf8');
    return `${reason}, ${Math.ceil(ageMs / 60_000)} min ago; delete ${failureFile()} to retry now`;
  } catch {
    return null;
  }
}

/** Runs Electron's installer. Returns an error message, or null on success. */
export async function downloadPinned(): Promise<string | null> {
  console.error(`Downloading Electron ${pinnedElectronVersion}, once …`);
  await mkdir(cacheDirectory(), { recursive: true });
  await using temporary = await mkdtempDisposable(path.join(cacheDirectory(), 'download-'));
  const proxy = await proxyVariables();
  const failure =
    (await fetchInstaller(temporary.path)) ??
    (await withProgress(temporary.path, () => install(temporary.path, proxy)));
  if (failure === null) await rm(failureFile(), { force: true });
  else await writeFile(failureFile(), failure);
  return failure;
}

/**
 * Installs the `electron` package, which contains only the installer and its checksums. Returns an error message, or
 * null.
 */
async function fetchInstaller(temporary: string): Promise<string | null> {
  if (existsSync(packageDirectory)) return null;
  const folder = path.join(temporary, 'package');
  await mkdir(folder);
  const options = '--prefix . --global=false --ignore-scripts --no-audit --no-fund --loglevel=error --fetch-retries=1';
  // On Windows, npm needs a shell.
  const status = await run(`npm install ${options} electron@${pinnedElectronVersion}`, [], {
    cwd: folder,
    shell: true,
  });
  if (status !== 0) return 'npm could not fetch its installer';
  await rename(folder, packageRoot).catch((error: unknown) => {
    // Another process may have got there first.
    if (!existsSync(packageDirectory)) throw error;
  });
  return null;
}

function install(temporary: string, proxy: NodeJS.ProcessEnv): Promise<string | null> {
  return new Promise((resolve) => {
    // The installer downloads into the temporary folder. Give it a separate one, whose size shows the progress.
    const env = { ...process.env, ...proxy, TMPDIR: temporary, TEMP: temporary, TMP: temporary };
    const child = spawn(process.execPath, [path.join(packageDirectory, 'install.js')], {
      env,
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    let errors = '';
    child.stderr.setEncoding('utf8').on('data', (chunk: string) => (errors = (errors + chunk).slice(-10_000)));

    let lastBytes = 0;
    let lastProgressMs = Date.now();
    let settled = false;
    const finish = (failure: string | null): void => {
      if (settled) return;
      settled = true;
      clearInterval(watch);
      resolve(failure);
    };
    const watch = setInterval(() => {
      void Promise.all([directorySize(temporary), directorySize(distDirectory)]).then(([downloaded, unpacked]) => {
        if (downloaded + unpacked !== lastBytes) lastProgressMs = Date.now();
        lastBytes = downloaded + unpacked;
        if (Date.now() - lastProgressMs < stallLimitMs) return;
        child.kill('SIGKILL');
        finish(`no data for ${stallLimitMs / 1000} s`);
      });
    }, 500);
    child.once('error', (error) => finish(error.message));
    child.once('close', (code) => finish(code === 0 ? null : errorMessage(errors)));
  });
}

/** Extracts the error message from the installer's stack trace. */
function errorMessage(stack: string): string {
  if (stack.includes('fetch failed')) return 'the release page cannot be reached';
  const line = stack.split('\n').find((text) => /^\w*Error\b/.test(text.trim()));
  return line?.trim() ?? 'the installer failed';
}

/** Each mirror and proxy has its own file. npm passes its settings on as variables too. */
function failureFile(): string {
  const mirrors = Object.entries(process.env).filter(([name]) => /(electron_mirror|proxy)$/i.test(name));
  const suffix =
    mirrors.length === 0 ? '' : `-${createHash('sha256').update(mirrors.join()).digest('hex').slice(0, 8)}`;
  return path.join(cacheDirectory(), `electron-${pinnedElectronVersion}-unreachable${suffix}`);
}
