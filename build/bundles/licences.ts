/** Lists the packages in the bundles, for the licences in the app and for the check of known vulnerabilities. */
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { z } from 'zod';
import { outputDirectory, projectDirectory } from '../project.ts';

/** The list that Vite writes into the folder of each bundle. */
export const bundleLicences = (bundle: string): string => `.licences-${bundle}.json`;

const packageSchema = z.object({
  name: z.string(),
  version: z.string(),
  /** The short name of the licence, such as `MIT`. */
  identifier: z.string().optional(),
  text: z.string().optional(),
});
export type LicensedPackage = z.output<typeof packageSchema>;

const manifestSchema = z.object({ name: z.string(), version: z.string(), license: z.string() });

/** The folders of the packages in the app that Vite does not list, with the files of their licences and notices. */
const unbundledPackages = {
  electron: ['LICENSE'],
  mermaid: ['LICENSE', 'THIRD_PARTY_NOTICES'],
  // A worker loads docx, which contains the next two.
  docx: ['LICENSE'],
  fflate: ['LICENSE'],
  'docx/node_modules/nanoid': ['LICENSE'],
  '@cspell/dict-en_us': ['LICENSE', 'src/hunspell/README_en_US-large.txt'],
  '@cspell/dict-en-gb-mit': ['LICENSE'],
};

export const licencesFile = path.join(outputDirectory, 'licences.json');

/** Writes `out/licences.json`, an array of `LicensedPackage` that is sorted by name. All bundles must exist. */
export async function writeLicences(): Promise<void> {
  const files = ['main', 'preload', 'member', 'renderer/renderer'].map((bundle) =>
    path.join(outputDirectory, path.dirname(bundle), bundleLicences(path.basename(bundle))),
  );
  const lists = await Promise.all(files.map(readLicences));
  const others = await Promise.all(
    Object.entries(unbundledPackages).map(([folder, texts]) => licenceOf(folder, texts)),
  );
  const packages = new Map([...others, ...lists.flat()].map((each) => [`${each.name}@${each.version}`, each]));
  const sorted = [...packages.values()].sort((a, b) => a.name.localeCompare(b.name, 'en'));
  await writeFile(licencesFile, JSON.stringify(sorted));
}

async function licenceOf(folder: string, files: readonly string[]): Promise<LicensedPackage> {
  const read = (file: string): Promise<string> =>
    readFile(path.join(projectDirectory, 'node_modules', folder, file), 'utf8');
  const { name, version, license } = manifestSchema.parse(JSON.parse(await read('package.json')));
  const texts = await Promise.all(files.map(read));
  return { name, version, identifier: license, text: texts.join('\n\n') };
}

export async function readLicences(file: string): Promise<LicensedPackage[]> {
  return z.array(packageSchema).parse(JSON.parse(await readFile(file, 'utf8')));
}
