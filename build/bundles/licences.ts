/** Lists the packages in the bundles, for the licences in the app and for the check of known vulnerabilities. */
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { z } from 'zod';
import { outputDirectory, pinnedElectronVersion, projectDirectory } from '../project.ts';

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

export const licencesFile = path.join(outputDirectory, 'licences.json');

/** Writes `out/licences.json`, an array of `LicensedPackage` that is sorted by name. All bundles must exist. */
export async function writeLicences(): Promise<void> {
  const files = ['main', 'preload', 'member', 'renderer/renderer'].map((bundle) =>
    path.join(outputDirectory, path.dirname(bundle), bundleLicences(path.basename(bundle))),
  );
  const lists = await Promise.all(files.map(readLicences));
  const electron: LicensedPackage = {
    name: 'electron',
    version: pinnedElectronVersion,
    identifier: 'MIT',
    text: await readFile(path.join(projectDirectory, 'node_modules', 'electron', 'LICENSE'), 'utf8'),
  };
  const packages = new Map([electron, ...lists.flat()].map((each) => [`${each.name}@${each.version}`, each]));
  const sorted = [...packages.values()].sort((a, b) => a.name.localeCompare(b.name, 'en'));
  await writeFile(licencesFile, JSON.stringify(sorted));
}

export async function readLicences(file: string): Promise<LicensedPackage[]> {
  return z.array(packageSchema).parse(JSON.parse(await readFile(file, 'utf8')));
}
