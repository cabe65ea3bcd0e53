import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { attachmentAddress, attachmentsIn, typeOfAttachment } from '../../api/attachments/attachments.ts';
import { withoutLocation } from '../../api/files/photo-location.ts';
import type { ExportPurpose } from '../../api/import-export/folders.ts';
import type { AttachmentReader } from '../../notebook/attachments/attachment-store.ts';
import { hashOf } from '../../notebook/attachments/identify-image.ts';
import { syncUserFolder } from '../../storage/files/user-folders.ts';
import { writeUserFile } from '../shared/user-files.ts';
import { purposeNeededError } from './exported-texts.ts';

/** The `attachments/` folder of a Markdown export. */
export class ExportedAttachments {
  readonly #source: AttachmentReader;
  readonly #folder: string;
  readonly #purpose: ExportPurpose;
  /** A photo loses its name with its location. The name is the original's hash, which would confirm a guess at the place. */
  readonly #newNames = new Map<string, string>();
  #created: Promise<void> | null = null;
  #missing = 0;

  constructor(source: AttachmentReader, exportFolder: string, purpose: ExportPurpose) {
    this.#source = source;
    this.#folder = join(exportFolder, attachmentAddress(''));
    this.#purpose = purpose;
  }

  /** The number of attachments that this laptop does not have. */
  get missing(): number {
    return this.#missing;
  }

  get removedLocations(): number {
    return this.#newNames.size;
  }

  /** Throws system errors, and ApiError `purpose-needed`. */
  async copy(name: string): Promise<void> {
    const original = await this.#source.read(name);
    if (original === null) {
      this.#missing += 1;
      return;
    }
    const content = this.#purpose === 'complete' ? original : withoutLocation(original);
    if (content !== original && Buffer.compare(content, original) !== 0) {
      if (this.#purpose === 'undecided') throw purposeNeededError('A photo has a location.');
      this.#newNames.set(name, `${await hashOf(content)}.${typeOfAttachment(name)}`);
    }
    await (this.#created ??= mkdir(this.#folder));
    await writeUserFile(join(this.#folder, this.#newNames.get(name) ?? name), content, { isFromOthers: true });
  }

  /** Call this after the last `copy`. */
  async sync(): Promise<void> {
    if (this.#created !== null) await syncUserFolder(this.#folder);
  }

  /** Points a text at the copies. */
  linkedFrom(text: string): string {
    const rename = (result: string, name: string): string => result.replaceAll(name, this.#newNames.get(name) ?? name);
    return this.#newNames.size === 0 ? text : attachmentsIn(text).reduce(rename, text);
  }
}
