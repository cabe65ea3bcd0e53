import { expect, it } from 'vitest';
import { warningsEn } from '../../../renderer/i18n/en/merge-warnings.ts';
import { warningsZhCN } from '../../../renderer/i18n/zh-CN/merge-warnings.ts';
import { explanationOf } from '../../../renderer/screens/notes/warnings/explanation.ts';

const ana = { by: { member: 'a', name: 'Ana' }, atMs: 0, text: null };
const bo = { by: { member: 'b', name: 'Bo' }, atMs: 0, text: '- tent' };

it.each([
  ['deleted', /Ana deleted.*Bo was editing/, /Ana 删除.*Bo 修改/],
  ['displaced', /Bo wrote.*Ana changed/, /Bo 写下.*Ana 修改/],
  ['repeated', /Bo wrote this.*Ana wrote almost/, /Bo 写了.*Ana 在上文/],
] as const)('the card for %s text says who did what', (reason, english, chinese) => {
  for (const sides of [
    [ana, bo],
    [bo, ana],
  ] as const) {
    expect(explanationOf({ reason, sides }, bo.text, warningsEn).summary).toMatch(english);
    expect(explanationOf({ reason, sides }, bo.text, warningsZhCN).summary).toMatch(chinese);
  }
});
