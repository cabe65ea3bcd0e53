import { posix } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { attachmentAddress, attachmentLimits, attachmentMarkdown } from '../../api/attachments.ts';
import type { ImportRemark, ImportRemarkKind, ImportReport } from '../../api/contract.ts';
import { withSuffix } from '../../notes/text/names.ts';
import { titleInLink, titleKey } from '../../notes/text/tags-and-links.ts';
import { limits } from '../../notes/types.ts';
import type { AttachmentStore } from '../attachments/attachment-store.ts';
import { ApiError } from '../errors.ts';
import { safeFileName } from './file-names.ts';
import { folderNameOf, isMarkdownFile, parseMarkdownFile, type MarkdownFile } from './markdown-file.ts';
import { referencesIn, type FileReference } from './references.ts';
import { SourceFolder, tooManyFilesError } from './source-folder.ts';
import { maxNoteBytes } from './user-files.ts';

const maxRemarksOfKind = 500;
const imageEnding = /\.(?:png|jpe?g|gif|webp|svg|bmp|tiff?|heic|avif)$/i;

/**
 * Converts the Markdown files of a folder into notes, and collects remarks for the report. Changes only the references
 * to images and to other notes that would not work otherwise. Reads each file twice, to keep only one text in memory.
 */
export class FolderNotes {
  /** The title for each readable Markdown file. Titles are unique, because links refer to them. */
  readonly titles = new Map<string, string>();
  readonly #source: SourceFolder;
  readonly #attachments: Pick<AttachmentStore, 'add'>;
  readonly #titleKeys = new Set<string>();
  /** The name of the attachment for each file. Null: the file was rejected. */
  readonly #images = new Map<string, string | null>();
  readonly #remarks = new Map<ImportRemarkKind, ImportRemark[]>();
  #omittedRemarks = 0;

  /** @throws ApiError `too-many-files`, and errors of the system if the folder is unreadable */
  static async read(path: string, attachments: Pick<AttachmentStore, 'add'>): Promise<FolderNotes> {
    const source = await SourceFolder.list(path);
    const depth = (file: string): number => file.split('/').length;
    // A repeated import must give the same titles, whatever the order on the disk is.
    const files = [...source.files].filter(isMarkdownFile).sort();
    if (files.length > limits.notes) throw tooManyFilesError();
    const notes = new FolderNotes(source, attachments);
    for (const file of files.sort((a, b) => depth(a) - depth(b))) await notes.#addTitle(file);
    return notes;
  }

  private constructor(source: SourceFolder, attachments: Pick<AttachmentStore, 'add'>) {
    this.#source = source;
    this.#attachments = attachments;
  }

