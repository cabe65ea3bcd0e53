/** Reproduces the rejoin bugs in docs/reference/known-issues.md. See test/virtual/known-issues.test.ts. */
import { beforeEach, describe, expect, it } from 'vitest';
import { SplitGroup, textsOn } from './split-group.ts';

describe.each([
  ["a rejoin does not repeat the laptop's own deletion after the team has undone it", 'deletion'],
  ['a rejoin does not rescue a note for a restore that its deleter had seen', 'restore'],
])('a known issue', (claim, change) => {
  let before: string[];
  let after: string[];
  beforeEach(async () => {
    const snapshots = { everyEntries: 10, everyBytes: Infinity, trailingEntries: 0 };
    const group = await SplitGroup.open({ laptops: 3, snapshots });
    const [ana, bo, chen] = group.laptops;
    const note = await group.office.createNote('Plan');
    if (change === 'restore') await group.call(ana, 'notes.delete', { note });
    await group.lead(ana);
    const { consensus } = chen.member.lifecycle.requireCluster().parts;
    const { lastIndex } = consensus.status();
    const sent = change === 'restore' ? ana.call('bin.restore', { note }) : chen.call('notes.delete', { note });
    sent.catch(() => undefined);
    await group.until('Chen has the entry', () => consensus.status().lastIndex > lastIndex, 1);
    await group.arrange('AB');
    await group.recover(chen);
    await group.lead(bo);
    await (change === 'restore' ? group.purge(ana, note) : group.call(ana, 'bin.restore', { note }));
    for (let count = 0; count < 12; count++) await group.create(ana, 'Filler', '');
    await group.arrange('ABC');
    before = textsOn(ana);
    await group.rejoin(chen);
    after = textsOn(ana);
  });
  it.fails(claim, () => expect(after).toEqual(before));
});
