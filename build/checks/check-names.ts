/** Checks that `src` exports each name of a type or function once. */
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectDirectory, runScript } from '../project.ts';

const kinds = [
  { kind: 'type', declaration: /^export (?:abstract )?(?:interface|type|class) (\w+)/gm, exclude: [] },
  {
    kind: 'function',
    declaration: /^export (?:(?:async )?function\*? |const (?=\w+ = (?:async )?[(<]))(\w+)/gm,
    // The simulation judges the Raft core, so it deliberately has its own quorum arithmetic.
    exclude: ['src/simulation/invariants/quorums.ts'],
  },
];

await runScript(() => {
  const problems = kinds.flatMap(duplicates);
  for (const problem of problems) console.error(problem);
  return Promise.resolve(problems.length === 0 ? 0 : 1);
});

function duplicates({ kind, declaration, exclude }: (typeof kinds)[number]): string[] {
  const filesOf = new Map<string, Set<string>>();
  for (const file of globSync('src/**/*.ts', { cwd: projectDirectory, exclude: ['src/wire/generated', ...exclude] })) {
    for (const [, name = ''] of read(file).matchAll(declaration)) {
      filesOf.getOrInsertComputed(name, () => new Set()).add(file);
    }
  }
  return [...filesOf]
    .filter(([, files]) => files.size > 1)
    .map(([name, files]) => `Several files export a ${kind} ${name}. Rename all but one: ${[...files].join(', ')}`);
}

function read(file: string): string {
  return readFileSync(path.join(projectDirectory, file), 'utf8');
}
