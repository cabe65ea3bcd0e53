/** Checks for import cycles between folders, at any depth. Type-only and dynamic imports count too. */
import { runScript } from '../project.ts';
import { folderCycles } from './folder-cycles.ts';
import { relativeImportsIn } from './relative-imports.ts';

await runScript(() => {
  const cycles = folderCycles(relativeImportsIn('{src,renderer,electron,build}/**/*.{ts,js,svelte}'));
  for (const cycle of cycles) {
    console.error('These imports form a cycle of folders. Move a file, so that all imports point one way:');
    for (const { from, to } of cycle) console.error(`  ${from} → ${to}`);
  }
  return Promise.resolve(cycles.length === 0 ? 0 : 1);
});
