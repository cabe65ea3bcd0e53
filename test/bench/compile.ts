import { mkdir } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { output, projectDirectory, ScriptError } from '../../build/project.ts';

/** Compiles one C file, and returns the path of the program. */
export async function compile(source: string): Promise<string> {
  const program = join(projectDirectory, 'test-results', basename(source, '.c'));
  await mkdir(dirname(program), { recursive: true });
  if ((await output('cc', ['-O2', '-pthread', '-o', program, source])) === null)
    throw new ScriptError('This benchmark needs a C compiler. On Debian: apt-get install build-essential');
  return program;
}
