/**
 * Invite links, `raftpad://join/…`, as text or as a QR code. The part after the last slash is base64url:
 *
 *     feature level (1 byte) | length of the body (2 bytes, big-endian) | body | first 4 bytes of SHA-256 over the rest
 *
 * The body is the message InviteLink. The header and checksum allow precise errors for links that are incomplete, mistyped
 * or made by a newer Raftpad. Never log a link: anyone who has it can join.
 */
import { createHash } from 'node:crypto';
import { publicKeyFromRaw } from '@libp2p/crypto/keys';
import { peerIdFromPublicKey, peerIdFromString } from '@libp2p/peer-id';
import { multiaddr } from '@multiformats/multiaddr';
import type { Multiaddr } from '@multiformats/multiaddr';
import { asMemberId } from '../../raft/types.ts';
import type { MemberId } from '../../raft/types.ts';
import { DecodeError, guardDecode, required, text } from '../../wire/checks.ts';
import { raftpad } from '../../wire/generated/raftpad.js';
import { advertisedAddresses } from '../transport/address-order.ts';
import { dialableAddresses, hostOf, isHostName, portOf } from '../transport/addresses.ts';
import { isPeerId } from '../codec/entry-codec.ts';
import { fieldLimits } from '../codec/frame-codec.ts';
import { inviteBytes } from './invite-proof.ts';
import { cleanTypedText } from '../shared/typed-text.ts';
import type { Invitation, KnownMember } from '../types.ts';

type InviteLinkProblem = 'not-an-invite' | 'cut-off' | 'damaged' | 'newer';

/** The pasted text is not a valid invite. The message is user-facing, and never includes the text. */
export class InviteLinkError extends Error {
  override readonly name = 'InviteLinkError';
  readonly problem: InviteLinkProblem;

  constructor(problem: InviteLinkProblem) {
    super(messages[problem]);
    this.problem = problem;
  }
}

const messages: Readonly<Record<InviteLinkProblem, string>> = {
  'not-an-invite': 'This is not a Raftpad invite. An invite is a link that begins with raftpad://join/.',
  'cut-off': 'The end of the invite is missing. Copy the whole link, up to the last character.',
  damaged: 'The invite is damaged: a character is missing, wrong or added. Copy the link again.',
  newer: 'The invite was made by a newer Raftpad. Update Raftpad on this laptop, then use the invite again.',
};

const linkStart = 'raftpad://join/';

const headerBytes = 3;
const checkBytes = 4;
const clusterIdBytes = 16;
const maxBodyBytes = 1_024;
const maxOthers = 2;
const maxAddresses = { inviter: 4, other: 3 } as const;
/** The maximum length of a pasted link in characters, allowing for whatever a mail client adds. */
const maxLinkLength = 4_096;

/**
 * Encodes an invite as a link. Only the best addresses are included, because a long link makes a QR code too dense to
 * scan.
 */
export function encodeInviteLink(invitation: Invitation, featureLevel = 1): string {
  return linkStart + encodeInviteCode(invitation, featureLevel);
}

/** Returns the part of a link after the last slash. */
export function encodeInviteCode(invitation: Invitation, featureLevel = 1): string {
  const { clusterId, clusterName, secret, inviter, others, isForRoom, isForObservers } = invitation;
  const inviterKey = rawKeyOf(inviter.member);
  if (inviterKey === null) throw new Error('the inviter has no Ed25519 key');
  // A log can name members with invalid IDs. Omit them.
  const named = others.flatMap((other) => {
    const publicKey = rawKeyOf(other.member);
    return publicKey === null ? [] : [laptopToWire(publicKey, { ...other, name: '' }, maxAddresses.other)];
  });
  const wire = {
    clusterId: Buffer.from(clusterId, 'hex'),
    clusterName,
    secret,
    inviter: laptopToWire(inviterKey, inviter, maxAddresses.inviter),
    others: named.slice(0, maxOthers),
    ...(isForRoom ? { isForRoom } : {}),
    ...(isForObservers ? { isForObservers } : {}),
  };
  // Long host names may leave no room for all members.
  while (wire.others.length > 0 && raftpad.InviteLink.encode(wire).byteLength > maxBodyBytes) wire.others.pop();
  const body = raftpad.InviteLink.encode(wire);
  const header = Buffer.from([featureLevel, body.byteLength >> 8, body.byteLength & 255]);
  const checked = Buffer.concat([header, body]);
  return Buffer.concat([checked, checkOf(checked)]).toString('base64url');
}

/** Parses a pasted link, ignoring surrounding whitespace and punctuation. Throws InviteLinkError. */
export function parseInviteLink(pasted: string, supportedLevel = 1): Invitation {
  if (pasted.length > maxLinkLength) throw new InviteLinkError('not-an-invite');
  return parseInviteCode(codeOf(pasted), supportedLevel);
}

