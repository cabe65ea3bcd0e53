import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fixturesDirectory } from './support/fixtures.ts';
import { releaseNames } from './support/release-names.ts';

it('the compatibility tests replay every release', () => {
  const recorded = readdirSync(fixturesDirectory).filter((name) => !name.startsWith('.'));

  expect(releaseNames).toEqual(['0.1', '0.2', '0.3', '0.4', '0.5', '0.6', '0.7', '0.8']);
  expect(recorded.sort()).toEqual(releaseNames);
});
