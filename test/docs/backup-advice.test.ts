import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { projectDirectory } from '../../build/project.ts';

const files = [
  'docs/guide.md',
  'docs/guide.zh-CN.md',
  'docs/files.md',
  'renderer/i18n/en/backups.ts',
  'renderer/i18n/en/files.ts',
  'renderer/i18n/zh-CN/backups.ts',
  'renderer/i18n/zh-CN/files.ts',
];

it.each(files)('%s does not suggest giving a backup, with its deleted text, to other people', (file) => {
  const sentences = readFileSync(join(projectDirectory, file), 'utf8').split(/[.。\n]/);
  const aboutBackups = sentences.filter((sentence) => /backup|(one|single) file|备份|[一单]个文件/i.test(sentence));
  expect(aboutBackups.filter((sentence) => /\bhand\b.* (over|to)\b|移交|交给/.test(sentence))).toEqual([]);
});
