import { SvelteMap } from 'svelte/reactivity';
import { savedFileName } from '../../../src/api/attachments/attachments.ts';
import type { FileLine, ImageLine } from '../../../src/api/attachments/images.ts';
import { withoutLocation } from '../../../src/api/files/photo-location.ts';
import { uprightImage } from '../../../src/api/attachments/upright-image.ts';
import type { MemberConnection } from '../../client/rpc.ts';
import { AttachmentsState, type PictureSource } from '../../state/files/attachments-state.ts';
import { dataAddressOf } from './data-address.ts';
import { download } from './download.ts';
import { fromBase64 } from './link-storage.ts';
import { sendPhoto } from './send-photo.ts';

/** The shared notes' images and files. They are fetched through the encrypted channel, never by URL. */
export class VisitFiles implements PictureSource {
  readonly #connection: MemberConnection;
  readonly #lines: AttachmentsState;
  readonly #addresses = new SvelteMap<string, string>();
  /** The pictures that the page has asked for. */
  readonly #wanted: string[] = [];
  #pictures: Promise<void> = Promise.resolve();
  /** The host accepts one upload at a time from each visitor. */
  #lastPhoto: Promise<unknown> = Promise.resolve();

  constructor(connection: MemberConnection) {
    this.#connection = connection;
    this.#lines = new AttachmentsState(connection);
    connection.onConnected(() => this.#wanted.forEach((name) => this.#queue(name)));
  }

  find(name: string): ImageLine | null {
    return this.#lines.find(name);
  }

  stateOf(name: string): FileLine | null {
    return this.#lines.stateOf(name);
  }

  /** The first call begins to load the picture. */
  addressOf(name: string): string | null {
    if (this.find(name)?.here !== true) return null;
    if (!this.#wanted.includes(name)) {
      this.#wanted.push(name);
      this.#queue(name);
    }
    return this.#addresses.get(name) ?? null;
  }

  get isSending(): boolean {
    return this.#lines.isUploading;
  }

  /** See `AttachmentsState.deliveryIn`. */
  deliveryIn(textOf: () => string, members: number): Pick<FileLine, 'holders' | 'waiting'> {
    return this.#lines.deliveryIn(textOf, members);
  }

  /** Uploads a photo, and returns its name. Location data is stripped before it leaves the phone. Throws MemberError. */
  add(original: Uint8Array<ArrayBuffer>): Promise<string> {
    const send = async (): Promise<string> => {
      const photo = withoutLocation(original);
      const name = await sendPhoto(this.#connection, photo);
      // Saves downloading it again.
      await this.#keepPicture(name, photo);
      return name;
    };
    const sent = this.#lines.track(this.#lastPhoto.then(send));
    this.#lastPhoto = sent.catch(() => undefined);
    return sent;
  }

  check(): void {
    // Only a member can repair a file.
  }

  /** Hands a file to the browser as a download. Throws MemberError. */
  async save(name: string, label: string): Promise<void> {
    download([await this.read(name)], savedFileName(name, label));
  }

  async #keepPicture(name: string, content: Uint8Array<ArrayBuffer>): Promise<void> {
    const { type, bytes } = await uprightImage(name, content, dataAddressOf);
    if (!this.#addresses.has(name)) this.#addresses.set(name, URL.createObjectURL(new Blob([bytes], { type })));
  }

  /** Loads images one at a time, so that keystrokes don't queue behind them. */
  #queue(name: string): void {
    const load = async (): Promise<void> => {
      if (this.#addresses.has(name)) return;
      await this.#keepPicture(name, new Uint8Array(await (await this.read(name)).arrayBuffer()));
    };
    this.#pictures = this.#pictures.then(load).catch(() => undefined); // the next connection tries again
  }

  /** Throws MemberError. */
  async read(name: string): Promise<Blob> {
    const parts: Uint8Array<ArrayBuffer>[] = [];
    for (let offset = 0; ;) {
      const { content, bytes } = await this.#connection.call('files.read', { name, offset });
      const part = fromBase64(content);
      parts.push(part);
      offset += part.length;
      if (offset >= bytes || part.length === 0) return new Blob(parts);
    }
  }
}
