/** `npm run test:lan [-- arguments of vitest]`: tests real members on virtual networks. */
import path from 'node:path';
import { buildIfNeeded } from '../../build/build.ts';
import { projectDirectory, runScript } from '../../build/project.ts';
import { useElectronNodeForMembers } from '../../build/runtime/test-programs.ts';
import { buildRelease } from '../compatibility/support/build-release.ts';
import { runIsolated } from './support/isolated-run.ts';

const vitest = path.join(projectDirectory, 'node_modules', 'vitest', 'vitest.mjs');
const testWithRelease = 'test/lan/older-laptop.test.ts';

await runScript(async () => {
  await buildIfNeeded(['member', 'command']);
  await useElectronNodeForMembers();
  const paths = process.argv.slice(2).filter((each) => each.startsWith('test/'));
  // The first build needs the package registry, which is unreachable from the isolated network.
  if (paths.length === 0 || paths.some((each) => testWithRelease.startsWith(each))) await buildRelease('0.4');
  const config = ['--config', path.join(projectDirectory, 'test', 'lan', 'vitest.config.ts')];
  return await runIsolated([process.execPath, vitest, 'run', ...config, ...process.argv.slice(2)]);
});
