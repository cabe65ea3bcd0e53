#!/usr/bin/env node
/**
 * The entry point of the `raftpad` CLI in the npm package and the Linux packages. It must run with no dependencies but the other
 * bundles. Keep top-level imports few: each one slows down every subcommand.
 */
import { createRequire } from 'node:module';
import { appOptions, appUsage, intentOf, npmInstallation } from '../src/api/shell/app-usage.ts';
import { defaultDataDirectory } from '../src/cli/members/data-directories.ts';
import { exitStatus } from '../src/cli/shared/failure.ts';
import { subcommands } from '../src/cli/subcommands.ts';

const commands = [
  { name: 'demo', summary: 'shows Raft at work in three throwaway members' },
  { name: 'member', summary: 'runs a headless member' },
  ...subcommands,
];
/** The Linux packages run this file inside Electron: see `electron/start/command.ts`. */
const isInElectron = 'electron' in process.versions;
/** These start other programs, or must outlive signals that Electron handles itself. */
const unavailable = isInElectron ? ['check', 'demo', 'member'] : [];
/**
 * npm only warns when it installs a tarball on an old Node. The version number alone cannot tell, because the fallback
 * Electron has Node 24 with a newer V8, and the Wine tests add the missing methods to Node 22.
 */
const isNodeTooOld = !('getOrInsert' in Map.prototype);

const usage = `${appUsage}
       raftpad COMMAND [ARGUMENTS]      see raftpad COMMAND --help

Commands:
${commands.map(({ name, summary }) => `  ${name.padEnd(8)} ${summary}${unavailable.includes(name) ? ' (npm package only)' : ''}`).join('\n')}

${appOptions}`;

async function main(args: readonly string[]): Promise<void> {
  const [first = '', ...rest] = args;
  const listed = subcommands.find(({ name }) => name === first);
  const intent = intentOf(args);
  if (isNodeTooOld) {
    console.error(
      `Raftpad needs Node 26 or newer, but this is Node ${process.versions.node}. Update Node, and then try again.`,
    );
    process.exitCode = exitStatus.usage;
  } else if (unavailable.includes(first)) {
    console.error(`Nothing was done: “raftpad ${first}” is only in the npm package, ${npmInstallation}`);
    process.exitCode = exitStatus.usage;
  } else if (listed !== undefined) {
    const run = await listed.load();
    process.exitCode = await run(first, rest);
  } else if (first === 'demo') {
    const run = (await import('./demo/command.ts')).demoCommand();
    process.exitCode = await run(first, rest);
  } else if (first === 'member') {
    runMemberProgram(rest);
  } else if (intent === 'help') {
    console.log(usage);
  } else if (intent === 'version') {
    console.log((await import('./project.ts')).appVersion);
  } else if (intent === 'subcommand') {
    console.error(`Unknown command.\n\n${usage}`);
    process.exitCode = exitStatus.usage;
  } else {
    await openWindow();
  }
}

/** Runs the member in this process, so that it receives a supervisor's signals. */
function runMemberProgram(memberArgs: readonly string[]): void {
  process.argv.splice(2, Infinity, ...memberArgs);
  process.env['RAFTPAD_DATA_DIR'] ||= defaultDataDirectory();
  createRequire(import.meta.url)('./member.cjs');
}

async function openWindow(): Promise<void> {
  const { runScript } = await import('./project.ts');
  await runScript(async () => {
    const { openApp, requireDisplay } = await import('./runtime/open-app.ts');
    requireDisplay({ member: 'raftpad member', app: 'raftpad' });
    return await openApp();
  });
}

void main(process.argv.slice(2)).then(() => {
  // Electron never exits by itself.
  if (isInElectron) process.stdout.write('', () => process.exit(process.exitCode ?? 0));
});
