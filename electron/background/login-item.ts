import path from 'node:path';
import { app } from 'electron';
import { appExecutable } from '../app-executable.ts';
import { profileFolder, type CommandLine } from '../profile.ts';
import { AutostartFile } from './autostart-file.ts';

/** Starts the app without a window. */
export const hiddenOption = '--hidden';

interface LoginItem {
  isOn(): boolean;
  /** @throws if the system does not accept the change */
  set(isOn: boolean): void;
}

/** Returns the system's entry that starts this profile at login. */
export function loginItem({ profile, memberArguments }: CommandLine): LoginItem {
  const args = [
    ...(process.defaultApp ? [app.getAppPath()] : []),
    ...(process.argv.includes('--no-sandbox') ? ['--no-sandbox'] : []),
    ...(profile === null ? [] : [`--profile=${profile}`]),
    ...memberArguments,
    hiddenOption,
  ];
  if (process.platform === 'linux') {
    const file = path.join(app.getPath('appData'), 'autostart', `${profileFolder(profile)}.desktop`);
    return new AutostartFile(file, appExecutable(), args);
  }
  const isOn = (): boolean => app.getLoginItemSettings({ args }).openAtLogin && !isDisabledInTaskManager();
  return {
    isOn,
    set: (openAtLogin) => {
      // These systems have one entry for each app. macOS ignores the arguments, so it starts the unnamed profile.
      app.setLoginItemSettings({ openAtLogin, args });
      if (isOn() !== openAtLogin) throw new Error('The system did not change the programs that start at login.');
    },
  };
}

function isDisabledInTaskManager(): boolean {
  // For this field, Electron parses the path as a command line, so it needs quotes in case it contains spaces.
  return (
    process.platform === 'win32' &&
    !app.getLoginItemSettings({ path: `"${process.execPath}"` }).executableWillLaunchAtLogin
  );
}

export function startsHidden(): boolean {
  return (
    process.argv.includes(hiddenOption) ||
    (process.platform === 'darwin' && app.getLoginItemSettings().wasOpenedAtLogin)
  );
}
