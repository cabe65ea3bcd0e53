import { expect, it } from 'vitest';
import { filesAt, pages, read } from './support/pages.ts';

// Interactive zsh and cmd.exe pass a comment to the command as arguments.
it.each([...pages, ...filesAt('.github/*.md')])('the commands in %s have no comments', (page) => {
  const lines = [...read(page).matchAll(/^```sh\n(.*?)^```/gms)].flatMap(([, block]) => block!.split('\n'));
  expect(lines.filter((line) => /(^| )# /.test(line))).toEqual([]);
});

// npm silently skips an optional package that does not support the Node version it runs on.
it('the package and a checkout require the Node that Electron contains, and the manual names it', () => {
  // Electron depends on the `@types/node` version that matches its Node.
  const { dependencies } = JSON.parse(read('package-lock.json')).packages['node_modules/electron'];
  const [major] = /\d+/.exec(dependencies['@types/node'])!;
  const { engines, devEngines } = JSON.parse(read('package.json'));
  expect([engines.node, devEngines.runtime.version]).toEqual([`>=${major}`, `>=${major}`]);
  for (const page of [...filesAt('README*.md'), 'docs/command.md']) expect(read(page)).toContain(`Node ${major} `);
});
