/** Reproduces the rejoin bugs in docs/reference/known-issues.md. See test/virtual/known-issues.test.ts. */
import { beforeEach, describe, expect, it } from 'vitest';
import { untilPurgeArrives } from './purge-before-rescue.ts';
import { SplitGroup, textsOn } from './split-group.ts';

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
    texts = textsOn(ana);
  });
  it.fails('a rejoin does not rescue a note for a restore that its deleter had seen', () => expect(texts).toEqual([]));
});

describe('a known issue of rescues', () => {
  let texts: string[];
  beforeEach(async () => {
    const group = await SplitGroup.open({ laptops: 5 });
    const [ana, bo, chen] = group.laptops;
    const note = await group.office.createNote('Bring tea. We leave at six.');
    await group.arrange('BC', 'ADE');
    await group.replace(bo, note, 'tea', 'green tea');
    await group.arrange('ADE');
    await group.recover(bo);
    await group.purge(ana, note);
    await group.replace(bo, note, 'green', 'hot green');
    await group.replace(chen, note, 'six', 'ten');
    await group.arrange('ABCDE');
    await group.rejoin(bo);
    texts = textsOn(ana);
  });
  it.fails('two rescues of a shared draft merge without a conflict', () =>
    expect(texts).toEqual(['Bring hot green tea. We leave at ten.']),
  );
});

describe('a known issue of interrupted rescues', () => {
  let texts: string[];
  beforeEach(async () => {
    const { group, dee } = await untilPurgeArrives();
    await group.arrange('ABCE');
    await group.arrange('ABCDE');
    texts = textsOn(dee);
  });
  it.fails('a laptop that is cut off between the purge and the rescue does not create a second note', () =>
    expect(texts).toEqual(['Friday\n\nTrain\n']),
  );
});

describe('a known issue of rescues from two recoveries', () => {
  let texts: string[];
  beforeEach(async () => {
    const group = await SplitGroup.open({ laptops: 5 });
    const [ana, bo, chen] = group.laptops;
    const note = await group.office.createNote('- Pack the big bag\n- tent rope');
    await group.arrange('CDE');
    for (const laptop of [ana, bo]) await group.recover(laptop);
    await group.replace(ana, note, '\n- ', ' ');
    await group.replace(bo, note, ' rope', '\n- rope');
    await group.purge(chen, note);
    await group.arrange('ACDE');
    await group.rejoin(ana);
    await group.arrange('ABCDE');
    await group.rejoin(bo);
    texts = textsOn(chen);
  });
  it.fails('a line that one side joins and the other splits appears once', () =>
    expect(texts).toEqual(['- Pack the big bag tent\n- rope']),
  );
});
