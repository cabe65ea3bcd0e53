import { languages, type Language } from '../../../src/api/shell/languages.ts';
import type { Messages } from '../../i18n/en/index.ts';
import type { notepadEn } from '../../i18n/en/notepad.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import { browserStorage } from './link-storage.ts';

const catalogues: Readonly<Record<Language, () => Promise<typeof notepadEn>>> = {
  en: async () => (await import('../../i18n/en/notepad.ts')).notepadEn,
  'zh-CN': async () => (await import('../../i18n/zh-CN/notepad.ts')).notepadZhCN,
};

/** The visitor's name and language. They apply to every link on this origin, so they are not encrypted. */
class Preferences {
  #name = $state(browserStorage.read('name'));

  /** Null until the visitor enters one. */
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

  /** Rejects if the translations cannot be loaded. */
  async chooseLanguage(language: Language): Promise<void> {
    await useLanguage(language);
    browserStorage.write('language', language);
  }
}

export const preferences = new Preferences();

async function useLanguage(language: Language): Promise<void> {
  // This page shows neither the lab nor the screens of a member, whose strings are most of the catalogue.
  i18n.learn(language, 'plain', (await catalogues[language]()) as Messages);
  i18n.use(language, 'plain');
}
