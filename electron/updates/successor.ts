import { spawn } from 'node:child_process';
import { app } from 'electron';

/** What to start after quitting. */
export interface Successor {
  readonly execPath: string;
  readonly args: string[];
  /** The folder that paths in its arguments are relative to, if it is not this process's working directory. */
  readonly directory?: string;
}

/** The shell's input ends when this process does, by which time the profile is free. */
const waitAndStart = 'read -r _; exec "$0" "$@"';

export function startAfterExit({ execPath, args, directory = '.' }: Successor): void {
  try {
    process.chdir(directory);
  } catch {
    // The successor must start even if its folder has gone.
  }
  if (process.platform !== 'linux') return app.relaunch({ execPath, args });
  // On Linux, `relaunch` sets `no_new_privs`, which disables the setuid sandbox helper and the AppImage's mounter.
  spawn('/bin/sh', ['-c', waitAndStart, execPath, ...args], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  }).unref();
}
