import { describe, expect, it } from 'vitest';
import { folderCycles } from '../../build/checks/folder-cycles.ts';

function cyclesOf(...lines: readonly string[]): string[][] {
  const imports = lines.map((line) => line.split(' → ')).map(([from = '', to = '']) => ({ from, to }));
  return folderCycles(imports).map((cycle) => cycle.map(({ from, to }) => `${from} → ${to}`));
}

describe('the folder cycle check', () => {
  it.each([
    ['two folders whose files form no cycle', ['a/x.ts → b/y.ts', 'b/z.ts → a/w.ts']],
    [
      'three deeply nested folders',
      ['s/t/a/i/x.ts → s/t/b/x.ts', 's/t/b/y.ts → s/t/c/x.ts', 's/t/c/y.ts → s/t/a/j/x.ts'],
    ],
    ['a folder and a sibling file', ['s/main.ts → s/a/x.ts', 's/a/y.ts → s/main.ts']],
  ])('finds a cycle between %s', (_name, cycle) => {
    expect(cyclesOf('start.ts → a/x.ts', ...cycle)).toEqual([cycle]);
  });

  it('allows a subfolder to import from its parent and be imported by it', () => {
    expect(cyclesOf('s/main.ts → s/a/x.ts', 's/a/x.ts → s/types.ts', 's/main.ts → s/types.ts')).toEqual([]);
  });
});
