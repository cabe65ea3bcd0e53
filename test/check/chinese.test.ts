/** `verdicts.test.ts` also translates the findings of each planted mistake. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { expect, it } from 'vitest';
import { projectDirectory } from '../../build/project.ts';
import { findingInChinese } from '../../src/api/checked-run/zh-CN/findings.ts';
import { sentencesZhCN } from '../../src/api/checked-run/zh-CN/sentences.ts';
import { languageOfLocale } from '../../src/cli/check/words/report-strings.ts';

it('every sentence fragment in the checker appears in a translation pattern', () => {
  const sources = [
    'src/check/{rules,runs,protocol}/*.ts',
    'src/check/search/own-state.ts',
    'src/cli/check/program-process.ts',
  ];
  const pieces = new Set<string>();
  const visit = (node: ts.Node): void => {
    if (ts.isStringLiteralLike(node) || ts.isTemplateLiteralToken(node))
      pieces.add(node.text.replace(/^[ ,.]+|[ .]$/g, ''));
    node.forEachChild(visit);
  };
  for (const file of globSync(sources, { cwd: projectDirectory }))
    visit(ts.createSourceFile(file, readFileSync(join(projectDirectory, file), 'utf8'), ts.ScriptTarget.Latest));
  const forms = Object.keys(sentencesZhCN).join('\n').replaceAll('#', '');
  const unknown = [...pieces].filter(
    (piece) => /\w \w/.test(piece) && !forms.includes(piece.replace(/^"[ ,]*| ?"$/g, '')),
  );
  // These two never appear in a finding.
  expect(unknown.sort()).toEqual(['The run has no server', 'only delays']);
});

it('no translation pattern shadows another or drops a placeholder', () => {
  for (const [english, chinese] of Object.entries(sentencesZhCN)) {
    let slots = 0;
    const translated = findingInChinese(english.replace(/[#*]/g, () => `v${(slots += 1)}`));
    expect(translated, english).toBe(chinese.replaceAll('$', 'v'));
    expect(new Set(translated.match(/v\d/g)).size, english).toBe(slots);
  }
});

it('nested phrases are translated, but text from the program is not', () => {
  expect(findingInChinese('Bo has no snapshot, but the disk has a snapshot up to 2.')).toBe(
    'Bo 的内存里是空快照，磁盘上却是到 2 为止的快照。',
  );
  expect(findingInChinese('Your program failed: no key $1')).toBe('你的程序出错了：no key $1');
});

it.each([
  [{ LANG: 'zh_CN.UTF-8' }, 'zh-CN'],
  [{ LANG: 'zh_CN.UTF-8', LC_ALL: 'C' }, null],
  [{ LANG: 'en_US.UTF-8', LC_ALL: '', LC_MESSAGES: 'zh_SG' }, 'zh-CN'],
])('the locale %j selects %s', (env, language) => {
  expect(languageOfLocale(env)).toBe(language);
});
