/** Runs tests with the bug named in RAFTPAD_MUTATION. Only members in the test's own process get it. */
import { pathToFileURL } from 'node:url';
import { defineConfig, type Plugin } from 'vitest/config';
import { mutate } from '../../../../src/simulation/mutations/mutation.ts';
import usual from '../../../../vitest.config.ts';
import { plantedMutation, sourceUrlOf, type MemberMutation } from './member-mutations.ts';

function mutationOf(path: string): MemberMutation | null {
  return plantedMutation && pathToFileURL(path).href === sourceUrlOf(plantedMutation).href ? plantedMutation : null;
}

const plantBug: Plugin = {
  name: 'plant-bug',
  enforce: 'pre',
  transform(source, path) {
    const mutation = mutationOf(path);
    return mutation && mutate(source, mutation);
  },
  configureVitest({ defineCacheKeyGenerator }) {
    // The cache must neither hide the planted bug nor keep it for later runs.
    defineCacheKeyGenerator(({ id }) => (mutationOf(id) === null ? null : false));
  },
};

export default defineConfig({
  plugins: [plantBug],
  // These tests are meant to fail, so they must not be reported to the summary of the run.
  test: { ...usual.test, reporters: ['default'], globalSetup: [], fsModuleCache: true },
});
