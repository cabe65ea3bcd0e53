import { buildIfNeeded } from '../../build/build.ts';

/** Builds the member and the CLI for tests that start real members, and the preload script for its own test. */
export async function setup(): Promise<void> {
  await buildIfNeeded(['member', 'word-worker', 'command', 'preload']);
}
