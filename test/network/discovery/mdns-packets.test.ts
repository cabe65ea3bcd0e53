import { expect, test } from 'vitest';
import { announcementsIn, encodeQuery, knownAnswersOf } from '../../../src/network/discovery/mdns/packets.ts';
import { appService } from '../../../src/network/service.ts';

const serviceTag = appService.mdnsTag;

test('a query names as many known apps as fit into 1,400 bytes, at least 40', () => {
  const packet = encodeQuery(
    serviceTag,
    Array.from({ length: 500 }, (_, at) => String(at).padStart(8, '0')),
  );
  expect(packet.length).toBeLessThanOrEqual(1_400);
  const answerCount = packet.readUInt16BE(6);
  expect(answerCount).toBeGreaterThanOrEqual(40);
  expect(packet.includes(String(answerCount - 1).padStart(8, '0'))).toBe(true);
});

test('only fresh Raftpad records count as known answers', () => {
  const pointer = (name: string, ttl: number) => ({ type: 'PTR', name, ttl, data: `app${ttl}.${name}` }) as const;
  const answers = [pointer(serviceTag, 60), pointer(serviceTag, 59), pointer('_ipp._tcp.local', 120)];
  const asking = (name: string) =>
    knownAnswersOf(serviceTag, { type: 'query', questions: [{ name, type: 'PTR' }], answers }, 'self');
  expect(asking(serviceTag)).toEqual(['app60']);
  expect(asking('_ipp._tcp.local')).toBeNull();
});

test('a question is answered wherever it is in the packet, and in whatever case', () => {
  const printers = { name: '_ipp._tcp.local', type: 'PTR' } as const;
  const shouted = serviceTag.toUpperCase();
  const answers = [{ type: 'PTR', name: shouted, ttl: 120, data: `ANA.${shouted}` } as const];
  const asking = (name: string, type: 'PTR' | 'TXT' | 'A') =>
    knownAnswersOf(serviceTag, { questions: [printers, { name, type }], answers }, 'Ana');
  expect(asking(shouted, 'PTR')).toEqual(['Ana']);
  expect(asking(`ana.${serviceTag}`, 'TXT')).toEqual([]);
  expect(asking(`Bo.${serviceTag}`, 'TXT')).toBeNull();
  expect(asking(serviceTag, 'A')).toBeNull();
});

test('a response is split by app, and a goodbye is no announcement', () => {
  const pointer = (app: string, ttl: number, name = serviceTag) =>
    ({ type: 'PTR', name, ttl, data: `${app}.${name}` }) as const;
  const text = (app: string) => ({ type: 'TXT', name: `${app}.${serviceTag}`, ttl: 120, data: app }) as const;
  const answers = [
    pointer('Ana', 120, serviceTag.toUpperCase()),
    pointer('Bo', 0),
    pointer('A4', 120, '_ipp._tcp.local'),
  ];
  expect(announcementsIn(serviceTag, { answers, additionals: [text('Chen'), text('Ana')] })).toMatchObject([
    { instance: 'Ana', isGoodbye: false, records: [{ name: serviceTag }, text('Ana')] },
    { instance: 'Bo', isGoodbye: true },
  ]);
});
