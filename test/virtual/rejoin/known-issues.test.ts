/** Reproduces the rejoin bugs in docs/limits.md. See test/virtual/known-issues.test.ts. */
import { beforeEach, describe, expect, it } from 'vitest';
import { SplitGroup } from './split-group.ts';

describe('a known issue', () => {
  let texts: string[];
  beforeEach(async () => {
    const group = await SplitGroup.open({ laptops: 3 });
    const [ana, bo, chen] = group.laptops;
    const note = await group.office.createNote('Plan');
    await group.call(ana, 'notes.delete', { note });
    await group.lead(ana);
    await group.untilLogged(chen, () => ana.call('bin.restore', { note }));
    await group.arrange('AB');
    await group.recover(chen);
    await group.lead(bo);
    await group.purge(ana, note);
    await group.arrange('ABC');
    await group.rejoin(chen);
    texts = await group.recovered(chen);
  });
  it.fails('a rejoin keeps no recovered text for a restore that its deleter had seen', () => expect(texts).toEqual([]));
});
