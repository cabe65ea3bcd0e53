import { ChangeSet, Text } from '@codemirror/state';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { attachmentsIn } from '../../src/api/attachments/attachments.ts';
import { reviewEdit, type EditReview } from '../../src/visitors/rights/edit-review.ts';
import { tagsAndLinksOf } from '../../src/markdown/note-contents.ts';
import { isWithin } from '../../src/markdown/tags/tag-names.ts';
import { TagReader } from '../../src/markdown/tags/tag-reader.ts';
import { keepsSurrogatePairs } from '../../src/notes/text/unicode.ts';
import { limits } from '../../src/notes/types.ts';
import { sampleSize } from '../support/thorough.ts';

const guarded = ['template', 'work'];
const hash = 'ab'.repeat(32);

function review(before: Text, changes: ChangeSet): EditReview {
  const steps = reviewEdit(before, changes, { tags: guarded, reviewer: null, attachments: new Set() }, new TagReader());
  for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value;
}

/** `«deleted»` and `‹inserted›` mark the edit. */
function edited(marked: string): { readonly text: string; readonly refused: EditReview['refused'] } {
  let source = '';
  const splices = marked.split(/(«[^»]*»|‹[^›]*›)/).flatMap((piece) => {
    const from = source.length;
    if (piece.startsWith('‹')) return { from, insert: piece.slice(1, -1) };
    source += piece.replace(/[«»]/g, '');
    return piece.startsWith('«') ? { from, to: source.length } : [];
  });
  const before = Text.of(source.split('\n'));
  const changes = ChangeSet.of(splices, before.length);
  const { kept, refused } = review(before, changes);
  return { text: (kept ?? changes).apply(before).toString(), refused };
}

describe("a visitor's edit", () => {
  it.each([
    ['add an unprotected tag', 'a ‹#idea›', 'a #idea'],
    ['add a tag that merely starts with a protected one', 'a ‹#workshop›', 'a #workshop'],
    ['put a protected tag in a code span', 'a ‹`#work`›', 'a `#work`'],
    ['move a protected tag', '«#work »a‹ #work›', 'a #work'],
    ['extend an existing tag into a nested one', '#work‹/spain›', '#work/spain'],
    ['add a complete code block above the tag', '‹```\ncode\n```\n›#work', '```\ncode\n```\n#work'],
    ['delete part of an attachment’s URL', `![](attachments/${hash}.pn«g»)`, `![](attachments/${hash}.pn)`],
  ])('may %s', (_, marked, text) => {
    expect(edited(marked)).toEqual({ text, refused: null });
  });

  it.each([
    ['adds a protected tag', 'a‹ b #work c›', 'a b work c'],
    ['adds a nested tag in capitals', '‹#WORK/Spain and #template›', 'WORK/Spain and template'],
    ['completes the tag', 'a #wor‹k›', 'a work'],
    ['shortens another tag to a protected one', '‹b ›#work«s»', 'b #works'],
    ['writes the tag around a comment', '‹#wo{==r==}k›', 'wo{==r==}k'],
    ['adds a property', '‹---\ntags: [template]\n---\n›a', '---\ntags: []\n---\na'],
    ['uncovers a tag in code', 'a‹b›\n\n«`»#work«`»', 'ab\n\n`#work'],
    ['deletes the tag', 'a «#work b»‹!›', 'a #work !'],
    ['replaces everything', '«a #work b»‹new›', '#work new'],
    ['types directly after the tag', 'a #work‹x›', 'a #work x'],
    ['types directly before the tag', '‹x›#work', 'x #work'],
    ['types into the tag', '#wo‹x›rk‹ b›', '#work b'],
    ['opens a fence above the tag', '‹a\n```\nb›\n#work', 'a\n``\nb\n#work'],
    [
      'pastes a fence directly before the tag',
      '‹Some words\n```\nmore words\n›#work',
      'Some words\n`\nmore words\n#work',
    ],
    ['turns the tag into a heading', '‹# ›#work‹ a›', ' #work a'],
    ['writes above the front matter', '‹b\n›---\ntags: work\n---\na', '---\ntags: work\n---\nb\n\na'],
    ['deletes the front matter', '«---\ntags: work\n---\na»‹b›', '---\ntags: work\n---\nb'],
  ])('is only partly applied if it %s', (_, marked, text) => {
    expect(edited(marked)).toEqual({ text, refused: 'tags-protected' });
  });

  it("is only partly applied if it adds an attachment's URL", () => {
    const { text, refused } = edited(`‹See ![](attachments/${hash}.png) here›`);
    expect(refused).toBe('not-for-visitors');
    expect(text).toMatch(/^See !\[\]\(attachments.* here$/);
    expect(attachmentsIn(text)).toEqual([]);
  });

  it('is rejected if it would make the note too long', () => {
    expect(edited(`a‹${'b'.repeat(limits.noteLength)}›`).refused).toBe('too-large');
  });

  it('never changes protected tags, and never splits an emoji', async () => {
    const piece = fc.constantFrom(
      ...'#|work|#work|#template|/|a| |\n|\n\n|`|```|---\n|tags: |$$|%%|<!--|    |😀|{==|==}'.split('|'),
    );
    const pieces = fc.array(fc.tuple(piece, fc.constantFrom('kept', 'kept', 'deleted', 'inserted')), {
      maxLength: 20,
      size: 'max',
    });
    const tagsOf = (text: Text): string[] =>
      guarded.filter((tag) => tagsAndLinksOf(text.toString()).tags.some((name) => isWithin(name, tag)));
    await fc.assert(
      fc.property(pieces, (all) => {
        let source = '';
        const splices = all.flatMap(([text, fate]) => {
          const from = source.length;
          if (fate === 'inserted') return { from, insert: text };
          source += text;
          return fate === 'deleted' ? { from, to: source.length } : [];
        });
        const before = Text.of(source.split('\n'));
        const changes = ChangeSet.of(splices, before.length);
        const kept = review(before, changes).kept ?? changes;
        expect(tagsOf(kept.apply(before))).toEqual(tagsOf(before));
        expect(keepsSurrogatePairs(kept, before)).toBe(true);
      }),
      { numRuns: sampleSize(1_500) },
    );
  });
});
