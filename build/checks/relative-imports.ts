import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectDirectory } from '../project.ts';
import type { FileImport } from './folder-cycles.ts';

const relativeImport = /\b(?:from |import |import\()'(\.\.?\/[^'?]+)/g;

/** Returns the imports of project files by the files that match a glob, including type-only and dynamic ones. */
export function relativeImportsIn(glob: string): FileImport[] {
  return globSync(glob, { cwd: projectDirectory }).flatMap((file) => {
    const from = file.replaceAll(path.sep, '/');
    const text = readFileSync(path.join(projectDirectory, file), 'utf8');
    return [...text.matchAll(relativeImport)].map(([, target = '']) => ({
      from,
      to: path.posix.join(path.posix.dirname(from), target),
    }));
  });
}
