/** Runs the CLI in Electron's main process, for the Linux packages. See `build/installers/linux/command.sh`. */
import { createRequire } from 'node:module';
import { devNull } from 'node:os';
import path from 'node:path';
import { app } from 'electron';

const crashStatus = 70;
const interruptedStatus = 130;

/** Returns the CLI's arguments, or null if the command line is for the app. */
export function commandArguments(): string[] | null {
  const end = process.argv.indexOf('--');
  return end > 0 && process.argv[end - 1] === '--command' ? process.argv.slice(end + 1) : null;
}

export async function runCommand(args: readonly string[]): Promise<void> {
  // Chromium has nothing to keep, and must not touch the profile of the running app.
  app.setPath('userData', devNull);
  // Electron would show a dialog for a crash, and exit with status 0 for a signal.
  process.on('uncaughtException', crash).on('unhandledRejection', crash);
  app.on('before-quit', () => app.exit(interruptedStatus));
  // Chromium installs its signal handlers at startup, which would replace those of the CLI.
  await app.whenReady();
  const script = path.join(__dirname, 'command.cjs');
  process.argv = [process.execPath, script, ...args];
  createRequire(__filename)(script);
}

function crash(error: unknown): void {
  console.error(error);
  app.exit(crashStatus);
}
