import { buildIfNeeded } from '../build/build.ts';

/** Builds the member and the command `raftpad` for the tests that start real members, and the preload script for its test. */
export async function setup(): Promise<void> {
  await buildIfNeeded(['member', 'word-worker', 'command', 'preload']);
}
