import { describe, expect, it } from 'vitest';
import { disk, tcp, type StateMachine } from '../../src/library/index.ts';
import { snapshotEveryBytes } from '../../src/library/node/node-parts.ts';
import { open, temporaryFolder, VirtualNodes, words } from './support/nodes.ts';

const often = { sessionLength: 1_000, snapshotEntries: 10 };

class Lock {
  readonly owner = 'Ana';
}
const shared: string[] = [];

it.each([
  [{ name: 'My Words' }, 'machine.name must'],
  [{ name: undefined }, 'machine.name must'],
  [{ version: 1.5 }, 'machine.version must'],
  [{ initial: () => 0 }, 'must return an object'],
  [{ initial: () => shared }, 'must return a new object'],
  [{ initial: () => ({ door: new Lock() }) }, 'state.door is an instance of Lock'],
  [{ initial: () => Object.create(null) }, 'state is an object without a prototype'],
  [{ apply: async () => 0 }, 'must not be async'],
  [{ snapshots: { *save() {}, load: async () => [] } }, 'must not be a generator'],
])('a machine with %o is refused before anything is written', async (change, problem) => {
  const nodes = new VirtualNodes({ ...words, ...change } as typeof words);

  await expect(nodes.open('a', { create: true })).rejects.toMatchObject({
    applied: 'no',
    message: expect.stringContaining(problem),
  });
  expect(nodes.disk('a').paths()).toEqual([]);
});

it('a class instance in the state stops the node at the command that stores it', async () => {
  const locks: StateMachine<Map<string, Lock[]>, string, null> = {
    name: 'locks',
    initial: () => new Map(),
    apply: (state, name) => (state.set(name, name === 'door' ? [new Lock()] : []), null),
  };
  const nodes = new VirtualNodes(locks);
  const a = await nodes.open('a', { create: true });
  await nodes.run(a.propose('window'));

  await expect(nodes.run(a.propose('door'))).rejects.toThrow("state.get('door')[0] is an instance of Lock");
  expect((await nodes.run(a.closed))?.code).toBe('machine-failed');
});

it('a throw from apply stops the node, which continues once the machine is fixed', async () => {
  const apply = (list: string[], word: string): number =>
    list.push(word === 'bad' ? (JSON.parse(word) as string) : word);
  const nodes = new VirtualNodes({ ...words, apply });
  const a = await nodes.open('a', { create: true });
  await nodes.run(a.propose('good'));

  expect(await nodes.fails(a.propose('bad'))).toBe('machine-failed maybe');
  expect(await nodes.run(a.closed)).toMatchObject({
    message: expect.stringMatching(/^Applying entry \d+ threw SyntaxError/),
    cause: expect.any(SyntaxError),
  });
  expect(await nodes.fails(a.read((list) => list.length))).toBe('machine-failed no');
  const fixed = await nodes.open('a', { machine: words });
  expect(await nodes.run(fixed.read((list) => list.join()))).toBe('good,bad');
});

it('binary data keeps its type and owns its bytes, in results and after a snapshot', async () => {
  const views = () => [Buffer.from('hi'), Uint8Array.of(1, 2), Float64Array.of(0.5), new DataView(new ArrayBuffer(3))];
  const binary: StateMachine<NodeJS.ArrayBufferView[], null, unknown> = {
    name: 'binary',
    initial: views,
    apply: (state) => state,
  };
  const nodes = new VirtualNodes(binary, often);
  const a = await nodes.open('a', { create: true });
  for (let count = 0; count < 30; count++) await nodes.run(a.propose(null, { key: String(count) }));
  const b = await nodes.open('b', { join: await a.invite() });

  expect(nodes.network.snapshotsSent).toBe(1);
  for (const copy of [b.state, await nodes.run(a.propose(null)), await nodes.run(b.propose(null, { key: '0' }))]) {
    expect(copy).toStrictEqual(views());
    expect((copy as NodeJS.ArrayBufferView[]).map(({ buffer }) => buffer.byteLength)).toEqual([2, 2, 8, 3]);
  }
});

