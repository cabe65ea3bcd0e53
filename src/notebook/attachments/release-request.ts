/** The `/raftpad/image/2` request that asks whether a member still needs certain files. */
import { isAttachmentName } from '../../api/attachments/attachments.ts';
import type { RequestStream } from '../../network/types.ts';
import { DecodeError, wholeNumber } from '../../wire/checks.ts';
import { raftpad } from '../../wire/generated/raftpad.js';

export interface ReleaseRequest {
  readonly names: readonly string[];
  /** The log index that the recipient must have applied. Until then, its bin still refers to the files. */
  readonly index: number;
  /** A user has chosen not to wait for offline laptops before freeing the files released up to this index. */
  readonly waivedIndex: number;
}

/** The files that the member still needs, or null if it cannot tell yet. */
export type ReleaseResponse = ReadonlySet<string> | null;

/** The number of file names per request, chosen to fit in one frame. */
const namesPerRequest = 500;

/** Throws UnreachableError. */
export async function sendReleaseRequest(stream: RequestStream, question: ReleaseRequest): Promise<ReleaseResponse> {
  const needed = new Set<string>();
  const unasked = [...question.names];
  do {
    const names = unasked.splice(0, namesPerRequest);
    const request = raftpad.ImageRequest.encode({ release: { ...question, names } });
    const [isKnown, ...flags] = await stream.ask(request, (answer) => answer);
    if (isKnown !== 1 || flags.length !== names.length) return null;
    for (const [index, name] of names.entries()) if (flags[index] !== 0) needed.add(name);
  } while (unasked.length > 0);
  return needed;
}

/** Throws DecodeError. */
export function decodeReleaseRequest({ names, index, waivedIndex }: raftpad.ReleaseRequest): ReleaseRequest {
  if (names.length > namesPerRequest || !names.every(isAttachmentName)) throw new DecodeError('names are invalid');
  return { names, index: wholeNumber(index, 'index'), waivedIndex: wholeNumber(waivedIndex, 'waivedIndex') };
}

export function encodeReleaseResponse({ names }: ReleaseRequest, needed: ReleaseResponse): Uint8Array {
  return Uint8Array.from(needed === null ? [0] : [1, ...names.map((name) => Number(needed.has(name)))]);
}
