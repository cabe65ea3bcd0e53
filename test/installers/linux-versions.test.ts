import { expect, it } from 'vitest';
import { packageVersion } from '../../build/installers/linux-packages.ts';
import { installerName } from '../../src/system/installers.ts';

it('a prerelease version gets a tilde, so that dpkg and rpm sort it before the release', () => {
  expect(['1.0.0', '1.0.0-beta.1', '1.0.0-rc-2'].map(packageVersion)).toEqual(['1.0.0', '1.0.0~beta.1', '1.0.0~rc~2']);
});

it('a prerelease .rpm has a file name that GitHub will not rewrite', () => {
  expect(installerName('rpm', '1.0.0-beta.1', 'x64')).toBe('raftpad-1.0.0-beta.1.x86_64.rpm');
});
