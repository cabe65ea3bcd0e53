/** Finds missing system libraries, programs and fonts on Linux, and the Debian or Ubuntu packages that contain them. */
import { access } from 'node:fs/promises';
import { constants } from 'node:fs';
import path from 'node:path';
import { output, run, ScriptError } from '../project.ts';

/**
 * What the packages are needed for. A window needs libraries, LAN tests need network tools, and desktop tests need
 * both, plus a virtual display and sometimes a browser or a Chinese font. Release tests also need tools to build packages
 * and run them on other systems. Testing the installed package needs its dependencies and an X11 or Wayland desktop.
 */
export type PackagePurpose =
  | 'window'
  | 'tests'
  | 'lan'
  | 'release'
  | 'chinese'
  | 'browser'
  | 'other-browsers'
  | 'x11'
  | 'wayland';

/** The desktop on which the installed package is tested. */
export const displayServer = process.env['RAFTPAD_DISPLAY_SERVER'] === 'wayland' ? 'wayland' : 'x11';

/** Newest name first. Debian 13 and Ubuntu 24.04 renamed some packages. */
export const packagesByLibrary: Readonly<Record<string, readonly string[]>> = {
  'libgtk-3.so.0': ['libgtk-3-0t64', 'libgtk-3-0'],
  'libgdk-3.so.0': ['libgtk-3-0t64', 'libgtk-3-0'],
  'libnss3.so': ['libnss3'],
  'libnssutil3.so': ['libnss3'],
  'libsmime3.so': ['libnss3'],
  'libnspr4.so': ['libnspr4'],
  'libasound.so.2': ['libasound2t64', 'libasound2'],
  'libgbm.so.1': ['libgbm1'],
  'libdrm.so.2': ['libdrm2'],
  'libatk-1.0.so.0': ['libatk1.0-0t64', 'libatk1.0-0'],
  'libatk-bridge-2.0.so.0': ['libatk-bridge2.0-0t64', 'libatk-bridge2.0-0'],
  'libatspi.so.0': ['libatspi2.0-0t64', 'libatspi2.0-0'],
  'libcups.so.2': ['libcups2t64', 'libcups2'],
  'libglib-2.0.so.0': ['libglib2.0-0t64', 'libglib2.0-0'],
  'libgobject-2.0.so.0': ['libglib2.0-0t64', 'libglib2.0-0'],
  'libgio-2.0.so.0': ['libglib2.0-0t64', 'libglib2.0-0'],
  'libdbus-1.so.3': ['libdbus-1-3'],
  'libcairo.so.2': ['libcairo2'],
  'libpango-1.0.so.0': ['libpango-1.0-0'],
  'libxkbcommon.so.0': ['libxkbcommon0'],
  'libexpat.so.1': ['libexpat1'],
  'libudev.so.1': ['libudev1'],
  'libX11.so.6': ['libx11-6'],
  'libX11-xcb.so.1': ['libx11-xcb1'],
  'libxcb.so.1': ['libxcb1'],
  'libXcomposite.so.1': ['libxcomposite1'],
  'libXdamage.so.1': ['libxdamage1'],
  'libXext.so.6': ['libxext6'],
  'libXfixes.so.3': ['libxfixes3'],
  'libXrandr.so.2': ['libxrandr2'],
  'libXss.so.1': ['libxss1'],
  'libXtst.so.6': ['libxtst6'],
  'libnotify.so.4': ['libnotify4'],
};
/** Libraries that Electron loads at run time, so `ldd` does not list them. */
const loadedLater = ['libgtk-3.so.0', 'libX11-xcb.so.1'];

const packagesOfProgram: Readonly<Record<string, readonly string[]>> = {
  Xvfb: ['xvfb'],
  'xvfb-run': ['xvfb'],
  xauth: ['xauth'],
  'fc-list': ['fontconfig'],
  ip: ['iproute2'],
  unshare: ['util-linux'],
  nsenter: ['util-linux'],
  nft: ['nftables'],
  debootstrap: ['debootstrap'],
  rpmbuild: ['rpm'],
  wineboot: ['wine'],
  firefox: ['firefox-esr'],
  WebKitWebDriver: ['webkit2gtk-driver'],
  'dbus-run-session': ['dbus'],
  'update-desktop-database': ['desktop-file-utils'],
  gio: ['libglib2.0-bin'],
  'xdg-open': ['xdg-utils'],
  'wl-copy': ['wl-clipboard'],
};
const sessionPrograms = ['dbus-run-session', 'update-desktop-database', 'gio', 'xdg-open'];
const testPrograms = ['Xvfb', 'xvfb-run', 'xauth', 'ip', 'unshare', 'nsenter', 'nft'];
const programsFor: Readonly<Record<PackagePurpose, readonly string[]>> = {
  window: [],
  tests: testPrograms,
  chinese: ['fc-list'],
  browser: ['chromium-headless-shell'],
  'other-browsers': ['firefox', 'WebKitWebDriver'],
  x11: [...sessionPrograms, 'openbox', 'xdotool', 'xclip', 'scrot'],
  wayland: [...sessionPrograms, 'sway', 'wtype', 'wl-copy', 'grim'],
  lan: ['ip', 'unshare', 'nsenter', 'nft'],
  release: [...testPrograms, 'debootstrap', 'rpmbuild', 'wineboot'],
};

