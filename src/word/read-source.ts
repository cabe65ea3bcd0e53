/** Reads the notes and pictures for an export from a member. Used by both the app and the CLI. */
import { attachmentsIn, isImageName, typeOfAttachment } from '../api/attachments/attachments.ts';
import type { ImageLine } from '../api/attachments/images.ts';
import type { Method, Params, Results } from '../api/contract.ts';
import { countWarnings, isUnsettled, type UnsettledNote } from '../api/import-export/open-questions.ts';
import { noteForOthers } from '../markdown/for-others.ts';
import { openQuestionsIn } from '../markdown/open-questions.ts';
import { titleWithoutRemarks } from '../markdown/remarks.ts';
import { runToCompletion } from '../notes/text/run-to-completion.ts';
import { TooLargeForWordError, wordLimits, type WordNote, type WordPicture, type WordSource } from './types.ts';

interface MemberWithNotes {
  call<M extends Method>(method: M, params: Params<M>): Promise<Results[M]>;
}

/** Returns an attached image in a format that Word reads, or null if that fails. */
type PictureConverter = (name: string) => Promise<WordPicture | null>;

/**
 * Returns this laptop's local text of each note. When exporting several, skips any that are deleted meanwhile. Throws
 * TooLargeForWordError.
 */
export async function readNotesToExport(
  member: MemberWithNotes,
  chosen: readonly string[],
  untitled: string,
): Promise<Pick<WordSource, 'notes' | 'links'> & { readonly unsettled: readonly UnsettledNote[] }> {
  const notes: WordNote[] = [];
  const questions: UnsettledNote[] = [];
  let characters = 0;
  for (const note of new Set(chosen)) {
    const read = await member.call('notes.read', { note, local: true }).catch(async (error: unknown) => {
      const { notes: existing } = await member.call('notes.list', {});
      if (chosen.length === 1 || existing.some((line) => line.note === note)) throw error;
      return null;
    });
    if (read === null) continue;
    characters += read.text.length;
    if (characters > wordLimits.characters) throw new TooLargeForWordError();
    const title = titleWithoutRemarks(read.title);
    notes.push({ note, title: title || untitled, text: read.text, hadTitleRemark: title !== read.title });
    questions.push({
      note,
      title: read.title,
      doubts: await countWarnings(member, note),
      ...openQuestionsIn(read.text),
    });
  }
  const links = await member.call('links.targets', {});
  return { notes, links, unsettled: questions.filter(isUnsettled) };
}

/** Returns where a file would include text that may be meant as a remark or comment. */
export function unclearPlaces(notes: readonly WordNote[]): Readonly<{ note: string; title: string; line: number }>[] {
  return notes.flatMap(({ note, title, text }) => {
    const line = runToCompletion(noteForOthers({ title, text })).unclearLine;
    return line === null ? [] : { note, title, line };
  });
}

/** Loads the notes' pictures. Only the app supplies `convert`. Throws TooLargeForWordError. */
export async function readPictures(
  member: MemberWithNotes,
  notes: readonly WordNote[],
  convert?: PictureConverter,
): Promise<WordSource['pictures']> {
  const pictures = new Map<string, WordPicture | 'unconverted'>();
  const names = new Set(notes.flatMap(({ text }) => attachmentsIn(text).filter(isImageName)));
  if (names.size === 0) return pictures;
  const { images } = await member.call('images.list', {});
  let totalBytes = 0;
  for (const image of images.filter(({ name, here }) => here && names.has(name))) {
    const { intact } = await member.call('images.check', { name: image.name });
    if (!intact) continue;
    const picture = (await storedPicture(member, image)) ?? (await convert?.(image.name));
    totalBytes += picture?.bytes.length ?? 0;
    if (totalBytes > wordLimits.pictureBytes) throw new TooLargeForWordError();
    pictures.set(image.name, picture ?? 'unconverted');
  }
  return pictures;
}

/** Reads a picture without converting it. Returns null for WebP, which only the latest Word supports. */
async function storedPicture(member: MemberWithNotes, image: ImageLine): Promise<WordPicture | null> {
  const type = typeOfAttachment(image.name);
  if (type !== 'png' && type !== 'jpg' && type !== 'gif') return null;
  const bytes = new Uint8Array(image.bytes);
  for (let offset = 0; offset < bytes.length;) {
    const { content } = await member.call('files.read', { name: image.name, offset });
    const piece = atob(content);
    if (piece === '') break;
    for (let index = 0; index < piece.length; index += 1) bytes[offset + index] = piece.charCodeAt(index);
    offset += piece.length;
  }
  return { type, bytes, width: image.width, height: image.height };
}
