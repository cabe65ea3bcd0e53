import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { EmbeddedFiles } from '../../../src/import-export/import/embedded-files.ts';

it.each([
  ['![](data:image/png;base64,QUJD) and ![](DATA:image/gif;BASE64,REVG).', ['ABC', 'DEF']],
  ['<data:text/plain,see%20data:text/plain,this>', ['see data:text/plain,this']],
  ['data:text/plain;base64,QUJD, which ends at the comma', ['ABC']],
  ['data:text/plain;base64,QUJD', ['ABC']],
  ['Neither ![](data:image/png;base64,) nor data:text/plain, has content', []],
])('finds the files in %j, and restores the text', async (text, contents) => {
  const files = new EmbeddedFiles();
  const shortened = await files.extract(text);
  const paths = shortened.match(/embedded\/\w+\/\w+\.\w+/g) ?? [];
  expect(paths.map((path) => files.contentOf(path).toString())).toEqual(contents);
  expect(files.restore(shortened)).toBe(text);
});

// V8 does this by itself once a process has compiled many regular expressions.
it.each([';base64,', ','])(
  'finds a large file after %j, even if regular expressions are not optimised',
  async (start) => {
    const script = `
    import { EmbeddedFiles } from '${new URL('../../../src/import-export/import/embedded-files.ts', import.meta.url).href}';
    console.log(await new EmbeddedFiles().extract('![](data:image/png${start}' + 'A'.repeat(20_000_000) + ')'));`;
    const options = ['--no-regexp-optimization', '--input-type=module'];
    const { stdout } = await promisify(execFile)(process.execPath, [...options, '--eval', script]);
    expect(stdout.trim()).toMatch(/^!\[\]\(embedded\/\w+\/image\.png\)$/);
  },
);
