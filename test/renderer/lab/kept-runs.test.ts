import { beforeEach, describe, expect, it } from 'vitest';
import {
  limitVersions,
  storedVersions,
  storeVersions,
  type ShownVersion,
} from '../../../renderer/lab/play/run-versions.ts';
import { verdictSince } from '../../../renderer/lab/play/replay-verdict.ts';
import { KeptRuns, type KeptRun } from '../../../renderer/lab/practice/kept-runs.ts';
import type { CheckedRun } from '../../../src/api/checked-run/checked-run.ts';
import { decodeLink, withEnds } from '../../../src/simulation/lab/link.ts';
import { exampleRun } from '../../api/checked-run/example-run.ts';

beforeEach(() => sessionStorage.clear());

describe('a run in the practice lab', () => {
  const run = (link: string): KeptRun => ({ link, shownMs: 0, beginning: null, example: null });
  const rope = run('5;1;600;stop,4@100;write,0,rope@200');

  it.each([
    ['other settings', run('paper;5;1;0')],
    ['starting over', run('5;1;0')],
    ['an action in its past', run('5;1;150;stop,4@100;start,4@150')],
    ['a lesson', null],
  ])('is set aside by %s, even across reloads', (_, next) => {
    new KeptRuns().keep(rope);
    expect(new KeptRuns().keep(next)).toBe(true);
    expect(new KeptRuns().previous).toEqual(rope);
  });

  it('is not set aside when it continues, has no actions, or is an example', () => {
    const kept = new KeptRuns();
    kept.keep({ ...run('3;7;900;stop,0@1'), example: { bug: 'double-vote', mode: 'on' } });
    for (const link of ['3;2;900', '5;1;150;stop,4@100', rope.link]) kept.keep(run(link));
    expect(kept.previous).toBeNull();
  });

  it('can be reached again by going back, however many runs followed', () => {
    const kept = new KeptRuns();
    const links = [1, 2, 3].map((seed) => `5;${seed};600;stop,4@100`);
    for (const link of links) kept.keep(run(link));
    const visited = links.map(() => {
      kept.keep(kept.previous);
      return kept.current?.link;
    });
    expect(visited).toEqual([links[1], links[0], links[2]]);
  });

  it('does not open from a link that has lost any part of its end', () => {
    const link = withEnds(`lesson,first-election,0,0,0;paper;${rope.link}`);
    expect(decodeLink(link)?.moment.actions).toHaveLength(2);
    const shortened = Array.from(link, (_, length) => link.slice(0, length));
    expect(shortened.filter((each) => decodeLink(each) !== null)).toEqual([]);
  });
});

describe('a run of a student’s program', () => {
  const empty: CheckedRun = { ...exampleRun, steps: [], faults: [], calm: null, breach: null, damage: null };
  const shown = (run: CheckedRun, original = run): ShownVersion => ({
    version: { run, original, codeVersion: '1', remark: null },
    step: 0,
  });

  it('survives a reload after a new run has replaced it', () => {
    storeVersions([shown(empty), shown(exampleRun), shown(empty)]);
    expect(storedVersions()).toEqual({ earlier: [shown(exampleRun)], last: shown(empty) });
  });

  it('survives a reload after a syntax error has cut its replay short', () => {
    storeVersions([shown(exampleRun), shown(empty, exampleRun)]);
    expect(storedVersions()).toEqual({ earlier: [], last: shown(empty, exampleRun) });
  });

  it('is not replaced by an earlier one if it is too large to store', () => {
    const large = { ...exampleRun, steps: Array.from({ length: 50_000 }, () => exampleRun.steps.at(-1)!) };
    storeVersions([shown(exampleRun), shown(large)]);
    expect(storedVersions()).toEqual({ earlier: [shown(exampleRun)], last: null });
  });

  it('outlasts the limit of Undo', () => {
    let versions: readonly ShownVersion[] = [shown(exampleRun)];
    for (let change = 0; change < 150; change += 1) versions = limitVersions([...versions, shown(empty)]);
    expect([versions.length, versions[0]]).toEqual([100, shown(exampleRun)]);
  });

  it('is not said to pass if none of its steps could be replayed', () => {
    expect(verdictSince(exampleRun, empty, 'gone')).toBe('unknown');
  });
});
