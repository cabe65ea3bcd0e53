import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { outputDirectory } from '../../build/project.ts';

// One Chinese character doubles the source in memory, which costs each member 4 MB. The bundler escapes such characters everywhere
// except in `String.raw`, so a pattern takes them from a constant.
it('the bundle of the member contains only ASCII', () => {
  const lines = readFileSync(path.join(outputDirectory, 'member.cjs'), 'utf8').split('\n');
  expect(lines.filter((line) => /\P{ASCII}/u.test(line))).toEqual([]);
});