/** Throws InviteLinkError. */
export function parseInviteCode(code: string, supportedLevel = 1): Invitation {
  if (!/^[\w-]*$/.test(code)) throw new InviteLinkError('damaged');
  const bytes = Buffer.from(code, 'base64url');
  const [first, high, low] = bytes;
  if (first === undefined) throw new InviteLinkError('cut-off');
  if (first === 0) throw new InviteLinkError('damaged');
  if (first > supportedLevel) throw new InviteLinkError('newer');
  if (high === undefined || low === undefined) throw new InviteLinkError('cut-off');
  const bodyBytes = high * 256 + low;
  if (bodyBytes > maxBodyBytes) throw new InviteLinkError('damaged');
  const missing = headerBytes + bodyBytes + checkBytes - bytes.byteLength;
  if (missing > 0) throw new InviteLinkError('cut-off');
  const checked = bytes.subarray(0, headerBytes + bodyBytes);
  if (missing < 0 || !checkOf(checked).equals(bytes.subarray(checked.byteLength))) throw new InviteLinkError('damaged');
  try {
    return guardDecode('invite', () => invitationFromWire(checked.subarray(headerBytes)));
  } catch (error) {
    if (error instanceof DecodeError) throw new InviteLinkError('damaged');
    throw error;
  }
}

function codeOf(pasted: string): string {
  // Mail clients wrap long lines, and some programs add a trailing slash.
  const link = cleanTypedText(pasted).replace(/\s+|\/+$/g, '');
  const prefix = /^raftpad:(?:\/\/)?join(?:\/|$)/i.exec(link);
  if (prefix === null) throw new InviteLinkError('not-an-invite');
  return link.slice(prefix[0].length);
}

function invitationFromWire(body: Uint8Array): Invitation {
  const laptopLimits = { addresses: fieldLimits.addresses, hosts: fieldLimits.addresses };
  const limits = { inviter: laptopLimits, others: fieldLimits.addresses, others$: laptopLimits };
  const wire = raftpad.InviteLink.decode(body, { limits });
  const clusterId = ofLength(wire.clusterId, clusterIdBytes, 'clusterId');
  return {
    clusterId: clusterId.toHex(),
    clusterName: text(wire.clusterName, fieldLimits.nameLength, 'clusterName'),
    secret: new Uint8Array(ofLength(wire.secret, inviteBytes.secret, 'secret')),
    inviter: laptopFromWire(required(wire.inviter, 'inviter')),
    others: wire.others.map(laptopFromWire),
    ...(wire.isForRoom === true ? { isForRoom: true } : {}),
    ...(wire.isForObservers === true ? { isForObservers: true } : {}),
  };
}

function laptopFromWire(wire: raftpad.InviteLink.Laptop): KnownMember {
  const key = publicKeyFromRaw(ofLength(wire.publicKey, inviteBytes.publicKey, 'publicKey'));
  const member = asMemberId(peerIdFromPublicKey(key).toString());
  const name = text(wire.name, fieldLimits.nameLength, 'name');
  const addresses = [...wire.hosts.map(addressFromText), ...wire.addresses.map(addressFromBytes)];
  return { member, name, addresses: addresses.filter((address) => address !== null) };
}

function laptopToWire(publicKey: Uint8Array, laptop: KnownMember, most: number): raftpad.InviteLink.Laptop {
  const best = bestAddresses(laptop).slice(0, most);
  const hosts = best.filter((address) => !isIP(address)).map((address) => `${hostOf(address)}:${portOf(address)}`);
  return { publicKey, name: laptop.name, addresses: best.filter(isIP).map(addressToBytes), hosts };
}

/** Returns null if `member` is not a PeerId with an Ed25519 key. */
function rawKeyOf(member: MemberId): Uint8Array | null {
  const { publicKey } = isPeerId(member) ? peerIdFromString(member) : {};
  return publicKey?.type === 'Ed25519' ? publicKey.raw : null;
}

/**
 * Ignores this laptop's interfaces, since the newcomer could be on any network and each laptop has already sorted its
 * own addresses. IPv6 link-local addresses are dropped, because they would refer to a different link on another laptop.
 */
function bestAddresses({ member, addresses }: KnownMember): Multiaddr[] {
  const usable = dialableAddresses(addresses, member).filter(
    (address) => portOf(address) > 0 && !/^\/ip6\/fe[89ab]/i.test(address.toString()),
  );
  return advertisedAddresses(usable, []);
}

const isIP = (address: Multiaddr): boolean => address.toString().startsWith('/ip');

function addressToBytes(address: Multiaddr): Uint8Array {
  // The first byte is the protocol code.
  const ip = multiaddr(address.getComponents().slice(0, 1)).bytes.subarray(1);
  return Buffer.concat([ip, Buffer.of(portOf(address) >> 8, portOf(address) & 255)]);
}

/** Returns null unless the text is a host name and a port. */
function addressFromText(hostAndPort: string): string | null {
  const [, host = '', port] = /^(.*):(\d{1,5})$/.exec(hostAndPort) ?? [];
  return isHostName(host) ? `/dns/${host}/tcp/${port}` : null;
}

/** Returns null for a kind of address that this version does not know. */
function addressFromBytes(bytes: Uint8Array): string | null {
  const buffer = Buffer.from(bytes);
  const isShort = buffer.byteLength === 6;
  if (!isShort && buffer.byteLength !== 18) return null;
  const ip = buffer.subarray(0, -2);
  const host = isShort ? ip.join('.') : (ip.toString('hex').match(/.{4}/g) ?? []).join(':');
  return multiaddr(`/${isShort ? 'ip4' : 'ip6'}/${host}/tcp/${buffer.readUInt16BE(ip.byteLength)}`).toString();
}

function ofLength(bytes: Uint8Array | undefined, length: number, field: string): Uint8Array {
  const present = required(bytes, field);
  if (present.byteLength !== length) throw new DecodeError(`${field} has the wrong length`);
  return present;
}

function checkOf(bytes: Uint8Array): Buffer {
  return createHash('sha256').update(bytes).digest().subarray(0, checkBytes);
}
