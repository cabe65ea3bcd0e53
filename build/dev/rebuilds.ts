import { readFileSync } from 'node:fs';
import path from 'node:path';
import { devBundles } from '../build.ts';
import type { Bundle } from '../bundles/vite-config.ts';
import { outputDirectory, projectDirectory, run } from '../project.ts';
import type { DevApp } from './dev-app.ts';
import type { RendererServer } from './renderer-server.ts';

const shellBundles = devBundles.filter((name) => name !== 'member' && !name.endsWith('-worker'));
const watchedFolders = ['src', 'electron'].map((folder) => path.join(projectDirectory, folder));

/** Rebuilds the member and the main process when their sources change, and restarts whichever has new code. */
export function rebuildOnChange(watcher: RendererServer['watcher'], apps: readonly DevApp[]): AsyncDisposable {
  // Compare the output instead of asking what was rebuilt: a test run in another terminal may have built it first.
  let running = readCode();
  let queue = Promise.resolve();
  let isWanted = false;

  const rebuild = async (): Promise<void> => {
    if (!isWanted) return;
    isWanted = false;
    // A separate process keeps hot reloading responsive, and uses the current build configuration.
    if ((await run(process.execPath, ['build/build.ts', '--if-needed', '--dev'])) !== 0) {
      console.error('The build failed, so the app keeps running the previous code.');
      return;
    }
    const built = readCode();
    if (built.shell !== running.shell) {
      console.log('Restarting the app.');
      await Promise.all(apps.map((app) => app.restart()));
    } else if (built.member !== running.member) {
      console.log('Restarting the member.');
      for (const app of apps) app.restartMembers();
    }
    running = built;
  };
  const changed = (_event: string, file: string): void => {
    if (!watchedFolders.some((folder) => file.startsWith(folder + path.sep))) return;
    isWanted = true;
    queue = queue.then(rebuild).catch(console.error);
  };

  watcher.add(watchedFolders).on('all', changed);
  return {
    [Symbol.asyncDispose]() {
      watcher.off('all', changed);
      isWanted = false;
      return queue;
    },
  };
}

function readCode(): { readonly shell: string; readonly member: string } {
  const read = (name: Bundle): string => readFileSync(path.join(outputDirectory, `${name}.cjs`), 'utf8');
  return { shell: shellBundles.map(read).join(), member: read('member') };
}
