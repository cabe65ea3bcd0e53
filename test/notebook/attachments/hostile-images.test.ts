import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { FrameConversation } from '../../../src/network/transport/frame-conversation.ts';
import { networkLimits, protocols } from '../../../src/network/protocols.ts';
import { raftpad } from '../../../src/wire/generated/raftpad.js';
import { HostilePeer } from '../../network/support/hostile-peer.ts';
import { addressOf, Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { HostileMember } from '../../support/members/hostile-member.ts';
import { addImage, imageFiles, png, waitForImage, type TestImage } from '../../support/members/images.ts';
import { writeNote } from '../../support/members/notes.ts';

const laptops = new Laptops();
const patience = { timeout: 30_000 };
let ana: MemberProcess;
let bo: MemberProcess;
let mallory: HostileMember;
/** Mallory's response to a request, or null to reset the stream. */
let answer: (offset: number, size: number) => Uint8Array | null;

beforeAll(async () => {
  const members = await laptops.cluster('Ana', 'Bo', 'Mallory');
  ana = members[0]!;
  bo = members[1]!;
  mallory = await HostileMember.takeOver(members[2]!, [ana, bo]);
  await mallory.peer.libp2p.handle(protocols.image, async (stream) => {
    const conversation = new FrameConversation(
      stream,
      networkLimits.requestFrameBytes,
      networkLimits.openImageRequests,
    );
    for (;;) {
      const { offset, size } = raftpad.ImageRequest.decode(await conversation.next(AbortSignal.timeout(30_000)));
      const bytes = answer(offset!, size!);
      if (bytes === null) return stream.abort(new Error('closed the lid'));
      conversation.send(bytes);
    }
  });
});
beforeEach(() => {
  answer = () => null;
  bo.notices.length = 0;
});
afterAll(async () => {
  await mallory.stop();
  await laptops.close();
});

function offer({ name, content }: TestImage, bytes = content.length): void {
  mallory.say(bo, { type: 'images', added: [{ name, bytes, width: 4, height: 3 }], removed: [] });
}

async function untilPartial({ name }: TestImage): Promise<void> {
  const size = async (): Promise<number> => (await stat(join(bo.dataDirectory, 'attachments', `${name}.partial`))).size;
  await expect.poll(size, patience).toBeGreaterThanOrEqual(100_000);
}

/** Returns the length of Ana's response, or null if she closed the stream. */
async function request(peer: HostilePeer, name: string, size = 10): Promise<number | null> {
  try {
    const stream = await (await peer.connect(addressOf(ana))).newStream(protocols.image);
    const conversation = new FrameConversation(stream, networkLimits.requestFrameBytes);
    conversation.send(raftpad.ImageRequest.encode({ name, offset: 0, size }));
    return (await conversation.next(AbortSignal.timeout(20_000))).length;
  } catch {
    return null;
  }
}

it('a member can fetch images but no other files, and a non-member can fetch nothing', async () => {
  const { name } = await addImage(ana);
  const stranger = await HostilePeer.start();
  expect(await request(stranger, name)).toBeNull();
  await stranger.stop();
  expect(await request(mallory.peer, name)).toBe(10);
  expect(await request(mallory.peer, '../identity.key')).toBe(0);
  expect(await request(mallory.peer, name, 2 ** 30)).toBeNull();
});

it('offers with an invalid name or size are ignored', async () => {
  const huge = png();
  const valid = png();
  offer({ ...huge, name: '../identity.key' });
  offer(huge, 2 ** 31);
  offer(valid);
  await waitForImage(bo, valid, { here: false });
  const names = (await bo.call('images.list', {})).images.map(({ name }) => name);
  expect(names.filter((name) => [huge.name, '../identity.key'].includes(name))).toEqual([]);
});

it('an interrupted transfer resumes after the receiver crashes', async () => {
  const image = png(4, 3, 500_000);
  answer = (offset, size) => (offset < 100_000 ? image.content.subarray(offset, offset + size) : null);
  offer(image);
  await writeNote(ana, 'Interrupted', image.markdown);
  await untilPartial(image);
  await bo.end('SIGKILL');
  bo = await laptops.restart(bo);
  await mallory.connect(bo);
  answer = (offset, size) => (offset < 100_000 ? null : image.content.subarray(offset, offset + size));
  offer(image);
  await waitForImage(bo, image);
});

it('an image with the wrong content is reported and discarded, and a bad partial download does not corrupt the real one', async () => {
  const image = png(4, 3, 500_000);
  const wrong = png(4, 3, 500_000);
  answer = (offset, size) => wrong.content.subarray(offset, offset + size);
  const before = await imageFiles(bo.dataDirectory);
  offer(image);
  await writeNote(ana, 'Forged', image.markdown);
  const reported = (): string[] =>
    bo.notices.flatMap((notice) => (notice.type === 'peer-misbehaves' ? notice.peer : []));
  await expect.poll(reported, patience).toEqual([mallory.self]);
  expect(await imageFiles(bo.dataDirectory)).toEqual(before);

  answer = (offset, size) => (offset < 100_000 ? wrong.content.subarray(offset, offset + size) : null);
  await untilPartial(image);
  await addImage(ana, image);
  await waitForImage(bo, image);
  expect(reported()).toEqual([mallory.self]);
});
