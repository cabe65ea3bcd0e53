/** `npm run test:lan [-- arguments of vitest]`: tests real members on virtual networks. */
import path from 'node:path';
import { buildIfNeeded } from '../../build/build.ts';
import { projectDirectory, runScript } from '../../build/project.ts';
import { runIsolated } from './support/isolated-run.ts';

const vitest = path.join(projectDirectory, 'node_modules', 'vitest', 'vitest.mjs');

await runScript(async () => {
  await buildIfNeeded(['member', 'command', 'raft']);
  const config = ['--config', path.join(projectDirectory, 'test', 'lan', 'vitest.config.ts')];
  return await runIsolated([process.execPath, vitest, 'run', ...config, ...process.argv.slice(2)]);
});
