/** Only a member can store and name an attachment. Until then, the address of a picture is its index in `pendingPictures`. */
import { attachmentAddress, isImageName } from '../api/attachments/attachments.ts';
import type { Turn } from '../api/files/orientation.ts';

const pendingPicture = /!\[([^[\]]*)\]\(attachments\/pending:(\d+)\)/g;

/** The share of the width or height, from 0 to 1, that is cut off on each side. */
export type PictureCrop = Readonly<Record<'left' | 'top' | 'right' | 'bottom', number>>;

export interface PendingPicture {
  readonly path: string;
  /** The crop to apply. A Word file stores the whole picture even if it only shows part of it. */
  readonly crop: PictureCrop | null;
  /** Applied after the crop. */
  readonly turn: Turn;
  /** Whether its frame, before the turn, is higher than it is wide. Null if it is square or unknown. */
  readonly isTall: boolean | null;
}

/** Whether a picture is a PNG or JPEG, which we can crop and turn. Word's screenshot tool saves PNGs with a `.tmp` extension. */
export const isEditable = (path: string): boolean => /\.(?:png|jpe?g|jfif|tmp)$/i.test(path);

export const pendingAddress = (index: number): string => `attachments/pending:${index}`;

/**
 * Replaces pending picture addresses with attachments. `store` returns the attachment's name, or null to omit it.
 * Formats that a note cannot display become file attachments.
 */
export async function withStoredPictures(
  text: string,
  store: (index: number) => Promise<string | null>,
): Promise<string> {
  let result = '';
  let end = 0;
  for (const { 0: source, 1: description = '', 2: number, index } of text.matchAll(pendingPicture)) {
    const name = await store(Number(number));
    result += text.slice(end, index) + markdownOf(name, description);
    end = index + source.length;
  }
  return result + text.slice(end);
}

function markdownOf(name: string | null, description: string): string {
  if (name !== null && isImageName(name)) return `![${description}](${attachmentAddress(name)})`;
  const label = description || '🖼';
  return name === null ? label : `[${label}](${attachmentAddress(name)})`;
}
