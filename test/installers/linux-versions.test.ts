import { expect, it } from 'vitest';
import { packageVersion, rpmFileName } from '../../build/installers/linux-packages.ts';

it('the version of a prerelease gets the tilde, which dpkg and rpm sort before the release', () => {
  expect(['1.0.0', '1.0.0-beta.1', '1.0.0-rc-2'].map(packageVersion)).toEqual(['1.0.0', '1.0.0~beta.1', '1.0.0~rc~2']);
});

it('the .rpm of a prerelease has a name that GitHub keeps', () => {
  expect(rpmFileName('1.0.0-beta.1', 'x86_64')).toBe('raftpad-1.0.0-beta.1.x86_64.rpm');
});
