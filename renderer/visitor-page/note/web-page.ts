/** Exports a note as a self-contained web page. Only import this module on demand. */
import { imageAt } from '../../../src/api/attachments/attachments.ts';
import { withoutLocation } from '../../../src/api/files/photo-location.ts';
import { addressInPage, linkToFile, pagePreamble } from '../../../src/api/files/saved-page.ts';
import { uprightImage } from '../../../src/api/attachments/upright-image.ts';
import { failureCode } from '../../client/failure.ts';
import type { TitledNote } from '../../screens/files/export/note-page.ts';
import { PageWriter } from '../../screens/files/export/page-writer.ts';
import { dataAddressOf } from '../state/data-address.ts';
import type { VisitFiles } from '../state/visit-files.svelte.ts';

export interface WebPage {
  readonly parts: string[];
  /** The number of pictures that the host does not have. */
  readonly missingImages: number;
}

/** The page contains the comments and the pictures, and the names of other files. Throws MemberError if the connection breaks. */
export async function webPageOf(note: TitledNote, text: string, files: VisitFiles): Promise<WebPage> {
  const writer = new PageWriter([note]);
  await writer.add(note, text, true);
  const parts = [pagePreamble('data:')];
  let missingImages = 0;
  for (const part of writer.html(note.title).replace(linkToFile, '').split(addressInPage)) {
    const name = imageAt(part);
    const content = name === null ? part : await embeddedPicture(name, files);
    if (content === null) missingImages += 1;
    parts.push(content ?? part);
  }
  return { parts, missingImages };
}

/** Returns a `data:` address, or null if the host lacks the picture. */
async function embeddedPicture(name: string, files: VisitFiles): Promise<string | null> {
  try {
    const bytes = new Uint8Array(await (await files.read(name)).arrayBuffer());
    return await dataAddressOf(await uprightImage(name, withoutLocation(bytes), dataAddressOf));
  } catch (error) {
    if (failureCode(error) === 'disconnected') throw error;
    return null;
  }
}
