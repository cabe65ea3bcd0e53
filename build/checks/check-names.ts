/** Checks that `src` exports each type name once. */
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectDirectory, runScript } from '../project.ts';

await runScript(() => {
  const problems = duplicateTypes();
  for (const problem of problems) console.error(problem);
  return Promise.resolve(problems.length === 0 ? 0 : 1);
});

function duplicateTypes(): string[] {
  const filesOf = new Map<string, string[]>();
  for (const file of globSync('src/**/*.ts', { cwd: projectDirectory, exclude: ['src/wire/generated'] })) {
    for (const [, name = ''] of read(file).matchAll(/^export (?:abstract )?(?:interface|type|class) (\w+)/gm)) {
      filesOf.getOrInsert(name, []).push(file);
    }
  }
  return [...filesOf]
    .filter(([, files]) => files.length > 1)
    .map(([name, files]) => `Several files export a type ${name}. Rename all but one: ${files.join(', ')}`);
}

function read(file: string): string {
  return readFileSync(path.join(projectDirectory, file), 'utf8');
}
