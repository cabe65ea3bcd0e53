import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { routes } from '../../../src/sync/routing/route.ts';

it('the routing table in the docs matches the code', () => {
  const page = readFileSync(new URL('../../../docs/development/merging.md', import.meta.url), 'utf8');
  const table = page.split('\n\n').find((block) => block.startsWith('| Sync state'))!;
  const rows = table.split('\n').slice(2);
  const documented = rows.map((row) => {
    const [, standing, , keystroke, late, news, snapshot, restart] = row
      .split('|')
      .map((cell) => cell.trim().replaceAll(' ', '-'));
    return [standing, { keystroke, late, news, snapshot, restart }];
  });
  expect(Object.fromEntries(documented)).toEqual(routes);
});
