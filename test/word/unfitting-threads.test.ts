import { expect, it } from 'vitest';
import { planReview } from '../../src/word/review/plan-review.ts';
import { applySplices } from '../../src/word/review/review-edit.ts';
import { documentOf, reviewed } from './support/reviewed.ts';

it('an imported suggestion that would absorb an existing comment is left unplaced, without affecting the others', async () => {
  const note = 'Intro\n\nA tent{>>why<<} here\n\nAt nine.';
  const document = await documentOf(await reviewed('Intro\n\nA ⟪tent⟫⟦hut⟧{>>why<<} here\n\nAt ⟪nine⟫⟦ten⟧.'));
  const plan = planReview(document, note, new Date())!;
  expect(plan).toMatchObject({ suggestions: 1, unplaced: 1 });
  expect(applySplices(note, plan.splices)).toContain('A tent{>>why<<} here\n\nAt {==nine==}');
});
