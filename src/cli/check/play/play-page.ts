import { readdir, readFile } from 'node:fs/promises';
import path from 'node:path';
import { playMark } from '../../../api/checked-run/play.ts';
import { mediaTypes } from '../../../api/files/media-types.ts';
import type { Language } from '../../../api/shell/languages.ts';
import { CommandFailure } from '../../shared/failure.ts';

export interface PageFile {
  readonly type: string;
  readonly body: Buffer | string;
}

/**
 * Reads the built lab page, switches it to play mode and relaxes its CSP to allow requests. Returns the files by URL
 * path.
 */
export async function readPlayPage(folder: string, language: Language | null): Promise<Map<string, PageFile>> {
  const labPage = await readFile(path.join(folder, 'index.html'), 'utf8').catch(() => {
    throw new CommandFailure(
      'notFound',
      `The lab is missing from ${folder}. In a checkout, run: npm run build -- --command`,
    );
  });
  const body = labPage
    .replace('<html', `<html ${playMark}="${language ?? ''}"`)
    .replace("connect-src 'none'", "connect-src 'self'");
  const files = new Map<string, PageFile>([['', { type: 'text/html; charset=utf-8', body }]]);
  for (const name of await readdir(path.join(folder, 'assets'))) {
    const type = mediaTypes[path.extname(name)];
    if (type !== undefined)
      files.set(`assets/${name}`, { type, body: await readFile(path.join(folder, 'assets', name)) });
  }
  return files;
}
