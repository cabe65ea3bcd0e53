/** The contents of Raftpad's mDNS packets. None exceeds `maxPacketBytes`, because RFC 6762, section 17, forbids fragments. */
import type multicastDNS from 'multicast-dns';
import type { MemberId } from '../../../raft/types.ts';

export type Records = multicastDNS.ResponseOutgoingPacket['answers'];

export const maxAddresses = 16;
/** A record may be listed as a known answer during the first half of its TTL (section 7.1). */
export const knownAnswerLifetimeMs = 60_000;

const ttlSeconds = (2 * knownAnswerLifetimeMs) / 1_000;
const maxPacketBytes = 1_400;
const headerBytes = 12;
/** The size of a DNS record's fixed fields: type, class, TTL and length. */
const recordFieldBytes = 10;
const maxTextBytes = 255;
const pointerType = 12;
const internetClass = 1;

/**
 * An app's mDNS instance name, which anyone can derive from its PeerId. It is short, so that one query can list a whole
 * classroom.
 */
export function instanceName(peer: MemberId): string {
  return peer.slice(-8);
}

/**
 * Encodes a query with as many known answers as will fit (59). We do this by hand because `dns-packet` cannot compress
 * names.
 */
export function encodeQuery(serviceTag: string, known: Iterable<string>): Buffer {
  const question = Buffer.concat([
    ...serviceTag.split('.').map(label),
    Buffer.of(0),
    words(pointerType, internetClass),
  ]);
  // A compression pointer to the name in the question.
  const service = words(0xc000 + headerBytes);
  const answers = [...known].map((name) => {
    const data = Buffer.concat([label(name), service]);
    return Buffer.concat([service, words(pointerType, internetClass, 0, ttlSeconds, data.length), data]);
  });
  const fitting = firstThatFit(answers, ({ length }) => length, maxPacketBytes - headerBytes - question.length);
  return Buffer.concat([words(0, 0, 1, fitting.length, 0, 0), question, ...fitting]);
}

/**
 * Returns the apps that need not answer, in packet order, or null if no question concerns the app `self`. Other programs
 * combine several questions in one packet (section 5.3).
 */
export function knownAnswersOf(
  serviceTag: string,
  { questions = [], answers = [] }: Partial<multicastDNS.QueryPacket>,
  self: string,
): readonly string[] | null {
  const asksFor = (name: string, type: string): boolean =>
    questions.some((question) => isSameName(question.name, name) && [type, 'ANY'].includes(question.type));
  const asksForAddresses = asksFor(`${self}.${serviceTag}`, 'TXT');
  if (!asksForAddresses && !asksFor(serviceTag, 'PTR')) return null;
  const known = pointersIn(answers, serviceTag).filter(({ ttl = 0 }) => ttl >= ttlSeconds / 2);
  const names = known.map(instanceOf).map((name) => (isSameName(name, self) ? self : name));
  return asksForAddresses ? names.filter((name) => name !== self) : names;
}

/** What a response says about one app. */
export interface MdnsAnnouncement {
  readonly instance: string;
  /** The app is leaving the network (section 10.1). */
  readonly isGoodbye: boolean;
  /** The app's records, in the only form that libp2p understands: one pointer, with the service's name in lower case. */
  readonly records: Records;
}

/** A reflector or proxy may combine several apps and services in one response. */
export function announcementsIn(
  serviceTag: string,
  { answers = [], additionals = [] }: Partial<multicastDNS.ResponsePacket>,
): MdnsAnnouncement[] {
  const texts = [...answers, ...additionals].filter((record) => record.type === 'TXT' && record.ttl !== 0);
  return pointersIn(answers, serviceTag).map((pointer) => ({
    instance: instanceOf(pointer),
    isGoodbye: pointer.ttl === 0,
    records: [{ ...pointer, name: serviceTag }, ...texts.filter(({ name }) => isSameName(name, pointer.data))],
  }));
}

/** Returns the records that remove `records` from other computers' caches (section 10.1). */
export const goodbyeFor = (records: Records): Records => records.map((record) => ({ ...record, ttl: 0 }));

/**
 * Compacts libp2p's answer, which has a separate record, including the PeerId, for each address. libp2p only reads the
 * PeerId from the first address, and accepts all addresses in one record. Also adds public addresses, which some LANs
 * use but libp2p omits.
 */
export function compactAnswer(records: Records, ownAddresses: readonly string[]): Records {
  const [pointer] = records;
  if (pointer?.type !== 'PTR') return [];
  const announced = records.flatMap((record) => (record.type === 'TXT' ? [String(record.data)] : []));
  const texts = [...new Set([...announced, ...ownAddresses.map((address) => `dnsaddr=${address}`)])]
    .filter(({ length }) => length <= maxTextBytes)
    .slice(0, maxAddresses)
    .map((text, at) => (at === 0 ? text : text.replace(/\/p2p\/.*/, '')));
  const usedBytes = headerBytes + 2 * recordFieldBytes + nameBytes(pointer.name) + 2 * nameBytes(pointer.data);
  const data = firstThatFit(texts, ({ length }) => length + 1, maxPacketBytes - usedBytes);
  return [pointer, { name: pointer.data, type: 'TXT', ttl: ttlSeconds, data }];
}

type Pointer = Records[number] & { readonly type: 'PTR'; readonly data: string; readonly ttl?: number };

const pointersIn = (records: Records, serviceTag: string): Pointer[] =>
  records.filter((record): record is Pointer => record.type === 'PTR' && isSameName(record.name, serviceTag));
const instanceOf = ({ data }: Pointer): string => data.replace(/\..*/s, '');
/** Section 16. */
const isSameName = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

function firstThatFit<Item>(items: readonly Item[], bytesOf: (item: Item) => number, maxBytes: number): Item[] {
  let bytes = 0;
  return items.filter((item) => (bytes += bytesOf(item)) <= maxBytes);
}

const nameBytes = (name: string): number => name.length + 2;
const label = (text: string): Buffer => Buffer.concat([Buffer.of(text.length), Buffer.from(text)]);
const words = (...values: readonly number[]): Buffer => Buffer.from(values.flatMap((each) => [each >> 8, each & 0xff]));
