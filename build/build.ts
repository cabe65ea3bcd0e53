/**
 * `npm run build`: builds the bundles of the app in `out/`. `--lab` builds only the web page of the practice lab in `out/lab/`.
 * `--command` adds the command `raftpad` of the npm package. `--if-needed` skips bundles that are newer than all sources.
 */
import { existsSync } from 'node:fs';
import { copyFile, mkdir, readdir, rm, stat, utimes, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { writeLicences } from './bundles/licences.ts';
import { outputDirectory, projectDirectory, runScript } from './project.ts';
import type { Bundle } from './bundles/vite-config.ts';

/** Enough for most tests. */
export const appBundles: readonly Bundle[] = ['start', 'main', 'preload', 'member', 'renderer'];
/** The web pages that a member serves to visitors. */
export const servedPages: readonly Bundle[] = ['visitor-page', 'lab'];
const allBundles = [...appBundles, ...servedPages];

const guides = ['docs/guide.md', 'docs/guide.zh-CN.md', 'docs/pictures/guide'];
const inputs = [...guides, 'src', 'electron', 'renderer', 'build', 'package.json', 'package-lock.json'];

export async function buildBundles(names: readonly Bundle[] = allBundles): Promise<void> {
  // Import the bundler only when it is needed, so that the app starts faster.
  const [{ build }, { bundleConfigs }] = await Promise.all([import('vite'), import('./bundles/vite-config.ts')]);
  await mkdir(outputDirectory, { recursive: true });
  for (const name of names) {
    await rm(stampFile(name), { force: true });
    const startedMs = Date.now();
    await inProduction(() => build(bundleConfigs[name]()));
    if (name === 'main')
      await copyFile(path.join(projectDirectory, 'build', 'icons', 'icon.png'), path.join(outputDirectory, 'icon.png'));
    // Use the start time: a source that changes during the build must count as newer.
    await writeFile(stampFile(name), '');
    await utimes(stampFile(name), startedMs / 1000, startedMs / 1000);
    // Only the complete app needs the licences of all bundles.
    if (appBundles.every((each) => existsSync(stampFile(each)))) await writeLicences();
    console.log(`Built out/${name} in ${((Date.now() - startedMs) / 1000).toFixed(1)} s`);
  }
}

/** Tests set another NODE_ENV, and Svelte's development build is several times slower. */
async function inProduction(run: () => Promise<unknown>): Promise<void> {
  const before = process.env['NODE_ENV'];
  process.env['NODE_ENV'] = 'production';
  try {
    await run();
  } finally {
    if (before === undefined) delete process.env['NODE_ENV'];
    else process.env['NODE_ENV'] = before;
  }
}

export async function buildIfNeeded(names: readonly Bundle[] = allBundles): Promise<void> {
  const newestMs = Math.max(
    ...(await Promise.all(inputs.map((name) => newestChangeMs(path.join(projectDirectory, name))))),
  );
  const outdated: Bundle[] = [];
  for (const name of names) if ((await builtAtMs(name)) < newestMs) outdated.push(name);
  if (outdated.length > 0) await buildBundles(outdated);
}

function stampFile(name: Bundle): string {
  return path.join(outputDirectory, `.built-${name}`);
}

async function builtAtMs(name: Bundle): Promise<number> {
  const isPage = name === 'renderer' || servedPages.includes(name);
  const result = path.join(outputDirectory, isPage ? `${name}/index.html` : `${name}.cjs`);
  if (!existsSync(result)) return 0;
  return stat(stampFile(name)).then(
    (stamp) => stamp.mtimeMs,
    () => 0,
  );
}

async function newestChangeMs(file: string): Promise<number> {
  const found = await stat(file).catch(() => null);
  if (found === null) return 0;
  if (!found.isDirectory()) return found.mtimeMs;
  const times = await Promise.all((await readdir(file)).map((name) => newestChangeMs(path.join(file, name))));
  // A deleted file changes the time of its folder.
  return Math.max(found.mtimeMs, ...times);
}

if (import.meta.main) {
  await runScript(async () => {
    const app: readonly Bundle[] = process.argv.includes('--command') ? [...allBundles, 'command'] : allBundles;
    const names = process.argv.includes('--lab') ? (['lab'] as const) : app;
    if (process.argv.includes('--if-needed')) await buildIfNeeded(names);
    else await buildBundles(names);
    return 0;
  });
}
