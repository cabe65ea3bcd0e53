import { createCipheriv, createHash } from 'node:crypto';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Random } from '../../../src/simulation/shared/random.ts';
import { png } from '../../support/members/images.ts';
import { Inputs } from '../features/inputs.ts';

/** A folder of Markdown notes, some of which show a photo from its `photos` folder. */
export interface Vault {
  readonly folder: string;
  readonly noteCount: number;
  /** The titles of the notes that have a photo. */
  readonly illustrated: readonly string[];
  readonly photoBytes: number;
}

const usualNoteCount = 500;
const notesPerPhoto = 30;
const meanPhotoBytes = 3e6;

export async function writeVault(folder: string, noteCount: number, random: Random): Promise<Vault> {
  await mkdir(join(folder, 'photos'));
  const notes = new Inputs(random, Math.ceil(noteCount / usualNoteCount)).shortNotes().slice(0, noteCount);
  const illustrated: string[] = [];
  let photoBytes = 0;
  for (const [number, { title, text }] of notes.entries()) {
    const path = number % notesPerPhoto === 0 ? `photos/${number}.png` : null;
    await writeFile(join(folder, `${title}.md`), path === null ? text : `![photo](${path})\n\n${text}`);
    if (path === null) continue;
    const content = photo(Math.floor(meanPhotoBytes * random.between(0.5, 1.5)), random);
    await writeFile(join(folder, path), content);
    illustrated.push(title);
    photoBytes += content.length;
  }
  return { folder, noteCount, illustrated, photoBytes };
}

/** Returns an image that, like a real photo, neither compresses nor shares blocks with another. */
export function photo(bytes: number, random: Random): Buffer {
  const key = createHash('sha256').update(String(random.next())).digest();
  const noise = createCipheriv('aes-256-ctr', key, Buffer.alloc(16)).update(Buffer.alloc(bytes));
  return Buffer.concat([png(40, 30, 0).content, noise]);
}
