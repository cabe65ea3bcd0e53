import { describe, expect, it } from 'vitest';
import { failure } from '../../src/virtual/simulated-disk.ts';
import { failureOf, VirtualNodes, words } from './support/nodes.ts';

describe('Opening', () => {
  it('needs exactly the option that fits the storage', async () => {
    const nodes = new VirtualNodes(words);
    expect(await nodes.fails(nodes.begin('a'))).toBe('no-cluster no');
    expect(await nodes.fails(nodes.begin('a', { recover: true }))).toBe('no-cluster no');
    expect(await nodes.fails(nodes.begin('a', { create: true, timeout: 5 } as object))).toBe('invalid no');
    expect(await nodes.fails(nodes.begin('a', { create: true, recover: true }))).toBe('invalid no');
    const a = await nodes.open('a', { create: true });
    await nodes.run(a.close());

    expect(await nodes.fails(nodes.begin('a', { create: true }))).toBe('cluster-exists no');
    const foreign = await (await nodes.open('b', { create: true })).invite();
    expect(await nodes.fails(nodes.begin('a', { join: foreign }))).toBe('cluster-exists no');
    expect((await nodes.open('a')).id).toBe(a.id);
  });

  it('fails instead of waiting on a full disk, and works once there is space', async () => {
    const nodes = new VirtualNodes(words);
    for (const spaceBytes of [0, 600, 9_000]) {
      nodes.disk('a').spaceBytes = spaceBytes;
      const outcome = await nodes.fails(nodes.begin('a', { create: true }));
      expect(outcome, `with ${spaceBytes} bytes`).toMatch(/^storage-failed (no|maybe)$/);
    }
    nodes.disk('a').spaceBytes = Infinity;
    expect(await nodes.run((await nodes.open('a', { create: true })).propose('tents'))).toBe(1);
  });

  it.each(['/node/node', '/node/log/00000001.log'])('refuses a storage whose %s is damaged', async (path) => {
    const nodes = new VirtualNodes(words);
    const a = await nodes.open('a', { create: true });
    await nodes.run(a.propose('tents'));
    await nodes.run(a.close());
    nodes.disk('a').setContent(path, nodes.disk('a').contentOf(path).with(90, 0xff));

    await expect(nodes.open('a')).rejects.toMatchObject({
      code: 'storage-failed',
      message: expect.stringMatching(/is damaged.* join again\.$/),
    });
  });
});

describe('Joining', () => {
  it('says if it failed after the admission, and works again after that node was removed', async () => {
    const nodes = new VirtualNodes(words);
    const a = await nodes.open('a', { create: true });
    const join = await a.invite();
    nodes.disk('b').spaceBytes = 600;
    expect(await nodes.fails(nodes.begin('b', { join }))).toBe('storage-failed yes');
    const leftover = a.status.members.find(({ id }) => id !== a.id)!.id;
    await nodes.run(a.remove(leftover));

    nodes.disk('b').spaceBytes = Infinity;
    const b = await nodes.open('b', { join });
    await nodes.time.pass(5_000);
    expect([b.id, await nodes.run(b.propose('tents'))]).toEqual([leftover, 1]);
  });

  it('resolves only once the cluster can survive on the new vote', async () => {
    const nodes = new VirtualNodes(words);
    const [, b, c] = await nodes.three();
    nodes.cutPower('a');

    expect(c.status.members.map(({ isVoter }) => isVoter)).toEqual([true, true, true]);
    expect(await nodes.run(b.propose('tents'))).toBe(1);
  });

  it('is skipped on a restart, even if the invite has ended', async () => {
    const nodes = new VirtualNodes(words);
    const a = await nodes.open('a', { create: true });
    const join = await a.invite();
    const b = await nodes.open('b', { join });
    await nodes.run(Promise.all([a.close(), b.close()]));

    expect((await nodes.open('b', { join })).id).toBe(b.id);
  });

  it('says what is wrong with an invite', async () => {
    const nodes = new VirtualNodes(words);
    const a = await nodes.open('a', { create: true });
    const join = await a.invite();

    await expect(nodes.open('b', { join: '' })).rejects.toThrow('the text that invite() returned');
    await expect(nodes.open('b', { join: join.slice(0, -3) })).rejects.toThrow('incomplete or mistyped');
    nodes.network.partition([a.id]);
    await expect(nodes.open('b', { join })).rejects.toThrow('does not answer at 127.0.0.1:47101');
    nodes.network.partition([]);
    await nodes.time.pass(3_600_000);
    await expect(nodes.open('b', { join })).rejects.toMatchObject({ code: 'join-failed', applied: 'no' });
    expect(a.status.members).toHaveLength(1);
  });

  it('can be retried after it found no majority, and adds the node once', async () => {
    const nodes = new VirtualNodes(words);
    const [a] = await nodes.three();
    const join = await a.invite();
    nodes.cutPower('b', 'c');
    expect(await nodes.fails(nodes.begin('d', { join }))).toBe('join-failed maybe');

    await nodes.open('b');
    const d = await nodes.open('d', { join });
    expect(d.status.members).toHaveLength(4);
  });
});