export interface MissingDependencies {
  readonly libraries: readonly string[];
  readonly programs: readonly string[];
  /** Debian's package names. */
  readonly fonts: readonly string[];
}

/**
 * Installs missing packages when running as root. Otherwise, throws an error with the command that installs them.
 *
 * @param electron the executable whose libraries are checked, or null to check only programs
 */
export async function ensureSystemPackages(electron: string | null, need: PackagePurpose): Promise<void> {
  if (process.platform !== 'linux') return;
  const missing = await findMissing(electron, need);
  if (namesOf(missing).length === 0) return;
  const what = `Missing on this system: ${namesOf(missing).join(', ')}.`;
  if (!(await isProgram('apt-get'))) {
    throw new ScriptError(`${what}\nInstall them with the package manager of your system and start again.`);
  }
  const root = process.getuid?.() === 0;
  if (root) {
    console.log(`${what} Installing them, because this is root.`);
    await apt(['update', '-q']);
  }
  const packages = await choosePackages(missing, isKnownToApt);
  const line = `apt-get install -y --no-install-recommends ${packages.join(' ')}`;
  if (!root) throw new ScriptError(`${what} Install them with\n\n  sudo ${line}\n\nand start again.`);
  console.log(`> ${line}`);
  await apt(line.split(' ').slice(1));
  const still = namesOf(await findMissing(electron, need));
  if (still.length > 0) throw new ScriptError(`Still missing after installing: ${still.join(', ')}.`);
}

function namesOf({ libraries, programs, fonts }: MissingDependencies): string[] {
  return [...libraries, ...programs, ...fonts];
}

/** Returns the packages to install, under the names that this OS release uses. */
export async function choosePackages(
  missing: MissingDependencies,
  isKnown: (name: string) => Promise<boolean>,
): Promise<string[]> {
  const chosen = new Set(missing.fonts);
  const choices = [
    ...missing.libraries.map((library) => packagesByLibrary[library] ?? []),
    ...missing.programs.map((program) => packagesOfProgram[program] ?? [program]),
  ];
  for (const names of choices) {
    const name = (await firstKnown(names, isKnown)) ?? names[names.length - 1];
    if (name !== undefined) chosen.add(name);
  }
  return [...chosen].sort();
}

/** Reads the missing libraries from the output of `ldd`. */
export function missingLibraries(ldd: string): string[] {
  const names = [...ldd.matchAll(/^\s*(\S+) => not found$/gm)].map((match) => match[1]);
  return [...new Set(names.filter((name) => name !== undefined))];
}

async function findMissing(electron: string | null, need: PackagePurpose): Promise<MissingDependencies> {
  const programs: string[] = [];
  for (const program of programsFor[need]) if (!(await isProgram(program))) programs.push(program);
  const unlisted = need === 'x11' || need === 'wayland' ? Object.keys(packagesByLibrary) : loadedLater;
  const libraries = electron === null ? [] : await findMissingLibraries(electron, unlisted);
  return { libraries, programs, fonts: need === 'chinese' ? await findMissingFonts() : [] };
}

/** Without a Chinese font, the layout checks would measure boxes, and the pictures would show them. */
async function findMissingFonts(): Promise<string[]> {
  const chinese = (await output('fc-list', [':lang=zh-cn'])) ?? '';
  return chinese.trim() === '' ? ['fonts-noto-cjk'] : [];
}

/** @param unlisted required libraries that `ldd` may not list */
async function findMissingLibraries(electron: string, unlisted: readonly string[]): Promise<string[]> {
  const linked = missingLibraries((await output('ldd', [electron])) ?? '');
  const cache = (await output('/sbin/ldconfig', ['-p'])) ?? '';
  const later = unlisted.filter((library) => !cache.includes(`${library} `));
  return [...new Set([...linked, ...later])];
}

async function firstKnown(
  names: readonly string[],
  isKnown: (name: string) => Promise<boolean>,
): Promise<string | null> {
  for (const name of names) if (await isKnown(name)) return name;
  return null;
}

/** Virtual packages have no candidate, and apt cannot install them by name. */
export async function isKnownToApt(name: string): Promise<boolean> {
  const policy = (await output('apt-cache', ['policy', name], { env: { ...process.env, LC_ALL: 'C' } })) ?? '';
  const candidate = /Candidate: (.*)/.exec(policy)?.[1];
  return candidate !== undefined && candidate !== '(none)';
}

async function apt(args: readonly string[]): Promise<void> {
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  // Wait for the lock, because a new machine is often busy installing updates.
  const status = await run('apt-get', ['-o', 'DPkg::Lock::Timeout=300', ...args], { env });
  if (status !== 0) throw new ScriptError(`apt-get ${args.join(' ')} failed with status ${status}.`);
}

async function isProgram(name: string): Promise<boolean> {
  // On Debian, `ip` is not on an ordinary user's PATH.
  const folders = [...(process.env['PATH'] ?? '').split(path.delimiter), '/usr/sbin', '/sbin'];
  for (const folder of folders) {
    const there = await access(path.join(folder, name), constants.X_OK).then(
      () => true,
      () => false,
    );
    if (there) return true;
  }
  return false;
}
