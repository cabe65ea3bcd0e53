import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { projectDirectory } from '../../build/project.ts';

const page = readFileSync(join(projectDirectory, 'docs', 'development', 'raft.md'), 'utf8');
const section = page.slice(page.indexOf('## A complete driver'));

it('the driver in docs/development/raft.md prints the lines that the page shows', () => {
  const printed = execFileSync(process.execPath, ['--input-type=module-typescript'], {
    cwd: projectDirectory,
    input: codeBlock('ts'),
    encoding: 'utf8',
  });

  expect(sortedLines(printed)).toEqual(sortedLines(codeBlock('text')));
});

function codeBlock(language: string): string {
  return section.split(`\`\`\`${language}\n`)[1]!.split('```')[0]!;
}

function sortedLines(text: string): string[] {
  return text.trim().split('\n').sort();
}