describe('Removing', () => {
  it.each(['leader', 'follower'])('the %s stops it permanently, and the others carry on', async (role) => {
    const nodes = new VirtualNodes(words);
    const [a, b, c] = await nodes.three();
    const [name, leaving] = role === 'leader' ? (['a', a] as const) : (['b', b] as const);

    await nodes.run(leaving.remove(leaving.id));
    expect((await nodes.run(leaving.closed))?.code).toBe('removed');
    expect(await nodes.fails(nodes.begin(name))).toBe('removed no');
    expect(await nodes.run(c.propose('tents'))).toBe(1);
    expect(c.status.members).toHaveLength(2);
  });

  it.each([0, 2_000, 10_000])('a running node is refused %i ms after another has lost power', async (afterMs) => {
    const nodes = new VirtualNodes(words);
    const [a, b, c] = await nodes.three();
    nodes.cutPower('c');
    await nodes.time.pass(afterMs);

    await expect(nodes.run(a.remove(b.id))).rejects.toThrow(`First restart or remove ${c.id}.`);
    await nodes.run(a.remove(c.id));
    await nodes.run(a.remove(b.id));
    expect(await nodes.run(a.propose('tents'))).toBe(1);
  });

  it('two nodes at once removes only one, because each check would count on the other', async () => {
    const nodes = new VirtualNodes(words);
    const [a, b, c] = await nodes.three();

    expect(await nodes.run(Promise.all([b, c].map(({ id }) => failureOf(a.remove(id)))))).toEqual([
      'succeeded',
      'busy no',
    ]);
  });

  it('an unknown node or the last one is refused', async () => {
    const nodes = new VirtualNodes(words);
    const a = await nodes.open('a', { create: true });

    expect(await nodes.fails(a.remove('typo'))).toBe('refused no');
    expect(await nodes.fails(a.remove(a.id))).toBe('refused no');
    expect(await nodes.fails(a.transferLeadership('typo'))).toBe('refused no');
  });
});

it('leadership can be transferred from any node, and watchers hear of it until they stop listening', async () => {
  const nodes = new VirtualNodes(words);
  const [a, b, c] = await nodes.three();
  const leaders: (string | null)[] = [];
  const watching = c.watch(({ leader }) => leaders.push(leader));

  expect(await nodes.run(c.transferLeadership(b.id))).toBe(b.id);
  await nodes.time.pass(100);
  expect(leaders.at(-1)).toBe(b.id);
  leaders.length = 0;
  await nodes.run(c.propose('tents'));
  watching[Symbol.dispose]();
  await nodes.run(c.transferLeadership(a.id));
  expect(leaders).toEqual([]);
});

describe('A leader that cannot write', () => {
  it('hands over when its disk is full, and catches up when there is space', async () => {
    const nodes = new VirtualNodes(words);
    const [a, b] = await nodes.three();
    nodes.disk('a').spaceBytes = 0;
    for (let count = 1; count <= 100; count++) expect(await nodes.run(b.propose('x'.repeat(500)))).toBe(count);

    expect(b.status.leader).not.toBe(a.id);
    expect(await nodes.fails(a.propose('refused'))).toBe('disk-full no');
    nodes.disk('a').spaceBytes = Infinity;
    await nodes.time.pass(2_000);
    expect(await nodes.run(a.propose('accepted'))).toBe(101);
  });

  it('stops when its disk fails, and another takes over', async () => {
    const nodes = new VirtualNodes(words);
    const [a, b] = await nodes.three();
    nodes.disk('a').failOn('writeDurably', failure('EIO'));

    expect(await nodes.run(b.propose('tents'))).toBe(1);
    expect(await nodes.run(a.closed)).toMatchObject({ code: 'storage-failed', message: 'EIO: simulated' });
    expect(await nodes.run(b.propose('boats'))).toBe(2);
  });

  it('steps down when its disk stalls', async () => {
    const nodes = new VirtualNodes(words);
    const [a, b] = await nodes.three();
    nodes.disk('a').die();

    await nodes.run(b.propose('tents'));
    expect(await nodes.time.until(() => ![a.id, null].includes(b.status.leader), 60_000)).toBe(true);
  });
});

