/** Runs the examples in the editor's comments. `src/markdown/typing/keep-marks.ts` explains their format. */
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { Keyboard, freezeTime } from './support/keyboard.ts';

freezeTime();

const folder = path.join(import.meta.dirname, '../../..');

/** Collect every line with a cursor and an arrow, so that a malformed example fails instead of being skipped. */
const examples = globSync('{renderer/editor,src/markdown/typing}/**/*.ts', { cwd: folder }).flatMap((file) =>
  readFileSync(path.join(folder, file), 'utf8')
    .split('\n')
    .filter((line) => line.includes('‸') && line.includes('→'))
    .map((line) => [file, line.replace(/^\s*\*\s*/, '')] as const),
);

describe("the examples in the editor's comments", () => {
  it('are found', () => {
    expect(examples.length).toBeGreaterThan(0);
  });

  it.each(examples)('%s: %s', (_file, example) => {
    const [, before, keys, after] = /^'(.*?)' (.*) → '(.*)'$/s.exec(example.replaceAll('⏎', '\n'))!;
    expect(Keyboard.at(before!).press(...keys!.match(/(?:\w+:)?"[^"]*"|\S+/g)!).text).toBe(after);
  });
});
