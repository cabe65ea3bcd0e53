/** Lists the packages in the bundles with their licence texts, for the About page and the vulnerability check. */
import { globSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire, findPackageJSON } from 'node:module';
import path from 'node:path';
import type { InlineConfig, Plugin } from 'vite';
import { z } from 'zod';
import { outputDirectory, ScriptError } from '../project.ts';

const packageSchema = z.object({
  name: z.string(),
  version: z.string(),
  /** The SPDX expression, such as `MIT`. */
  identifier: z.string().optional(),
  text: z.string(),
});
export type LicensedPackage = z.output<typeof packageSchema>;

const manifestSchema = z.object({ name: z.string(), version: z.string(), license: z.string().optional() });

/** The folders of shipped packages that the bundler never sees: the runtime, the word lists, and two that docx embeds. */
const unbundledPackages = [
  ...['electron', '@cspell/dict-en_us', '@cspell/dict-en-gb-mit'].map((name) => folderOf(name, import.meta.url)),
  ...['fflate', 'nanoid'].map((name) => folderOf(name, createRequire(import.meta.url).resolve('docx'))),
];
/** Notices that are not at the top level of their package. */
const nestedNotices: Readonly<Record<string, readonly string[]>> = {
  '@cspell/dict-en_us': ['src/hunspell/README_en_US-large.txt'],
};
/** A shorter file only names or links to a licence. Even 0BSD has 600 characters. */
const minLicenceLength = 500;

export const licencesFile = path.join(outputDirectory, 'licences.json');

/** Returns a configuration that adds the folder of each bundled package to `folders`. Vite's own list omits workers. */
export function collectPackages(folders: Set<string>): InlineConfig {
  const plugin: Plugin = {
    name: 'collect-packages',
    renderChunk(_code, { moduleIds }) {
      for (const id of moduleIds) {
        const folder = packageFolderOf(id);
        if (folder !== undefined) folders.add(folder);
      }
    },
  };
  return { plugins: [plugin], worker: { plugins: () => [plugin] } };
}

/** Returns the folder of the package that a bundled module belongs to, if any. */
export function packageFolderOf(moduleId: string): string | undefined {
  return /^[^\0]*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(moduleId.replaceAll(path.sep, '/'))?.[0];
}

/**
 * Saves the licences of one bundle, and merges those of all built bundles into `licencesFile`, sorted by name.
 *
 * @throws ScriptError if a package has no licence text
 */
export function writeLicences(bundle: string, folders: ReadonlySet<string>): void {
  writeFileSync(path.join(outputDirectory, `.packages-${bundle}.json`), JSON.stringify([...folders].map(licenceOf)));
  const lists = globSync('.packages-*.json', { cwd: outputDirectory });
  const packages = [
    ...lists.flatMap((list) => readLicences(path.join(outputDirectory, list))),
    ...unbundledPackages.map(licenceOf),
  ];
  const unique = new Map(packages.map((each) => [`${each.name} ${each.version}`, each]));
  const sorted = [...unique].sort(([a], [b]) => a.localeCompare(b, 'en')).map(([, each]) => each);
  writeFileSync(licencesFile, JSON.stringify(sorted));
}

export function readLicences(file: string): LicensedPackage[] {
  return z.array(packageSchema).parse(JSON.parse(readFileSync(file, 'utf8')));
}

/**
 * Reads the licences and notices of the package in a folder.
 *
 * @throws ScriptError if it has no licence text
 */
export function licenceOf(folder: string): LicensedPackage {
  const read = (file: string): string => readFileSync(path.resolve(folder, file), 'utf8').trim();
  const { name, version, license: identifier } = manifestSchema.parse(JSON.parse(read('package.json')));
  const files = readdirSync(folder).sort();
  const licences = files.filter((file) => /^(licen[cs]e|copying)/i.test(file)).map(read);
  const notices = [...files.filter((file) => /notice/i.test(file)), ...(nestedNotices[name] ?? [])].map(read);
  if (!licences.some((text) => text.length >= minLicenceLength)) {
    if (!offersApacheLicence(identifier))
      throw new ScriptError(
        `${name} ${version} (${identifier ?? 'no licence'}) contains no licence text, so it cannot be shipped.\n` +
          'Replace the package, or supply its text in build/bundles/licences.ts.',
      );
    licences.push(read(path.join(import.meta.dirname, 'apache-2.0.txt')));
  }
  return { name, version, identifier, text: [...licences, ...notices].join('\n\n') };
}

function folderOf(name: string, importer: string): string {
  const manifest = findPackageJSON(name, importer);
  if (manifest === undefined) throw new ScriptError(`${name} is not installed. Run "npm ci".`);
  return path.dirname(manifest);
}

/** Most libp2p packages offer Apache-2.0 or MIT but include neither. Only the Apache text is complete without a copyright line. */
function offersApacheLicence(identifier = ''): boolean {
  return !identifier.includes(' AND ') && identifier.replaceAll(/[()]/g, '').split(' OR ').includes('Apache-2.0');
}
