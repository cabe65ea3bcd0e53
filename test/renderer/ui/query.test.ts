import { afterAll, expect, it, vi } from 'vitest';
import { Query } from '../../../renderer/ui/query.svelte.ts';

// Unit tests do not compile Svelte's runes.
vi.stubGlobal('$state', { raw: (value: unknown) => value });
afterAll(() => vi.unstubAllGlobals());

/** Starts two loads, and returns a function for each that ends it with the given outcome. */
function loadTwice() {
  const answers: ((outcome: Promise<string | null>) => void)[] = [];
  const query = new Query(() => new Promise<string | null>((resolve) => answers.push(resolve)));
  const start = () => {
    const loading = query.load();
    const answer = answers.at(-1)!;
    return async (outcome: string | null | Error) => {
      answer(outcome instanceof Error ? Promise.reject(outcome) : Promise.resolve(outcome));
      await loading;
    };
  };
  return { query, endFirst: start(), endSecond: start() };
}

it.each(['old', new Error('old')])('an overtaken load that ends with %s changes nothing', async (outcome) => {
  const { query, endFirst, endSecond } = loadTwice();
  await endSecond('new');
  await endFirst(outcome);
  expect([query.answer, query.failure]).toEqual(['new', null]);
});

it('shows an answer while a later load is still running', async () => {
  const { query, endFirst } = loadTwice();
  await endFirst('old');
  expect(query.answer).toBe('old');
});

it('a cancelled load overtakes nothing', async () => {
  const { query, endFirst, endSecond } = loadTwice();
  await endSecond(null);
  await endFirst('old');
  expect(query.answer).toBe('old');
});
