/** Fails the current test (or, between tests, the file) if a process crashed. These hooks run after all others. */
import { afterAll, beforeEach } from 'vitest';
import { throwIfCrashed } from './process-watch.ts';

beforeEach(({ onTestFinished }) => onTestFinished(throwIfCrashed));
afterAll(throwIfCrashed);
