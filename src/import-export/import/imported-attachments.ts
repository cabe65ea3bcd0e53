import type { ImportRemarkKind, ImportReport } from '../../api/contract.ts';
import { attachmentLimits, isImageName } from '../../api/attachments/attachments.ts';
import type { ErrorCode } from '../../api/errors.ts';
import { ApiError } from '../../rpc/errors.ts';
import type { EmbeddedFiles } from './embedded-files.ts';
import type { ImportRemarks } from './import-remarks.ts';
import { imageExtension } from '../shared/references.ts';
import type { SourceFiles } from './sources/source-files.ts';

export interface AttachmentDestination {
  /** Throws like `Images.addFile`. */
  addFile(content: Uint8Array, fileName: string): Promise<{ readonly name: string }>;
}

type Conversion = (original: Uint8Array) => Promise<Uint8Array>;

/** Errors that only skip the affected file. Any other error aborts the import. */
const remarkKinds: Partial<Record<ErrorCode, ImportRemarkKind>> = {
  'images-full': 'images-full',
};

/** Stores the images and other files that imported notes refer to. */
export class ImportedAttachments {
  readonly #source: SourceFiles;
  readonly #remarks: ImportRemarks;
  /** Each file's attachment name, or null if it was skipped with a remark. */
  readonly #names = new Map<string, string | null>();

  constructor(source: SourceFiles, remarks: ImportRemarks) {
    this.#source = source;
    this.#remarks = remarks;
  }

  has(file: string): boolean {
    return this.#names.has(file);
  }

  /** Identical files are counted once. */
  counts(): Pick<ImportReport, 'images' | 'files'> {
    const names = [...new Set(this.#names.values())].filter((name) => name !== null);
    const images = names.filter(isImageName).length;
    return { images, files: names.length - images };
  }

  /**
   * Returns the attachment's name, or null if the file was skipped. Without a `destination`, this is only a lookup.
   * Throws disk errors.
   */
  async store(file: string, destination: AttachmentDestination | null): Promise<string | null> {
    if (destination !== null && !this.#names.has(file)) this.#names.set(file, await this.#add(file, destination));
    return this.#nameOf(file);
  }

  /** Like `store`, for one of several `variant`s of a file. If `convert` fails, the file is reported as `not-cropped`. */
  async storeVariant(
    file: string,
    variant: string,
    destination: AttachmentDestination,
    convert: Conversion,
  ): Promise<string | null> {
    const key = `${file}\0${variant}`;
    if (!this.#names.has(key)) this.#names.set(key, await this.#add(file, destination, convert));
    return this.#nameOf(key);
  }

  /** Like `store`, for the placeholder `path` in the note `file`. */
  async storeEmbedded(
    file: string,
    embedded: EmbeddedFiles,
    path: string,
    destination: AttachmentDestination | null,
  ): Promise<string | null> {
    if (destination !== null && this.#nameOf(path) === null)
      this.#names.set(path, await this.#nameOrRemark(file, () => destination.addFile(embedded.contentOf(path), path)));
    return this.#nameOf(path);
  }

  #nameOf(path: string): string | null {
    return this.#names.get(path) ?? null;
  }

  async #add(file: string, destination: AttachmentDestination, convert?: Conversion): Promise<string | null> {
    const bytes = await this.#source.files
      .get(file)
      ?.read(attachmentLimits.fileBytes)
      .catch(() => undefined);
    if (bytes === undefined) return this.#remarks.leaveOut('unreadable', file);
    if (bytes === null)
      return this.#remarks.leaveOut(imageExtension.test(file) ? 'image-rejected' : 'file-too-large', file);
    const content = convert === undefined ? bytes : await convert(bytes).catch(() => null);
    if (content === null) return this.#remarks.leaveOut('not-cropped', file);
    return await this.#nameOrRemark(file, () => destination.addFile(content, file));
  }

  async #nameOrRemark(file: string, add: () => Promise<{ readonly name: string }>): Promise<string | null> {
    try {
      return (await add()).name;
    } catch (error) {
      const kind = error instanceof ApiError ? remarkKinds[error.code] : undefined;
      if (kind === undefined) throw error;
      return this.#remarks.leaveOut(kind, file);
    }
  }
}
