/** The entry point of the main process and of each member process. Keep it small: it has no code cache itself. */
import path from 'node:path';
import { app, utilityProcess } from 'electron';
import { compileBundle, runBundle } from './code-cache.ts';
import { commandArguments, runCommand } from './command.ts';

/** Writes the caches, and starts nothing. `npm run package` uses this. */
const prepareOption = '--write-code-caches';

const isMember = process.type === 'utility';
const bundle = path.join(__dirname, isMember ? 'member.cjs' : 'main.cjs');

const command = isMember ? null : commandArguments();

if (command !== null) void runCommand(command);
else if (process.argv.includes(prepareOption)) void prepare();
else runBundle(bundle);

/** Each kind of process writes its own cache, because V8 accepts a cache only with the same flags. */
async function prepare(): Promise<void> {
  compileBundle(bundle);
  if (isMember) process.exit(0);
  await app.whenReady();
  utilityProcess.fork(__filename, [prepareOption]).once('exit', (code) => app.exit(code));
}
