/** Where members on this computer store their data. */
import { readdirSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { groupFolders } from '../../api/shell/groups.ts';

/** The folder of the systemd service in `docs/command.md`. */
const serviceDirectory = '/var/lib/raftpad';

/** Returns the directory in `RAFTPAD_DATA_DIR`, or null if it is unset. */
export function directoryFromEnvironment(): string | null {
  const { RAFTPAD_DATA_DIR: named = '' } = process.env;
  return named === '' ? null : path.resolve(named);
}

/** The default for `raftpad member`. It is separate from the app's directories, so that both can run on one computer. */
export function defaultDataDirectory(): string {
  const { LOCALAPPDATA: localData = '' } = process.env;
  if (process.platform === 'darwin') return path.join(applicationData(), 'Raftpad Member');
  if (process.platform === 'win32' && localData !== '') return path.join(localData, 'Raftpad Member');
  return path.join(folderIn('XDG_DATA_HOME', '.local', 'share'), 'raftpad', 'member');
}

/** Returns the folders in which a member may run: the headless member's, and one per group in each app profile. */
export function candidateDataDirectories(): string[] {
  const parent = applicationData();
  const profiles = namesIn(parent).filter((name) => /^Raftpad(-|$)/.test(name));
  const folders = [
    directoryFromEnvironment() ?? [],
    defaultDataDirectory(),
    process.platform === 'linux' ? serviceDirectory : [],
    ...profiles.map((profile) => groupFolders.map((group) => path.join(parent, profile, group))),
  ];
  return [...new Set(folders.flat())];
}

/** The folder that Electron calls `appData`. */
function applicationData(): string {
  if (process.platform === 'darwin') return path.join(homedir(), 'Library', 'Application Support');
  return process.platform === 'win32'
    ? folderIn('APPDATA', 'AppData', 'Roaming')
    : folderIn('XDG_CONFIG_HOME', '.config');
}

function folderIn(variable: string, ...belowHome: string[]): string {
  const named = process.env[variable] ?? '';
  return path.isAbsolute(named) ? named : path.join(homedir(), ...belowHome);
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return []; // a service account has no such folder
  }
}
