/** The rivals' packages are installed into the cache when they are first needed, so that `npm ci` does not grow. */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { cacheDirectory, run, ScriptError } from '../../../build/project.ts';
import { installInto } from '../../../build/runtime/conda-forge.ts';

export const rivalPackages = {
  '@automerge/automerge-repo': '2.5.6',
  '@automerge/automerge-repo-storage-nodefs': '2.5.6',
  '@hocuspocus/extension-sqlite': '4.11.0',
  '@hocuspocus/provider': '4.11.0',
  '@hocuspocus/server': '4.11.0',
  yjs: '13.6.33',
} as const;

const manifest = JSON.stringify({
  private: true,
  dependencies: rivalPackages,
  allowScripts: { 'better-sqlite3': true },
});
const folder = join(cacheDirectory(), `edit-rivals-${createHash('sha256').update(manifest).digest('hex').slice(0, 8)}`);

/** Call this outside the network namespace. */
export async function installEditRivals(): Promise<void> {
  if (existsSync(folder)) return;
  console.error('Installing Hocuspocus and automerge-repo, once …');
  await installInto(folder, async (scratch) => {
    await writeFile(join(scratch, 'package.json'), manifest);
    await writeFile(join(scratch, 'load.mjs'), 'export const load = (name) => import(name);\n');
    if ((await run('npm', ['install', '--no-audit', '--no-fund'], { cwd: scratch, stdio: ['ignore', 2, 2] })) !== 0)
      throw new ScriptError('npm could not install them. Check the connection to the registry.');
    return scratch;
  });
}

/** Imports an installed package. The caller declares the part that it uses, since the types are not installed here. */
export async function importRival<Module>(name: keyof typeof rivalPackages): Promise<Module> {
  const { load } = (await import(pathToFileURL(join(folder, 'load.mjs')).href)) as {
    load: (name: string) => Promise<Module>;
  };
  return await load(name);
}
