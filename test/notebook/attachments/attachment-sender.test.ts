import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { AttachmentSender } from '../../../src/notebook/attachments/attachment-sender.ts';
import { AttachmentStore } from '../../../src/notebook/attachments/attachment-store.ts';
import { raftpad } from '../../../src/wire/generated/raftpad.js';
import { png } from '../../support/members/images.ts';

const chunkBytes = 100_000;
const { name, content } = png(4, 3, 2_500_000);

/** Stores the image, replaces its file with `onDisk`, and requests chunks until the end or an empty answer. */
async function send(onDisk: Buffer): Promise<{ readonly sent: Buffer; readonly isStillOffered: boolean }> {
  const folder = await mkdtemp(join(tmpdir(), 'raftpad-sender-'));
  const store = new AttachmentStore(folder);
  onTestFinished(() => store.close().then(() => rm(folder, { recursive: true })));
  await store.add(content);
  await writeFile(join(folder, name), onDisk);
  const sender = new AttachmentSender(store);
  const chunks: Uint8Array[] = [];
  for (let offset = 0; offset < content.length && chunks.at(-1)?.length !== 0; offset += chunkBytes) {
    const size = Math.min(chunkBytes, content.length - offset);
    chunks.push(await sender.answer(raftpad.ImageRequest.encode({ name, offset, size })));
  }
  return { sent: Buffer.concat(chunks), isStillOffered: store.get(name) !== undefined };
}

it('an intact file is sent whole, in chunks that straddle the blocks that are read', async () => {
  const { sent, isStillOffered } = await send(content);
  expect([sent.equals(content), isStillOffered]).toEqual([true, true]);
});

it.each([
  { damage: 'a changed byte', onDisk: Buffer.from(content).fill(0, 0, 1) },
  { damage: 'a missing end', onDisk: content.subarray(0, 150_000) },
])('a file with $damage is never completed, and no longer offered', async ({ onDisk }) => {
  const { sent, isStillOffered } = await send(onDisk);
  expect(sent.length).toBeLessThan(content.length);
  // A short chunk would make the receiver report this laptop.
  expect(sent.length % chunkBytes).toBe(0);
  expect(isStillOffered).toBe(false);
});
