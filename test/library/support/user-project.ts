import { execFile } from 'node:child_process';
import { copyFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'vitest';
import { projectDirectory } from '../../../build/project.ts';
import { read } from '../../docs/support/pages.ts';

const page = read('docs/library.md');

/** Runs Node in a user's project, whose witness folder is its own. */
export function runNode(project: string, ...args: string[]): Promise<{ stdout: string; stderr: string }> {
  const env = { ...process.env, XDG_STATE_HOME: join(project, 'state'), NO_COLOR: '1' };
  return promisify(execFile)(process.execPath, args, { cwd: project, env });
}

/** Type-checks and runs the examples of docs/library.md in a project that has `raftpad` installed. */
export async function expectExamplesWork(project: string): Promise<void> {
  const blocks = [...page.matchAll(/^```ts\n(\/\/ (\S+)\n.*?)^```/gms)];
  expect(blocks).toHaveLength(page.match(/^```ts$/gm)!.length);
  for (const [, code, name] of blocks) await writeFile(join(project, name!), code!);
  await copyFile(join(projectDirectory, 'docs', 'examples', 'key-value.ts'), join(project, 'key-value.ts'));
  const { compilerOptions } = JSON.parse(/^```json\n(.*?)^```/ms.exec(page)![1]!);
  compilerOptions.typeRoots = [join(projectDirectory, 'node_modules', '@types')];
  await writeFile(join(project, 'tsconfig.json'), JSON.stringify({ compilerOptions }));

  const tsc = join(projectDirectory, 'node_modules', '@typescript', 'native', 'bin', 'tsc');
  expect(await runNode(project, tsc).catch((error: unknown) => error)).toEqual({ stdout: '', stderr: '' });
  expect(await runNode(project, 'cluster.ts')).toEqual({ stdout: /^```text\n(.*?)^```/ms.exec(page)![1], stderr: '' });
  expect((await runNode(project, '--test-reporter=tap', 'seats.test.ts')).stdout).toContain('# pass 2\n');
}
