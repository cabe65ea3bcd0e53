/** Fails the test, or else the file, during which a process has crashed. These hooks run after all others. */
import { afterAll, beforeEach } from 'vitest';
import { throwIfCrashed } from './process-watch.ts';

beforeEach(({ onTestFinished }) => onTestFinished(throwIfCrashed));
afterAll(throwIfCrashed);
