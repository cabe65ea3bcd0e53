import { expect, it } from 'vitest';
import { exitStatus } from '../../src/cli/shared/failure.ts';
import { Shell } from './support/shell.ts';

it('the CLI tells the user of Node 20 to update it', async () => {
  const pretend = `Object.defineProperty(process.versions, 'node', { value: '20.19.0' }); delete Map.prototype.getOrInsert`;
  const shell = new Shell({ NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(pretend)}` });
  expect(await shell.run('member', '--help')).toEqual({
    status: exitStatus.usage,
    stdout: '',
    stderr: 'Raftpad needs Node 26 or newer, but this is Node 20.19.0. Update Node, and then try again.\n',
  });
});
