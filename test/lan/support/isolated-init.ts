/**
 * The init process of the namespaces that `runIsolated` creates. Runs the command in its arguments, and exits when
 * either the command or the caller of `runIsolated` does. The kernel then kills every other process in the namespaces.
 */
import { execFileSync, spawn } from 'node:child_process';
import { requireIsolatedNetwork } from '../../support/namespace.ts';

requireIsolatedNetwork();
execFileSync('mount', ['-t', 'tmpfs', '-o', 'mode=700', 'tmpfs', process.env['TMPDIR'] ?? '']);
execFileSync('ip', ['link', 'set', 'lo', 'up']);

const [program = '', ...args] = process.argv.slice(2);
const child = spawn(program, args, { stdio: ['ignore', 'inherit', 'inherit'] });
child.once('exit', (status) => process.exit(status ?? 1));
child.once('error', (error) => {
  console.error(error.message);
  process.exit(1);
});
process.stdin.once('end', () => process.exit(1)).resume();
// Forward signals instead of exiting, so that the command can print its progress first.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => child.kill(signal));
