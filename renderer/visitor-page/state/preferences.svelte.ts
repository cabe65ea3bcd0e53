import { languages, type Language } from '../../../src/api/shell/languages.ts';
import type { Messages } from '../../i18n/en/index.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import { browserStorage } from './link-storage.ts';

const catalogues: Readonly<Record<Language, () => Promise<Messages>>> = {
  en: async () => (await import('../../i18n/en/index.ts')).en,
  'zh-CN': async () => (await import('../../i18n/zh-CN/index.ts')).zhCN,
};

/** The name and the language of the visitor. They hold for all links at this address, so they are not encrypted. */
class Preferences {
  #name = $state(browserStorage.read('name'));

  /** Null: the visitor has given none yet. */
  get name(): string | null {
    return this.#name;
  }

  chooseName(name: string): void {
    this.#name = name;
    browserStorage.write('name', name);
  }

  loadLanguage(): Promise<void> {
    return useLanguage(languages.find((each) => each === browserStorage.read('language')) ?? i18n.language);
  }

  /** Rejects if the texts cannot be loaded. */
  async chooseLanguage(language: Language): Promise<void> {
    await useLanguage(language);
    browserStorage.write('language', language);
  }
}

export const preferences = new Preferences();

async function useLanguage(language: Language): Promise<void> {
  i18n.learn(language, 'plain', await catalogues[language]());
  i18n.use(language, 'plain');
}
