#!/usr/bin/env node
/** The command `raftpad` of the npm package. Its bundle runs on the user's Node 20, with nothing but the other bundles. */
import { createRequire } from 'node:module';
import os from 'node:os';
import path from 'node:path';
import { appVersion, outputDirectory, runScript } from './project.ts';

const usage = `Usage: raftpad [OPTIONS] [LINK | FILE]  opens the app, with an invite link, a backup or a recording
       raftpad member [OPTIONS]         runs a member without a window (see raftpad member --help)
       raftpad invite                   prints an invite link of that member
       raftpad status                   prints the group of that member

  --profile NAME    use separate data, so that several apps can run side by side
  --listen ADDR     host:port or multiaddr to listen on (default: all interfaces, first free port from 47101)
  --no-mdns         neither announce this laptop on the network nor look for others
  --metrics-port N  serve metrics for Prometheus at http://127.0.0.1:N/metrics
  --version         print the version`;

const args = process.argv.slice(2);
const [first = ''] = args;

if (first === 'member') {
  runMemberProgram(args.slice(1));
} else if (first === 'invite' || first === 'status') {
  runMemberProgram(args);
} else if (first === 'help' || args.includes('--help') || args.includes('-h')) {
  console.log(usage);
} else if (args.includes('--version')) {
  console.log(appVersion);
} else if (/^[a-z]+$/i.test(first) || args.some((each) => /^--(join|create|data-dir)(=|$)/.test(each))) {
  // The app ignores what it does not know, so a mistyped command would open a window without an explanation.
  console.error(`Raftpad does not know this command.\n\n${usage}`);
  process.exitCode = 64;
} else {
  void runScript(async () => {
    // A service may have no home folder, which these modules need.
    const { openApp, requireDisplay } = await import('./runtime/open-app.ts');
    requireDisplay({ member: 'raftpad member', app: 'raftpad' });
    return await openApp();
  });
}

/** Runs in this process, so that the signals of a supervisor reach the member. */
function runMemberProgram(memberArgs: readonly string[]): void {
  process.argv.splice(2, Infinity, ...memberArgs);
  process.env['RAFTPAD_DATA_DIR'] ||= defaultDataDirectory();
  createRequire(import.meta.url)(path.join(outputDirectory, 'member.cjs'));
}

/** Differs from the folders of the app, so that both can run on one computer. */
function defaultDataDirectory(): string {
  const { XDG_DATA_HOME: dataHome = '', LOCALAPPDATA: localData = '' } = process.env;
  if (process.platform === 'darwin') return path.join(os.homedir(), 'Library', 'Application Support', 'Raftpad Member');
  if (process.platform === 'win32' && localData !== '') return path.join(localData, 'Raftpad Member');
  return path.join(
    path.isAbsolute(dataHome) ? dataHome : path.join(os.homedir(), '.local', 'share'),
    'raftpad',
    'member',
  );
}
