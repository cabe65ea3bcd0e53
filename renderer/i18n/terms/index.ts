/** The messages that are worded differently when the app uses Raft terms. */
import type { Language } from '../../../src/api/shell/languages.ts';
import type { Messages } from '../en/index.ts';
import type { Terms } from '../vocabulary.ts';
import { termsEn } from './en.ts';
import { stageTerms } from './stage.ts';
import { termsZhCN } from './zh-CN.ts';

export const raftTerms: { readonly [L in Language]: Terms<Messages> } = {
  en: { ...termsEn, stage: stageTerms.en },
  'zh-CN': { ...termsZhCN, stage: stageTerms['zh-CN'] },
};