describe('Snapshots of your own', () => {
  const chunkPerWord = {
    save: (list: string[]) => list.map((word) => Buffer.from(word)),
    async load(chunks: AsyncIterable<Uint8Array>) {
      const list: string[] = [];
      for await (const chunk of chunks) list.push(Buffer.from(chunk).toString());
      return list;
    },
  };

  async function withHistory(snapshots: typeof chunkPerWord, list: readonly string[]) {
    const nodes = new VirtualNodes({ ...words, snapshots }, often);
    const a = await nodes.open('a', { create: true });
    for (const word of list) await nodes.run(a.propose(word)).catch(() => undefined);
    return { nodes, a };
  }
  const list = ['', 'long '.repeat(60_000), ...Array.from({ length: 40 }, (_, at) => `word ${at}`)];

  it('get back exactly the chunks that they saved', async () => {
    const { nodes, a } = await withHistory(chunkPerWord, list);
    const b = await nodes.open('b', { join: await a.invite() });

    expect([b.state, nodes.network.snapshotsSent]).toEqual([list, 1]);
  });

  it('stop the node if save throws', async () => {
    const { nodes, a } = await withHistory({ ...chunkPerWord, save: () => ['text' as never] }, list);

    expect((await nodes.run(a.closed))?.message).toBe(
      'snapshots.save threw TypeError: each chunk must be a Uint8Array',
    );
  });

  it('fail a join at once if load throws', async () => {
    const { nodes, a } = await withHistory({ ...chunkPerWord, load: () => Promise.reject(new Error('no')) }, list);

    await expect(nodes.open('b', { join: await a.invite() })).rejects.toThrow('snapshots.load threw Error: no');
  });

  it('are taken less often as the state grows', async () => {
    const sizes: number[] = [];
    const save = (saved: string[]) => (sizes.push(saved.length), chunkPerWord.save(saved));
    const storage = disk(await temporaryFolder(), { witness: false });
    const machine = { ...words, snapshots: { ...chunkPerWord, save } };
    const node = await open({ machine, storage, transport: tcp({ listen: '127.0.0.1:0' }), create: true });
    const wordsPerSnapshot = 64;
    const word = 'x'.repeat(snapshotEveryBytes / wordsPerSnapshot);
    while (sizes.length < 3) await node.propose(word);

    expect(sizes[0]).toBeGreaterThanOrEqual(wordsPerSnapshot - 1);
    expect(sizes[2]! - sizes[1]!).toBeGreaterThanOrEqual(sizes[1]! - 1);
  });
});

describe('Names and versions', () => {
  it('a storage and an invite only serve the machine that made them', async () => {
    const nodes = new VirtualNodes({ ...words, version: 2 });
    const a = await nodes.open('a', { create: true });
    const join = await a.invite();
    const other = { ...words, name: 'other' };

    await expect(nodes.open('b', { machine: other, join })).rejects.toThrow('is for the machine words, not other');
    await expect(nodes.open('b', { machine: words, join })).rejects.toThrow('is for version 2 of the machine, not 1');
    await nodes.run(a.close());
    await expect(nodes.open('a', { machine: other })).rejects.toThrow('belongs to the machine words, not other');
    await expect(nodes.open('a', { machine: words })).rejects.toThrow('was used by version 2');
  });

  it('a version that cannot replay the log leaves the storage to the old one', async () => {
    const nodes = new VirtualNodes(words);
    const a = await nodes.open('a', { create: true });
    await nodes.run(a.propose('tents'));
    await nodes.run(a.close());
    const broken = { ...words, version: 2, apply: (_: string[], word: string) => JSON.parse(word) as number };

    expect(await nodes.fails(nodes.begin('a', { machine: broken }))).toBe('machine-failed no');
    await nodes.run((await nodes.open('a')).close());
    await nodes.run((await nodes.open('a', { machine: { ...words, version: 2 } })).close());
    expect(await nodes.fails(nodes.begin('a'))).toBe('invalid no');
  });

  it('a cluster is upgraded one node at a time, and the side with a majority carries on', async () => {
    const nodes = new VirtualNodes(words);
    const [a, b, c] = await nodes.three();
    const upgrade = async (name: string, node: typeof a) => {
      await nodes.run(node.close());
      return await nodes.open(name, { machine: { ...words, version: 2 } });
    };

    const newA = await upgrade('a', a);
    await nodes.run(b.propose('old'));
    expect(await nodes.fails(newA.read(() => 0))).toBe('timeout no');
    await upgrade('b', b);
    await nodes.run(newA.propose('new'));
    expect(await nodes.fails(c.read(() => 0))).toBe('timeout no');
    expect(await nodes.run((await upgrade('c', c)).read((list) => list.join()))).toBe('old,new');
  });
});
