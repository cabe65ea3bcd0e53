import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import type { Client } from './local-document.ts';
import { LocalDocument } from './local-document.ts';
import { sampleSize } from '../../support/thorough.ts';

async function opened(document: LocalDocument, clientId = 'me'): Promise<Client> {
  const client = document.connect(clientId);
  void client.session.open();
  await client.settle();
  return client;
}

describe('an open note', () => {
  test('sends local edits and receives those of others', async () => {
    const document = new LocalDocument('hello');
    const client = await opened(document);
    client.type(5, 5, ' world');
    document.edit(0, 0, 'Oh, ');
    await client.settle();
    expect([client.text, document.text.toString()]).toEqual(['Oh, hello world', 'Oh, hello world']);
  });

  test('renders edits that arrive while the window is busy in one batch', async () => {
    const document = new LocalDocument('');
    const client = await opened(document);
    const idleCallbacks: (() => void)[] = [];
    client.session.attach({ ...client.view(), whenIdle: (callback) => idleCallbacks.push(callback) });
    const update = vi.spyOn(client.editor!, 'update');
    for (const letter of 'dcba') document.edit(0, 0, letter);
    await client.settle();
    expect(client.text).toBe('d');
    idleCallbacks.shift()?.();
    expect(client.text).toBe('abcd');
    expect(update).toHaveBeenCalledTimes(2);

    document.edit(0, 0, '>');
    client.type(4, 4, '!');
    await client.settle();
    expect([client.text, client.session.isSettled]).toEqual(['>abcd!', true]);
  });

  test('parses once for a long run of edits, even with commit notifications in between', async () => {
    const document = new LocalDocument('');
    const client = await opened(document);
    const idleCallbacks: (() => void)[] = [];
    client.session.attach({ ...client.view(), whenIdle: (callback) => idleCallbacks.push(callback) });
    const update = vi.spyOn(client.editor!, 'update');
    for (let version = 1; version <= 100; version += 1) {
      document.edit(0, 0, 'x');
      await client.settle();
      client.session.receive({ type: 'pending', note: 'a'.repeat(32), epoch: '1', version, pending: [[0, version]] });
    }
    idleCallbacks.shift()?.();
    expect(update.mock.calls.map(([transactions]) => transactions.length)).toEqual([1, 1]);
    expect(client.pending).toEqual([[0, 100]]);

    client.type(100, 100, '!');
    await client.settle();
    expect(document.text.toString()).toBe(`${'x'.repeat(100)}!`);
  });

  test('accepts input while a batch is in flight, and sends the input with the next one', async () => {
    const document = new LocalDocument('');
    const client = await opened(document);
    for (const [position, letter] of Array.from('keystrokes').entries()) client.type(position, position, letter);
    expect(client.text).toBe('keystrokes');
    await client.settle();
    expect(document.text.toString()).toBe('keystrokes');
  });

  test('resends a rejected edit with its original form, however often it was rebased', async () => {
    const document = new LocalDocument('six');
    const client = await opened(document);
    const push = vi.spyOn(document, 'push');
    document.refusal = 'disk-full';
    client.type(0, 3, 'ten');
    await client.settle();
    document.edit(0, 0, 'at ');
    await client.settle();
    document.refusal = null;
    document.edit(0, 0, 'Go ');
    await client.settle();
    expect(document.text.toString()).toBe('Go at ten');
    expect(push.mock.lastCall?.[0].original).toEqual({ version: 0, changes: [[3, 'ten']] });
  });

  test('marks uncommitted text at its current position', async () => {
    const document = new LocalDocument('kept here');
    document.pending = [[0, 4]];
    const client = await opened(document);
    expect(client.pending).toEqual([[0, 4]]);
    client.type(0, 0, '>> ');
    client.session.receive({ type: 'pending', note: 'a'.repeat(32), epoch: '1', version: 0, pending: [[5, 9]] });
    expect(client.pending).toEqual([
      [8, 12],
      [0, 3],
    ]);
  });

  test('keeps text typed while the member restarts', async () => {
    const document = new LocalDocument('one two');
    const client = await opened(document);
    document.restart();
    expect(client.state).toEqual({ type: 'reopening' });
    client.type(7, 7, ' three');
    document.edit(0, 3, 'ONE');
    void client.session.open();
    await client.settle();
    expect([client.text, document.text.toString()]).toEqual(['ONE two three', 'ONE two three']);
  });

  test('does not duplicate a batch that the member persisted but did not acknowledge before a crash', async () => {
    const document = new LocalDocument('base ');
    const client = await opened(document);
    client.type(5, 5, 'typed');
    await client.memberReceives();
    document.restart();
    expect(document.text.toString()).toBe('base typed');
    void client.session.open();
    await client.settle();
    expect([client.text, document.text.toString()]).toEqual(['base typed', 'base typed']);
  });

  test('gives back a comment that the member reverted, even if the response was lost', async () => {
    const document = new LocalDocument('base');
    const client = await opened(document);
    client.type(4, 4, '{>>Why?<<}');
    await client.memberReceives();
    document.edit(4, 14, '');
    document.restart();
    void client.session.open();
    await client.settle();
    expect([client.text, client.refused]).toEqual(['base', ['Why?']]);
  });

  test('resends a batch that the member did not persist before a crash', async () => {
    const document = new LocalDocument('base ');
    const client = await opened(document);
    client.type(5, 5, 'typed');
    document.restart();
    void client.session.open();
    await client.settle();
    expect(document.text.toString()).toBe('base typed');
  });

  test('is opened again if the member reports a stale version', async () => {
    const document = new LocalDocument('text');
    const client = await opened(document);
    document.failNextPush = 'stale-document';
    client.type(4, 4, '!');
    await client.settle();
    expect([client.text, document.text.toString(), client.state]).toEqual([
      'text!',
      'text!',
      { type: 'open', unsaved: null, refused: null },
    ]);
  });

  test('reports why the last edits could not be persisted, and keeps them in the window', async () => {
    const document = new LocalDocument('text');
    const client = await opened(document);
    document.failNextPush = 'storage-failed';
    client.type(4, 4, '!');
    await client.settle();
    expect([client.text, client.state]).toEqual(['text!', { type: 'open', unsaved: 'storage-failed', refused: null }]);
    client.type(5, 5, '!');
    await client.settle();
    expect([document.text.toString(), client.state]).toEqual([
      'text!!',
      { type: 'open', unsaved: null, refused: null },
    ]);
  });

  test('holds back events while the editor is reading phone input, then applies them all automatically', async () => {
    const document = new LocalDocument('');
    const client = await opened(document);
    client.editor!.isReadingInput = true;
    document.edit(0, 0, 'x');
    client.type(0, 0, '你');
    client.type(1, 1, '好');
    await client.settle();
    expect(client.text).toBe('你好');
    client.editor!.isReadingInput = false;
    await expect
      .poll(() => client.settle().then(() => [client.text, document.text.toString()]))
      .toEqual(['x你好', 'x你好']);
  });

  test('keeps its text in the window when another person deletes the note', async () => {
    const document = new LocalDocument('precious');
    const client = await opened(document);
    document.delete();
    await client.settle();
    expect([client.state, client.text]).toEqual([{ type: 'deleted' }, 'precious']);
  });

  test('loses and duplicates no text in random sequences of input, delays and restarts', async () => {
    const step = fc.oneof(
      { weight: 4, arbitrary: fc.record({ type: fc.constant('type' as const), who: fc.nat(1), at: fc.nat(1000) }) },
      { weight: 4, arbitrary: fc.record({ type: fc.constant('member' as const), who: fc.nat(1) }) },
      { weight: 4, arbitrary: fc.record({ type: fc.constant('editor' as const), who: fc.nat(1) }) },
      { weight: 1, arbitrary: fc.record({ type: fc.constant('restart' as const) }) },
    );
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), async (steps) => {
        const document = new LocalDocument('');
        const clients = [await opened(document, 'ana'), await opened(document, 'bo')];
        const words: string[] = [];
        for (const each of steps) {
          if (each.type === 'restart') {
            document.restart();
            for (const client of clients) void client.session.open();
            continue;
          }
          const client = clients[each.who]!;
          if (each.type === 'member') await client.memberReceives();
          else if (each.type === 'editor') await client.editorReceives();
          else {
            // Unique words that do not split other words.
            const word = `<${String.fromCodePoint(0x4e00 + words.length)}>`;
            words.push(word);
            client.type(boundary(client.text, each.at), boundary(client.text, each.at), word);
          }
        }
        for (let round = 0; round < 20; round++) for (const client of clients) await client.settle();
        expect(clients.map((client) => client.text)).toEqual([document.text.toString(), document.text.toString()]);
        expect((document.text.toString().match(/<.>/gu) ?? []).sort()).toEqual([...words].sort());
      }),
      { numRuns: sampleSize(750) },
    );
  });
});

/** Returns a position between two words. */
function boundary(text: string, position: number): number {
  return Math.floor((position % (text.length + 1)) / 3) * 3;
}
