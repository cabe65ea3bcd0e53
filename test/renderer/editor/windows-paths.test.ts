import { expect, it } from 'vitest';
import { escapeWindowsPaths } from '../../../renderer/editor/paste/windows-paths.ts';

const { raw } = String;

it.each([
  raw`\\nas`,
  raw`\\nas\team\_archive`,
  raw`\\10.0.0.2\c$\Annual report.final.docx`,
  raw`\\?\C:\Temp`,
  raw`C:\Users\Ana Lee\.ssh\config`,
  raw`C:\Program Files (x86)\App\__init__.py`,
  raw`C:\logs\*.txt`,
  raw`D:\项目\#归档\[2026]`,
  raw`%APPDATA%\.config`,
  raw`..\..\docs`,
  raw`docs\_build\html`,
  raw`HKLM\Software\{1234}`,
  'C:\\Temp\\',
])('the pasted path %s is formatted as inline code', (path) => {
  expect(escapeWindowsPaths(path)).toBe(`\`${path}\``);
  expect(escapeWindowsPaths(`See "${path}", or\n- ${path} today`)).toBe(`See "\`${path}\`", or\n- \`${path}\` today`);
});

it('two pasted paths in a sentence become separate code spans, excluding the punctuation', () => {
  expect(escapeWindowsPaths(raw`From \\a\b to \\c\d.`)).toBe('From `\\\\a\\b` to `\\\\c\\d`.');
  expect(escapeWindowsPaths(raw`文件在\\a\b。`)).toBe('文件在`\\\\a\\b`。');
});

it.each([
  raw`C:\Users\Ana`,
  raw`**C:\Temp** and \*stars\*`,
  raw`snake\_case\_name`,
  raw`C:\\Temp\\\_old and \\\\nas\\team`,
  raw`$a \\b\_c$`,
  '`\\\\nas\\team`',
  '```\n\\\\nas\\team\n```',
  'A hard break:\\\nnext',
])('the pasted Markdown %j is unchanged', (text) => {
  expect(escapeWindowsPaths(text)).toBe(text);
});
