import { ChangeSet, Text, type ChangeSpec } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { threadSplices } from '../../../src/text/comment-threads.ts';
import { writeComment } from '../../../src/notes/text/critic-marks.ts';
import { LocalDocument } from '../../../src/sync/session/local-document.ts';

const comment = (name: string): string => writeComment({ name, time: '2026-03-14T09:30:00Z', thread: 'k3f9x2' }, 'Hm');
const question = comment('Ana');
const answer = comment('Bo');

/** Pushes each change from a window that has only seen `base`, and checks that the log's edits give the same text. */
function afterPushes(base: string, ...specs: ChangeSpec[]): string {
  let logged = Text.of(base.split('\n'));
  const document = new LocalDocument('epoch', logged);
  document.keepUpdates();
  for (const [i, spec] of specs.entries()) {
    const changes: unknown = ChangeSet.of(spec, base.length).toJSON();
    const result = document.push(0, [{ clientId: `window ${i}`, changes, continues: false }]);
    if (result.type === 'refused') throw new Error(result.reason);
    for (const edit of result.edits) logged = edit.changes.apply(logged);
  }
  expect(logged.toString()).toBe(document.text().toString());
  return logged.toString();
}

function expectInEitherOrder(base: string, a: ChangeSpec, b: ChangeSpec, expected: string): void {
  expect(afterPushes(base, a, b)).toBe(expected);
  expect(afterPushes(base, b, a)).toBe(expected);
}

// One window deletes the part in ‹›, whose … is the line that the other comments on. The comment ends up at ‸.
describe.each([
  ['‹…\n›## Budget', '## ‸Budget'],
  ['‹…\n›- [ ] Tea', '- [ ] ‸Tea'],
  ['- ‹…\n- ›[ ] Tea', '- [ ] ‸Tea'],
  ['‹…\n›> 1. Tea', '> 1. ‸Tea'],
  ['‹…\n›> [!note] Tea', '> [!note] ‸Tea'],
  ['‹…\n›[^1]: Source', '[^1]: ‸Source'],
  ['‹…\n›| a |\n| - |', '| ‸a |\n| - |'],
  ['| a |\n| - |\n| b |‹\n| … |›', '| a |\n| - |\n| b‸ |'],
  ['Intro\n‹…\n›```\ncode\n```', 'Intro‸\n```\ncode\n```'],
  ['Intro\n```\ncode\n```‹\n…›\nEnd', 'Intro‸\n```\ncode\n```\nEnd'],
  ['Intro\n\n‹…\n\n›    code', 'Intro‸\n\n    code'],
  ['Intro\n\n‹…\n\n›---', 'Intro‸\n\n---'],
  ['---\na: b\n---‹\n…›\nEnd', '---\na: b\n---\nEnd‸'],
  ['- Tea\n‹- …\n›\nEnd', '- Tea‸\n\nEnd'],
  ['‹…\n›Plain', '‸Plain'],
  ['‹…\n›', '‸'],
])('the deletion %j', (scene, expected) => {
  function withLine(line: string) {
    const text = scene.replace('…', line);
    return { base: text.replace(/[‹›]/g, ''), deletion: { from: text.indexOf('‹'), to: text.indexOf('›') - 1 } };
  }

  it.each(['', ' soon'])('leaves a late reply followed by %j in the nearest text', (rest) => {
    const { base, deletion } = withLine(`{==chairs==}${question}${rest}`);
    const reply = { from: base.indexOf(question) + question.length, insert: answer };
    expectInEitherOrder(base, deletion, reply, expected.replace('‸', answer));
  });

  it('leaves a late thread in the nearest text', () => {
    const { base, deletion } = withLine('Buy chairs soon');
    const thread = threadSplices(base.indexOf('chairs'), 'chairs', 'k3f9x2', question);
    expectInEitherOrder(base, deletion, thread, expected.replace('‸', `{====}${question}`));
  });
});

it('a late thread keeps the part of its passage that was not deleted', () => {
  const thread = threadSplices(4, 'chairs\n## Budget', 'k3f9x2', question);
  const expected = `## {>>#k3f9x2<<}{==Budget==}${question}`;
  expectInEitherOrder('Buy chairs\n## Budget', { from: 0, to: 11 }, thread, expected);
});

it.each([
  ['an example in code', 'Intro\n```\n‸code\n```', answer],
  ["another app's comment", 'Intro\n‸', '{>>Why?<<}'],
  ['a reply to a comment on a line of its own', `Intro\n${question}‸`, answer],
  ['a comment on a blank line', 'Intro\n\n‸\n\nEnd', question],
  ['a comment in front matter', '---\na: b‸\n---\nEnd', question],
  ['a comment in a formula', 'Intro\n\n$$\nx‸\n$$', question],
  ['a comment in an HTML comment', 'Intro\n\n<!--\nx‸\n-->', question],
  ['a pasted line', 'Intro\n‸', `${question}\n`],
])('%s stays where it was inserted', (_what, scene, insert) => {
  expect(afterPushes(scene.replace('‸', ''), { from: scene.indexOf('‸'), insert })).toBe(scene.replace('‸', insert));
});

it.each(['Intro\n\n‸‹\n›\n\nEnd', 'Intro\n‹Old\n›‸\nEnd', '- Tea\n- {====}‸‹\n- ›', 'Tea ‸‹\n›'])(
  'the deletion %j leaves the comment on the neighbouring line alone',
  (scene) => {
    const text = scene.replace('‸', question);
    const deletion = { from: text.indexOf('‹'), to: text.indexOf('›') - 1 };
    expect(afterPushes(text.replace(/[‹›]/g, ''), deletion)).toBe(text.replace(/‹.*›/s, ''));
  },
);
