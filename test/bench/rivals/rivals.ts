import { fork } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { projectDirectory } from '../../../build/project.ts';
import { Desktop, type DesktopApp } from '../../desktop/support/desktop.ts';
import { environmentFor } from '../with-virtual-display.ts';
import { ProcessWatch } from '../../support/process-watch.ts';

/** Always use the same folder, because the cache keeps one copy of Electron per app folder. */
const appFolder = join(projectDirectory, 'test-results', 'rival');

/**
 * Runs `use` with two apps that share an empty document through Yjs and a WebSocket server. They use Raftpad's Electron
 * runtime.
 */
export async function withYjsApps<Result>(
  use: (apps: { readonly ana: DesktopApp; readonly bo: DesktopApp }) => Promise<Result>,
): Promise<Result> {
  await buildApp('yjs-page.ts');
  const desktop = new Desktop(await environmentFor(appFolder));
  const server = fork(join(import.meta.dirname, 'yjs-server.ts'), [join(appFolder, 'page.js')]);
  const watch = new ProcessWatch('The server of Yjs', server);
  try {
    const [port] = (await once(server, 'message')) as [number];
    const address = `http://127.0.0.1:${port}/`;
    const [ana, bo] = await Promise.all([desktop.start('Ana', address), desktop.start('Bo', address)]);
    for (const app of [ana, bo]) await app.get('editor').waitFor();
    return await use({ ana, bo });
  } finally {
    await desktop.close();
    await watch.end('SIGKILL');
  }
}

/** Runs `use` with a window that has only CodeMirror. */
export async function withBareWindow<Result>(use: (app: DesktopApp) => Promise<Result>): Promise<Result> {
  await buildApp('bare-page.ts');
  const page = join(appFolder, 'page.html');
  await writeFile(page, '<!doctype html><meta charset="utf-8"><main></main><script src="page.js"></script>');
  const desktop = new Desktop(await environmentFor(appFolder));
  try {
    return await use(await desktop.start('Bare', pathToFileURL(page).href));
  } finally {
    await desktop.close();
  }
}

async function buildApp(page: string): Promise<void> {
  await bundle('window.ts', 'cjs', 'window.cjs');
  await bundle(page, 'iife', 'page.js');
  await writeFile(join(appFolder, 'package.json'), JSON.stringify({ name: 'rival', main: 'window.cjs' }));
}

async function bundle(source: string, format: 'cjs' | 'iife', fileName: string): Promise<void> {
  const { build } = await import('vite');
  const lib = { entry: join(import.meta.dirname, source), formats: [format], name: 'rival', fileName: () => fileName };
  await build({
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    build: { lib, outDir: appFolder, emptyOutDir: false, rolldownOptions: { external: ['electron'] } },
  });
}
