import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { windowsSigning } from '../../build/installers/windows-signing.ts';
import { projectDirectory } from '../../build/project.ts';

it('the variables of the release workflow choose the signing service', () => {
  const workflow = readFileSync(path.join(projectDirectory, '.github', 'workflows', 'release.yml'), 'utf8');
  const variables = [...workflow.matchAll(/^ +(AZURE_SIGNING_(\w+)):/gm)].map(
    ([, name = '', word]) => [name, word] as const,
  );
  expect(windowsSigning(Object.fromEntries(variables))).toEqual({
    endpoint: 'ENDPOINT',
    codeSigningAccountName: 'ACCOUNT',
    certificateProfileName: 'PROFILE',
    publisherName: 'PUBLISHER',
  });
});

it('empty secrets mean no signature, and a forgotten one stops the build', () => {
  expect(windowsSigning({ AZURE_SIGNING_ENDPOINT: '' })).toBeNull();
  expect(() => windowsSigning({ AZURE_SIGNING_ACCOUNT: 'team' })).toThrow('also set AZURE_SIGNING_ENDPOINT');
});