describe('Recovering', () => {
  async function withLostMajority() {
    const nodes = new VirtualNodes(words, { sessionLength: 1_000, snapshotEntries: 10 });
    const [, , c] = await nodes.three();
    for (let count = 0; count < 25; count++) await nodes.run(c.propose('kept', { key: String(count) }));
    nodes.cutPower('a', 'b');
    await nodes.run(c.close());
    return { nodes, old: c };
  }

  it('continues from one node, in a cluster that the old nodes cannot disturb', async () => {
    const { nodes, old } = await withLostMajority();
    const c = await nodes.open('c', { recover: true });
    expect(c.status.members.map(({ id }) => id)).toEqual([c.id]);
    expect(c.id).not.toBe(old.id);
    expect(await nodes.run(c.propose('kept', { key: '3' }))).toBe(4);

    const join = await c.invite();
    const d = await nodes.open('d', { join });
    expect(await nodes.fails(nodes.begin('a', { join }))).toBe('cluster-exists no');
    expect(await nodes.fails((await nodes.open('a')).propose('lost'))).toBe('timeout maybe');
    expect(await nodes.run(d.propose('new'))).toBe(26);
  });

  it('is refused while another node answers', async () => {
    const { nodes, old } = await withLostMajority();
    const recovering = failureOf(nodes.begin('c', { recover: true }));
    await nodes.time.pass(5_000);
    await nodes.open('a');
    expect(await nodes.run(recovering)).toBe('refused no');

    const c = await nodes.open('c');
    expect([c.id, await nodes.run(c.propose('more'))]).toEqual([old.id, 26]);
  });

  it('is refused for a node that is a majority on its own, or was removed from a working cluster', async () => {
    const nodes = new VirtualNodes(words);
    const a = await nodes.open('a', { create: true });
    const b = await nodes.open('b', { join: await a.invite() });
    await nodes.run(a.remove(b.id));
    await nodes.run(b.closed);
    expect(await nodes.fails(nodes.begin('b', { recover: true }))).toBe('refused no');

    await nodes.run(a.close());
    expect(await nodes.fails(nodes.begin('a', { recover: true }))).toBe('refused no');
  });

  it('is refused twice in a row, so the option cannot stay in a script', async () => {
    const { nodes } = await withLostMajority();
    const join = await (await nodes.open('c', { recover: true })).invite();
    for (const name of ['d', 'e']) await nodes.open(name, { join });
    nodes.cutPower('c', 'd', 'e');
    for (let attempt = 0; attempt < 2; attempt++)
      expect(await nodes.fails(nodes.begin('c', { recover: true }))).toBe('refused no');

    await nodes.run((await nodes.open('c')).close());
    expect(await nodes.run((await nodes.open('c', { recover: true })).propose('again'))).toBe(26);
  });

  it('with a version that cannot replay the log leaves the storage to the old one', async () => {
    const { nodes } = await withLostMajority();
    const machine = { ...words, version: 2, apply: (_: string[], word: string) => JSON.parse(word) as number };

    expect(await nodes.fails(nodes.begin('c', { machine, recover: true }))).toBe('machine-failed yes');
    expect(await nodes.run((await nodes.open('c')).propose('new'))).toBe(26);
  });

  it('loses nothing to a power cut at any step', async () => {
    for (let steps = 0, isInterrupted = true; isInterrupted; steps += 5) {
      const { nodes } = await withLostMajority();
      nodes.disk('c').dieAfter(steps);
      void nodes.begin('c', { recover: true, timeoutMs: 100 });
      await nodes.time.pass(3_000);
      isInterrupted = nodes.disk('c').isDead;
      nodes.cutPower('c');

      const c = await nodes.open('c', { recover: true, timeoutMs: 100 }).catch(() => nodes.open('c'));
      expect(await nodes.run(c.propose('new')), `after ${steps} steps`).toBe(26);
    }
  });
});

describe('Without a witness, the other nodes', () => {
  it('stop a node that was restored from a copy of its running storage, permanently', async () => {
    const nodes = new VirtualNodes(words);
    const [a, , c] = await nodes.three();
    const disk = nodes.disk('c');
    await nodes.time.pass(1_000);
    const copy = disk.paths().map((path) => [path, disk.contentOf(path)] as const);
    await nodes.run(a.propose('forgotten'));
    await nodes.time.pass(11_000);
    nodes.cutPower('c');
    for (const [path, content] of copy) disk.setContent(path, content);

    // Running alone for a while must not make the copy look current.
    nodes.network.partition([c.id]);
    await nodes.open('c');
    await nodes.time.pass(30_000);
    nodes.cutPower('c');
    nodes.network.partition([]);
    const restored = await nodes.open('c');
    expect((await nodes.run(restored.closed))?.code).toBe('stale-storage');
    nodes.cutPower('a', 'b');
    expect(await nodes.fails(nodes.begin('c'))).toBe('stale-storage no');
  });
});
