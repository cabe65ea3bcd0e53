import { createHash, randomBytes } from 'node:crypto';
import { readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { crc32, deflateSync } from 'node:zlib';
import { expect } from 'vitest';
import { attachmentMarkdown, isAttachmentName } from '../../../src/api/attachments/attachments.ts';
import type { ImageLine } from '../../../src/api/attachments/images.ts';
import type { MemberProcess } from './harness.ts';

export interface TestImage {
  readonly name: string;
  readonly content: Buffer;
  readonly markdown: string;
}

/** Returns a new PNG with a gradient. Random bytes after its end make it unique, and as large as a test needs. */
export function png(width = 4, height = 3, extraBytes = 16): TestImage {
  const number = (value: number): Buffer => Buffer.from(value.toString(16).padStart(8, '0'), 'hex');
  const chunk = (type: string, ...data: Buffer[]): Buffer => {
    const body = Buffer.concat([Buffer.from(type), ...data]);
    return Buffer.concat([number(body.length - 4), body, number(crc32(body))]);
  };
  const rows = Array.from({ length: height }, (_, y) => {
    const shade = (100 * y) / height;
    return Buffer.concat([
      Buffer.of(0),
      Buffer.alloc(3 * width, Buffer.of(205 - 1.5 * shade, 227 - shade, 223 - shade)),
    ]);
  });
  const content = Buffer.concat([
    Buffer.from('89504e470d0a1a0a', 'hex'),
    chunk('IHDR', number(width), number(height), Buffer.of(8, 2, 0, 0, 0)),
    chunk('IDAT', deflateSync(Buffer.concat(rows))),
    chunk('IEND'),
    randomBytes(extraBytes),
  ]);
  const name = `${createHash('sha256').update(content).digest('hex')}.png`;
  return { name, content, markdown: attachmentMarkdown(name, 'plan') };
}

export async function addImage(member: MemberProcess, image = png()): Promise<TestImage> {
  const path = join(member.dataDirectory, image.name);
  await writeFile(path, image.content);
  await member.call('images.add', { path });
  await rm(path);
  return image;
}

export async function waitForImage(
  member: MemberProcess,
  image: TestImage,
  expected: Partial<ImageLine> = { here: true },
): Promise<void> {
  const line = async (): Promise<ImageLine | undefined> =>
    (await member.call('images.list', {})).images.find(({ name }) => name === image.name);
  await expect.poll(line, { timeout: 45_000 }).toMatchObject(expected);
}

/** Returns the names of the image files in a data directory or an archived copy. */
export async function imageFiles(folder: string): Promise<Set<string>> {
  return new Set((await readdir(join(folder, 'attachments')).catch(() => [])).filter(isAttachmentName));
}

export const namesOf = (...images: readonly TestImage[]): Set<string> => new Set(images.map(({ name }) => name));
