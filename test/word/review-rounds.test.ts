/** A reviewer keeps working in one file, and sends it several times. */
import { describe, expect, it } from 'vitest';
import type { ClosedThreadLine } from '../../src/api/contract.ts';
import { commentedNote } from '../../src/markdown/only-comments.ts';
import { withoutCriticMarks } from '../../src/notes/text/critic-marks.ts';
import { runToCompletion } from '../../src/notes/text/run-to-completion.ts';
import { planReview } from '../../src/word/review/plan-review.ts';
import { applySplices } from '../../src/word/review/review-edit.ts';
import { comment } from './support/exported.ts';
import { documentOf, reviewed, withoutFingerprints } from './support/reviewed.ts';
import { afterAcceptingAll, threadsIn } from './support/threads.ts';

class ReviewedNote {
  text = 'We meet at nine by the old gate.';
  readonly #closed: ClosedThreadLine[] = [];

  /** Imports a file in which “nine” is replaced with `marked`. */
  async import(marked: string, editXml = (xml: string) => xml) {
    const parts = withoutFingerprints(await reviewed(`We meet at ${marked} by the old gate.`));
    const document = await documentOf({ ...parts, 'word/document.xml': editXml(parts['word/document.xml']!) });
    const plan = planReview(document, this.text, new Date(), this.#closed)!;
    this.text = applySplices(this.text, plan.splices);
    return plan;
  }

  closeAll(outcome: ClosedThreadLine['outcome']): void {
    const { threads, bare } = runToCompletion(commentedNote(this.text));
    for (const { key, places, comments } of threads) {
      const from = bare.positionOf(places[0].from);
      const to = bare.positionOf(places[0].to);
      this.#closed.push({
        thread: key,
        outcome,
        by: 'Ana',
        atMs: 0,
        line: 1,
        prefix: bare.text.slice(0, from),
        passage: bare.text.slice(from, to),
        suffix: bare.text.slice(to),
        comments: comments.map(({ text, source }) => ({ by: null, atMs: null, text, source })),
      });
    }
    this.text = outcome === 'accepted' ? afterAcceptingAll(this.text) : withoutCriticMarks(this.text);
  }
}

describe('importing a later round of the same review', () => {
  it.each([
    ['rejected', '⟪nine⟫⟦ten⟧', '⟪nine⟫⟦ten⟧⟦ sharp⟧', 'nine sharp'],
    ['accepted', '⟪nine⟫⟦ten⟧', '⟪nine⟫⟦ten⟧⟦ sharp⟧', 'ten sharp'],
    ['rejected', '⟪nine⟫⟦ten⟧', '⟦about ⟧⟪nine⟫⟦ten⟧', 'about nine'],
    ['rejected', '⟪nine⟫⟦ten⟧', '⟪nine⟫⟦six⟧', 'six'],
    ['rejected', '⟪nine⟫⟦six⟧', '⟪nine⟫⟦six⟧⟦teen⟧', 'sixteen'],
    ['accepted', 'nine⟦ or so today⟧', 'nine⟦ ⌊or so ⌋today⟧', 'nine today'],
    ['rejected', 'nine⟦ or so today⟧', 'nine⟦ ⌊or so ⌋today⟧', 'nine today'],
    ['open', 'nine⟦ sharp⟧', 'nine⟦ sharp⟧⟦ today⟧', 'nine sharp today'],
    ['removed', '⟪nine⟫⟦ten⟧', '⟪nine⟫⟦ten⟧', 'ten'],
  ] as const)('adds only what is new after the %s change %s became %s', async (outcome, first, second, result) => {
    const note = new ReviewedNote();
    await note.import(first);
    if (outcome !== 'open') note.closeAll(outcome);
    expect(await note.import(second)).toMatchObject({ suggestions: 1, unplaced: 0, textDiffers: false });
    expect(afterAcceptingAll(note.text)).toBe(`We meet at ${result} by the old gate.`);
    expect((await note.import(second)).splices).toEqual([]);
  });

  it('skips a change that was accepted and then reworded', async () => {
    const note = new ReviewedNote();
    await note.import('nine⟦ on Monday⟧');
    note.closeAll('accepted');
    note.text = note.text.replace('Monday', 'Friday');
    expect(await note.import('nine⟦ on Monday⟧')).toMatchObject({ splices: [], skipped: 1, decided: 1 });
  });

  it.each([
    ['the text next to it has changed', (xml: string) => xml.replace('old gate', 'new gate')],
    ['the timestamps were removed', (xml: string) => xml.replace(/ w:date="[^"]*"/g, '')],
  ])('skips a rejected change even though %s', async (_name, editXml) => {
    const note = new ReviewedNote();
    await note.import('⟪nine⟫⟦ten⟧');
    note.closeAll('rejected');
    expect(await note.import('⟪nine⟫⟦ten⟧', editXml)).toMatchObject({ splices: [], decided: 1 });
  });

  it('skips a resolved comment, but adds a new reply to it once', async () => {
    const note = new ReviewedNote();
    const first = `{==nine==}${comment('Bo', 'Too early?')}`;
    const second = first + comment('Bo', 'No bus runs.');
    await note.import(first);
    note.closeAll('resolved');
    await note.import(second);
    expect(threadsIn(note.text)).toEqual([['nine', 'Bo: No bus runs.']]);
    note.closeAll('resolved');
    expect(await note.import(second)).toMatchObject({ splices: [], decided: 2 });
  });
});
