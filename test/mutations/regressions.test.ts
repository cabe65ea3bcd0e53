import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { projectDirectory } from '../../build/project.ts';
import { mutate } from '../../src/simulation/mutations/mutation.ts';
import { regressions } from './regressions/all.ts';

const read = (file: string): string => readFileSync(path.join(projectDirectory, file), 'utf8');

it.each(regressions.map((each) => [each.name, each] as const))('“%s” fits the code and its tests', (_name, bug) => {
  const source = read(bug.file);
  expect(mutate(source, bug)).not.toBe(source);
  expect(bug.tests).not.toEqual([]);
  expect(bug.tests.filter(({ file, title = '' }) => !read(file).includes(title))).toEqual([]);
});
