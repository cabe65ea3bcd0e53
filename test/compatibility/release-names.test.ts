import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { fixturesDirectory } from './support/fixtures.ts';
import { releaseNames } from './support/release-names.ts';

it('the compatibility tests replay every release', () => {
  const recorded = readdirSync(fixturesDirectory).filter((name) => !name.startsWith('.'));

  expect(releaseNames).toEqual(['0.1', '0.2', '0.3', '0.4', '0.5', '0.6', '0.7', '0.8', '0.9', '0.10', '0.11']);
  // A release's logs are recorded before it is tagged, and its other files afterwards.
  const complete = recorded.filter((name) =>
    readdirSync(join(fixturesDirectory, name)).some((file) => file !== 'logs'),
  );
  expect(complete.toSorted()).toEqual(releaseNames.toSorted());
});