  /** Stores the images of a file and returns its text. Null: a remark has the reason. Throws errors of the disk. */
  async textOf(file: string): Promise<string | null> {
    const parsed = await this.#parse(file);
    if (parsed === null) return null;
    const { text, isConverted } = parsed;
    let converted = '';
    let end = 0;
    for (const reference of referencesIn(text)) {
      const { from, to } = reference;
      converted += text.slice(end, from) + (await this.#convert(file, reference, text.slice(from, to)));
      end = to;
      await nextTurn(); // thousands of links must not delay a heartbeat
    }
    converted += text.slice(end);
    if (converted.length > limits.noteLength) return this.#leaveOut('too-long', file);
    if (isConverted || converted !== text) this.remark({ kind: 'converted', file });
    return converted;
  }

  remark(remark: ImportRemark): void {
    const ofKind = this.#remarks.get(remark.kind) ?? [];
    this.#remarks.set(remark.kind, ofKind);
    if (ofKind.some(({ file, detail }) => file === remark.file && detail === remark.detail)) return;
    if (ofKind.length < maxRemarksOfKind) ofKind.push(remark);
    else this.#omittedRemarks += 1;
  }

  /** Call this once, after the last `textOf`. */
  finish(): Pick<ImportReport, 'images' | 'remarks' | 'omittedRemarks'> {
    for (const remark of this.#source.leftOut) this.remark(remark);
    for (const file of this.#source.files)
      if (!isMarkdownFile(file) && !this.#images.has(file)) this.#leaveOut('other-file', file);
    const images = new Set([...this.#images.values()].filter((name) => name !== null)).size;
    return { images, remarks: [...this.#remarks.values()].flat(), omittedRemarks: this.#omittedRemarks };
  }

  async #addTitle(file: string): Promise<void> {
    const parsed = await this.#parse(file);
    if (parsed === null) return;
    if (parsed.isEncodingGuessed) this.remark({ kind: 'other-encoding', file });
    const oneLine = (text: string): string => text.replace(/\p{Cc}/gu, ' ');
    const wanted = withSuffix(oneLine(parsed.title), '');
    const folder = Array.from(oneLine(folderNameOf(file)))
      .slice(0, 40)
      .join('');
    let title = wanted;
    for (let count = folder === '' ? 2 : 1; this.#titleKeys.has(titleKey(title)); count += 1)
      title = withSuffix(wanted, ` (${count === 1 ? folder : count})`);
    if (title !== wanted) this.remark({ kind: 'renamed', file, detail: title });
    this.#titleKeys.add(titleKey(title));
    this.titles.set(file, title);
  }

  async #parse(file: string): Promise<MarkdownFile | null> {
    const bytes = await this.#read(file, maxNoteBytes, 'too-long');
    if (bytes === null) return null;
    const parsed = parseMarkdownFile(file, bytes);
    if (parsed === null) return this.#leaveOut('not-text', file);
    return parsed.text.length > limits.noteLength ? this.#leaveOut('too-long', file) : parsed;
  }

  async #convert(file: string, reference: FileReference, written: string): Promise<string> {
    const { path, syntax, isEmbedded } = reference;
    const find = (name: string): string | null => this.#source.resolve(file, name);
    // An export of Raftpad replaces the characters of a title that a file name cannot have.
    const target = find(path) ?? find(`${path}.md`) ?? find(`${safeFileName(path)}.md`);
    if (target === null) {
      this.remark({ kind: 'missing-target', file, detail: path });
      return written;
    }
    if (isMarkdownFile(target)) {
      const title = this.titles.get(target);
      return title === undefined ? written : linkToNote(reference, written, title);
    }
    // Obsidian embeds any kind of file. The images of Joplin may have any ending.
    const isImage = imageEnding.test(target) || (isEmbedded && syntax !== 'wiki');
    const name = isImage ? await this.#image(target) : null;
    return name === null ? written : linkToImage(reference, written, name);
  }

  async #image(file: string): Promise<string | null> {
    if (!this.#images.has(file)) this.#images.set(file, await this.#store(file));
    return this.#images.get(file) ?? null;
  }

  async #store(file: string): Promise<string | null> {
    const bytes = await this.#read(file, attachmentLimits.bytes, 'image-rejected');
    try {
      return bytes === null ? null : await this.#attachments.add(bytes);
    } catch (error) {
      if (error instanceof ApiError && ['not-an-image', 'image-too-large'].includes(error.code))
        return this.#leaveOut('image-rejected', file);
      if (error instanceof ApiError && error.code === 'images-full') return this.#leaveOut('images-full', file);
      throw error;
    }
  }

  async #read(file: string, maxBytes: number, ifLarger: ImportRemarkKind): Promise<Buffer | null> {
    try {
      return (await this.#source.read(file, maxBytes)) ?? this.#leaveOut(ifLarger, file);
    } catch {
      return this.#leaveOut('unreadable', file);
    }
  }

  #leaveOut(kind: ImportRemarkKind, file: string): null {
    this.remark({ kind, file });
    return null;
  }
}

function linkToNote(
  { syntax, address, heading, label, isInTable }: FileReference,
  written: string,
  title: string,
): string {
  if (syntax === 'definition') return written;
  if (syntax === 'wiki')
    return titleKey(address) === titleKey(title)
      ? written
      : written.replace(`[[${address}`, () => `[[${titleInLink(title)}`);
  const place = heading === null ? '' : `#${titleInLink(heading)}`;
  const shown = label === '' || label === title ? '' : `${isInTable ? '\\|' : '|'}${titleInLink(label)}`;
  return `[[${titleInLink(title)}${place}${shown}]]`;
}

function linkToImage({ syntax, address, path, label }: FileReference, written: string, name: string): string {
  // In Obsidian, the label of an image may be its size.
  if (syntax === 'wiki' || syntax === 'html')
    return attachmentMarkdown(name, /^[\dx]*$/.test(label) ? posix.parse(path).name : label);
  const start = written.indexOf(address, written.indexOf(syntax === 'inline' ? '](' : ']:'));
  return written.slice(0, start) + attachmentAddress(name) + written.slice(start + address.length);
}
