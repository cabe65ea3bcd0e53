import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { projectDirectory } from '../../build/project.ts';

it.each([
  ['return 0', 0],
  ['return 3', 3],
  ['throw new Error()', 1],
])(
  'a script that ends with “%s” exits with %i, even after electron-builder has installed its exit hook',
  (ending, status) => {
    const script = `
    import { TmpDir } from 'builder-util';
    import { runScript } from './build/project.ts';
    await runScript(async () => {
      await new TmpDir().createTempDir();
      ${ending};
    });`;
    const result = spawnSync(process.execPath, ['--input-type=module', '--eval', script], { cwd: projectDirectory });
    expect(result.status).toBe(status);
  },
);
