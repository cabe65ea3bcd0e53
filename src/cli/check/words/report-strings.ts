import { languages, type Language } from '../../../api/shell/languages.ts';
import { CommandFailure } from '../../shared/failure.ts';
import { reportEn, type ReportStrings } from './en.ts';
import { reportZhCN } from './zh-CN.ts';

export const reportStrings: Readonly<Record<Language, ReportStrings>> = { en: reportEn, 'zh-CN': reportZhCN };

/** Parses the value of `--lang`. Throws CommandFailure. */
export function parseLanguage(name: string): Language {
  const language = languageOf(name);
  if (language === null) throw new CommandFailure('usage', `--lang must be one of: ${languages.join(', ')}.`);
  return language;
}

/** Returns null unless the locale specifies a language other than English. Windows sets none of these variables. */
export function languageOfLocale(env: NodeJS.ProcessEnv): Language | null {
  const locale = [env['LC_ALL'], env['LC_MESSAGES'], env['LANG']].find(Boolean);
  const language = languageOf(locale ?? new Intl.DateTimeFormat().resolvedOptions().locale);
  return language === 'en' ? null : language;
}

/** Accepts forms such as `zh`, `zh-CN` and `zh_CN.UTF-8`. */
export function languageOf(locale: string): Language | null {
  const codeOf = (name: string) => name.toLowerCase().split(/[-_.]/)[0];
  return languages.find((language) => codeOf(language) === codeOf(locale)) ?? null;
}
