/** Registers plain English immediately, and loads the other catalogues on demand. */
import type { Language } from '../../src/api/shell/languages.ts';
import type { Settings } from '../../src/api/shell/shell.ts';
import { en } from './en/index.ts';
import { i18n } from './i18n.svelte.ts';
import { forThisScreen } from './touch-words.ts';

i18n.learn('en', 'plain', forThisScreen(en));

/** Resolves once `i18n` can use this catalogue. */
export async function loadTranslations(language: Language, words: Settings['words']): Promise<void> {
  if (language !== 'en' || words !== 'plain') await import('./all-languages.ts');
}
