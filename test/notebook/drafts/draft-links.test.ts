import { describe, expect, it } from 'vitest';
import { decodeDraftMessage, encodeDraftMessage } from '../../../src/notebook/drafts/draft-codec.ts';
import { DraftLinks } from '../../../src/notebook/drafts/draft-links.ts';
import { networkLimits } from '../../../src/network/protocols.ts';
import type { PeerFrame } from '../../../src/network/types.ts';
import type { DraftMessage } from '../../../src/sync/drafts/messages.ts';
import { asMemberId } from '../../../src/raft/types.ts';
import { DecodeError } from '../../../src/wire/checks.ts';
import { systemClock } from '../../../src/system/clock.ts';

const peer = asMemberId(`12D3KooW${'a'.repeat(44)}`);
const note = 'a'.repeat(32);
const id = '0123456789abcdef';

/** One end of a raft stream. */
class End {
  readonly sent: PeerFrame[] = [];
  readonly heard: string[] = [];
  readonly links = new DraftLinks({
    clock: systemClock,
    network: { send: (_to, frame) => this.sent.push(frame) > 0 },
    disk: { status: () => ({ state: 'ok', freeBytes: null }) },
  });

  constructor() {
    this.links.streamOpened(peer);
  }

  open(): this {
    this.links.open({
      connected: () => void this.heard.push('connected'),
      disconnected: () => void this.heard.push('disconnected'),
      received: (_from, { type }) => void this.heard.push(type),
    });
    return this;
  }

  takeFrom(other: End): void {
    for (const frame of other.sent.splice(0)) {
      if (frame.type === 'condition') this.links.offered(peer);
      else if (frame.type === 'draft-part' || frame.type === 'draft-receipt') this.links.received(peer, frame);
    }
  }
}

function deliver(a: End, b: End): void {
  while (a.sent.length + b.sent.length > 0) {
    a.takeFrom(b);
    b.takeFrom(a);
  }
}

describe('A draft link', () => {
  it('sends only frames that earlier releases understand, until the peer announces draft support', () => {
    const ana = new End().open();
    const bo = new End();
    ana.links.send(peer, { type: 'led' });
    expect(ana.sent.map(({ type }) => type)).toEqual(['condition']);
    deliver(ana, bo);
    expect(() => ana.links.received(peer, { type: 'draft-receipt', size: 0 })).toThrow(DecodeError);
    bo.open().links.send(peer, { type: 'led' });
    deliver(ana, bo);
    expect([ana.heard, bo.heard]).toEqual([['connected', 'led'], ['connected']]);
  });

  it('drops messages for a member that stops reading, then resets both ends', () => {
    const ana = new End().open();
    const bo = new End().open();
    deliver(ana, bo);
    const bytes = new Uint8Array(networkLimits.draftMessageBytes * 0.6);
    for (let i = 0; i < 10; i += 1)
      ana.links.send(peer, { type: 'version', note, base: null, follows: null, hops: 0, bytes });
    deliver(ana, bo);
    expect(ana.heard).toEqual(['connected', 'disconnected', 'connected']);
    expect(bo.heard).toEqual(['connected', 'version', 'version', 'disconnected', 'connected']);
  });
});

describe('A draft message', () => {
  const edit = {
    note,
    base: id,
    editor: peer,
    sequence: 7,
    changes: [2, [1, 'é', '']],
    continues: true,
    atMs: 9,
  } as const;

  it.each<DraftMessage>([
    { type: 'apart', sequencer: peer, hops: 0, parent: null },
    { type: 'apart', sequencer: peer, hops: 2, parent: peer },
    { type: 'led' },
    { type: 'summary', hashes: [0, 2 ** 32 - 1] },
    { type: 'list', groups: [0, 255], notes: [{ note, id }] },
    { type: 'want', note, isWhole: false },
    { type: 'version', note, base: id, follows: null, hops: 0, bytes: Uint8Array.of(1) },
    { type: 'version', note, base: null, follows: id, hops: 3, bytes: Uint8Array.of(1) },
    { type: 'edit', sequencer: peer, hops: 2, ...edit },
    { type: 'step', writer: 'w', step: 3, ...edit },
    { type: 'step', writer: 'w', step: 3, pairsWithoutComments: true, ...edit },
    { type: 'saved', note, id, members: [peer] },
  ])('of type $type round-trips through its encoding', (message) => {
    expect(decodeDraftMessage(new Uint8Array(encodeDraftMessage(message)))).toEqual(message);
  });

  it.each<DraftMessage>([
    { type: 'apart', sequencer: 'nobody', hops: 0, parent: null },
    { type: 'summary', hashes: new Array<number>(257).fill(0) },
    { type: 'list', groups: [256], notes: [] },
    { type: 'want', note: `${note}/base`, isWhole: false },
    { type: 'step', writer: '', step: 3, ...edit },
    { type: 'step', writer: 'w', step: 2 ** 50, ...edit },
    { type: 'saved', note, id: 'short', members: [] },
  ])('of type $type is rejected if a field is invalid', (message) => {
    expect(() => decodeDraftMessage(encodeDraftMessage(message))).toThrow(DecodeError);
  });
});
