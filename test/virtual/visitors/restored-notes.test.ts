import { expect, it } from 'vitest';
import { setUpSharedTag } from './scene.ts';

it('a note that is restored at once is shared in a new round, which nobody ends on seeing its deletion', async () => {
  const { office, time, bo, offer, salaries, visit, mia, call, type } = await setUpSharedTag();
  await type(bo, salaries, '#work now');
  await time.pass(13_000);
  const { decisions } = bo.member.lifecycle.requireNotes().parts.sharing;
  const decision = () => decisions.all().find((each) => each.visit === visit && each.note === salaries)!;
  const { round } = decision();
  office.arrange('AC');
  await time.pass(5_000);

  // Tags are read at most four times a second, so after this edit Bo's laptop misses that the note was gone.
  await call(bo, 'notes.append', { note: offer, text: 'Pegs' });
  await call(bo, 'notes.delete', { note: salaries, timeoutMs: 1 });
  await call(bo, 'bin.restore', { note: salaries, timeoutMs: 1 });
  await time.pass(100);
  expect(decision().round).toBeGreaterThan(round);

  await office.gather();
  await time.pass(13_000);
  expect(mia.titles.toSorted()).toEqual(['Offer', 'Salaries']);
});
