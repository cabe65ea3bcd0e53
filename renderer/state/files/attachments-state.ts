import { SvelteMap, SvelteSet } from 'svelte/reactivity';
import { attachmentAddress, attachmentsIn, isImageName } from '../../../src/api/attachments/attachments.ts';
import type { FileLine, ImageLine } from '../../../src/api/attachments/images.ts';
import type { MemberConnection } from '../../client/rpc.ts';

export type PictureSource = Pick<AttachmentsState, 'find' | 'addressOf' | 'check'>;

/** All images and files of the group. The sizes are known before a note opens, so that its text does not jump. */
export class AttachmentsState {
  readonly #connection: MemberConnection;
  readonly #lines = new SvelteMap<string, FileLine | ImageLine>();
  readonly #uploads = new SvelteSet<Promise<string>>();
  /** The attachments that this page has added. */
  readonly #added = new SvelteSet<string>();
  /** The attachments on this laptop that a majority or all others lack, such as those from before a restart or an import. */
  readonly #waiting = new SvelteSet<string>();

  constructor(connection: MemberConnection) {
    this.#connection = connection;
    connection.onConnected(() => this.#load());
    connection.on('notes', ({ type }) => {
      if (type === 'replaced') this.#load();
    });
    connection.on('images', ({ images, deleted }) => this.#change(images, deleted));
    connection.on('files', ({ files, deleted }) => this.#change(files, deleted));
  }

  takeRecorded(lines: readonly FileLine[]): void {
    this.#change(lines, []);
  }

  /** Returns null if no laptop is known to have the image. */
  find(name: string): ImageLine | null {
    const line = this.stateOf(name);
    return line !== null && 'width' in line ? line : null;
  }

  /** Returns the URL to load an image from, or null if it hasn't arrived yet. */
  addressOf(name: string): string | null {
    return this.find(name)?.here === true ? attachmentAddress(name) : null;
  }

  /** Like `find`, for any attachment. */
  stateOf(name: string): FileLine | ImageLine | null {
    return this.#lines.get(name) ?? null;
  }

  /** Stores a file, or an image if `fileName` is omitted, and returns its name. Throws MemberError. */
  add(content: Uint8Array<ArrayBuffer>, fileName?: string): Promise<string> {
    return this.track(this.#store(content, fileName));
  }

  /** Makes the save status account for an upload, which resolves to the attachment's name. */
  async track(upload: Promise<string>): Promise<string> {
    this.#uploads.add(upload);
    const name = await upload.finally(() => this.#uploads.delete(upload));
    this.#added.add(name);
    return name;
  }

  get isUploading(): boolean {
    return this.#uploads.size > 0;
  }

  /** Returns how far the new attachments in a text have spread. Files travel more slowly than text. */
  deliveryIn(textOf: () => string, members: number): Pick<FileLine, 'holders' | 'waiting'> {
    const lineOf = (name: string) => this.stateOf(name) ?? { holders: 1, waiting: true };
    const isComplete = this.#waiting.size === 0 && [...this.#added].every((name) => lineOf(name).holders >= members);
    const names = isComplete ? [] : attachmentsIn(textOf());
    const lines = names.filter((name) => this.#added.has(name) || this.#waiting.has(name)).map(lineOf);
    return {
      holders: Math.min(members, ...lines.map(({ holders }) => holders)),
      waiting: lines.some(({ waiting }) => waiting),
    };
  }

  /** Returns the attachments in a text, or all known ones if there is no text to go by. */
  namesIn(text: string | null): string[] {
    return text === null ? [...this.#lines.keys()] : attachmentsIn(text);
  }

  /** Makes the member fetch the image again if its file is damaged. */
  check(name: string): void {
    this.#connection.call('images.check', { name }).catch(() => undefined); // the note already shows the failure
  }

  async #store(content: Uint8Array<ArrayBuffer>, fileName: string | undefined): Promise<string> {
    const line = await (fileName === undefined
      ? this.#connection.call('images.add', { content })
      : this.#connection.call('files.add', { content, fileName }));
    this.#change([line], []);
    return line.name;
  }

  #change(lines: readonly FileLine[], deleted: readonly string[]): void {
    for (const line of lines) {
      this.#lines.set(line.name, line);
      if (line.onlyHere === true || (line.here && line.waiting)) this.#waiting.add(line.name);
      else this.#waiting.delete(line.name);
    }
    for (const name of deleted) {
      this.#lines.delete(name);
      this.#waiting.delete(name);
    }
  }

  /**
   * Applies each list as soon as it arrives, because later events build on it. A laptop without a group has no
   * attachments.
   */
  #load(): void {
    const replace = (lines: readonly FileLine[], isImage: boolean): void => {
      const earlier = [...this.#lines.keys()].filter((name) => isImageName(name) === isImage);
      this.#change([], earlier);
      this.#change(lines, []);
    };
    this.#connection.call('images.list', {}).then(
      ({ images }) => replace(images, true),
      () => replace([], true),
    );
    this.#connection.call('files.list', {}).then(
      ({ files }) => replace(files, false),
      () => replace([], false),
    );
  }
}
