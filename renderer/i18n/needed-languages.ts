/** Gives `i18n` plain English at once, and the other texts when they are needed. */
import type { Language } from '../../src/api/shell/languages.ts';
import type { Settings } from '../../src/api/shell/shell.ts';
import { en } from './en/index.ts';
import { i18n } from './i18n.svelte.ts';

i18n.learn('en', 'plain', en);

/** Resolves when `i18n` can use these texts. */
export async function loadTexts(language: Language, words: Settings['words']): Promise<void> {
  if (language !== 'en' || words !== 'plain') await import('./all-languages.ts');
}
