/**
 * The payload of a log entry starts with a byte that says what follows:
 *
 *     0 | command
 *     1 | length of the key (2 bytes, big-endian) | key | command
 *     2 | a member's addresses, as JSON
 */
import type { MemberId } from '../../raft/types.ts';

export interface MemberAddresses {
  readonly type: 'addresses';
  readonly member: MemberId;
  readonly addresses: readonly string[];
}

export type Payload<Command> =
  | { readonly type: 'command'; readonly command: Command; readonly key: string | undefined }
  | MemberAddresses;

const kinds = { command: 0, keyedCommand: 1, addresses: 2 } as const;
const commandHead = Buffer.of(kinds.command);

export function encodePayload(payload: Payload<Uint8Array>): Uint8Array {
  if (payload.type === 'addresses')
    return Buffer.concat([
      Buffer.of(kinds.addresses),
      Buffer.from(JSON.stringify([payload.member, payload.addresses])),
    ]);
  if (payload.key === undefined) return Buffer.concat([commandHead, payload.command]);
  const key = Buffer.from(payload.key);
  return Buffer.concat([Buffer.of(kinds.keyedCommand, key.length >> 8, key.length & 255), key, payload.command]);
}

export function decodePayload(bytes: Uint8Array): Payload<Buffer> {
  const kind = bytes[0] ?? -1;
  const body = Buffer.from(bytes.buffer, bytes.byteOffset + 1, bytes.length - 1);
  switch (kind) {
    case kinds.command:
      return { type: 'command', command: body, key: undefined };
    case kinds.keyedCommand: {
      const keyEnd = 2 + body.readUInt16BE();
      return { type: 'command', command: body.subarray(keyEnd), key: body.toString('utf8', 2, keyEnd) };
    }
    case kinds.addresses: {
      const [member, addresses] = JSON.parse(body.toString()) as [MemberId, string[]];
      return { type: 'addresses', member, addresses };
    }
    default:
      throw new Error(`unknown kind of log entry: ${kind}`);
  }
}
