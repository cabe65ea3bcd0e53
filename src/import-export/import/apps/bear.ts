/** Bear writes a folder `<title>.textbundle` for each note, with `text.md`, `info.json` and `assets/`. */
import { posix } from 'node:path';
import { z } from 'zod';
import { frontMatterOf } from '../../../markdown/grammar/front-matter.ts';
import { ParsedNote } from '../../../markdown/parsed-note.ts';
import { imageExtension } from '../../shared/references.ts';
import { tagNameOf } from '../folder-tags.ts';
import type { SourceFiles } from '../sources/source-files.ts';
import { relativeAddressOf, firstHeading, type AppPage } from './app-page.ts';

const optionalText = z.string().optional().catch(undefined);
const bearInfo = z.object({
  uniqueIdentifier: optionalText,
  creationDate: optionalText,
  modificationDate: optionalText,
  trashed: z.coerce.boolean().optional(),
  pinned: z.coerce.boolean().optional(),
  encrypted: z.coerce.boolean().optional(),
});
const bundleInfo = z.object({ 'net.shinyfrog.bear': bearInfo });
const maxInfoBytes = 100_000;

export function isBundleText(file: string, source: SourceFiles): boolean {
  const { dir, name } = posix.parse(file);
  return name.toLowerCase() === 'text' && (dir === '' ? source.files.has('info.json') : /\.textbundle$/i.test(dir));
}

/** If the note is in Bear's bin or has a password, returns the kind of remark to report. */
export async function bearPage(
  file: string,
  text: string,
  source: SourceFiles,
): Promise<AppPage | 'hidden' | 'encrypted'> {
  const { uniqueIdentifier, creationDate, modificationDate, trashed, pinned, encrypted } = await readInfo(file, source);
  if (trashed === true) return 'hidden';
  if (encrypted === true && text.trim() === '') return 'encrypted';
  const { dir: folder, name } = posix.parse(posix.parse(file).dir);
  return {
    title: firstHeading(text.slice(frontMatterOf(text)?.source.length ?? 0)) ?? (name || 'text'),
    text: withHyphenatedTags(withAssetLinks(file, text, source)),
    folder,
    linksByTitle: true,
    aliases: [name, uniqueIdentifier ?? ''].map((alias) => ({ name: alias })),
    updated: modificationDate,
    created: creationDate,
    isPinned: pinned,
  };
}

/** Returns the ID or title in `bear://x-callback-url/open-note?id=…`, or null. */
export function parseBearUrl(address: string): string | null {
  const query = /^bear:.*?\?(.*)/i.exec(address)?.[1];
  const parameters = new URLSearchParams(query);
  return parameters.get('id') ?? parameters.get('title');
}

async function readInfo(file: string, source: SourceFiles): Promise<z.infer<typeof bearInfo>> {
  const info = source.files.get(source.resolve(file, posix.join('/', posix.dirname(file), 'info.json')) ?? '');
  try {
    return bundleInfo.parse(JSON.parse(String(await info?.read(maxInfoBytes))))['net.shinyfrog.bear'];
  } catch {
    return {}; // other apps write bundles too
  }
}

/** Converts the attachments of Bear 1, which are a path in square brackets, to links. */
function withAssetLinks(file: string, text: string, source: SourceFiles): string {
  return text.replace(
    /(?<!\[)\[(?:assets|(?:image|file):[\w-]+)\/([^\]\n]{1,255})\](?![(:])/g,
    (written, name: string) => {
      const asset = source.resolve(file, `assets/${name}`);
      return asset === null ? written : `${imageExtension.test(asset) ? '!' : ''}[](${relativeAddressOf(asset, file)})`;
    },
  );
}

/** Converts Bear's multi-word tags, which end in a second `#`, to hyphenated ones. */
function withHyphenatedTags(text: string): string {
  let note: ParsedNote | undefined;
  return text.replace(/(?<!\S)#([^\s#][^#\n]{0,98}[^\s#])#(?!\S)/g, (written, name: string, at: number) => {
    note ??= ParsedNote.of(text);
    return note.tree.resolveInner(at, 1).name === 'NoteTag' ? `#${tagNameOf(name)}` : written;
  });
}
