/** The conventions of the system's region, which need not speak the language that Raftpad is shown in. */

export type Paper = 'A4' | 'Letter';

export interface RegionalFormats {
  /** Writes names in the app's language, and orders a date as the region does. */
  readonly locale: string;
  /** Formats a time as 14:30 or as 2:30 PM. */
  readonly clock: Intl.DateTimeFormatOptions;
  /** Whether `3/4` is the third of April. */
  readonly isDayFirst: boolean;
  /** 1 for Monday, to 7 for Sunday. */
  readonly firstWeekday: number;
}

/** Visitors' browsers may lack this method. */
type LocaleWithWeek = Intl.Locale & { getWeekInfo?(): { readonly firstDay: number } };

const letterRegions = ['US', 'CA', 'MX', 'PH', 'CL', 'CO', 'CR', 'GT', 'NI', 'PA', 'PR', 'SV', 'VE', 'BZ'];

/** Here and below, `systemLocale` is in any system's notation, such as `de-DE` or `de_DE.UTF-8`. */
export function paperFor(systemLocale: string): Paper {
  return letterRegions.includes(parseLocale(systemLocale)?.region ?? '') ? 'Letter' : 'A4';
}

export function regionalFormats(systemLocale: string, appLanguage: string): RegionalFormats {
  const app = new Intl.Locale(appLanguage).maximize();
  const { language, region = '' } = parseLocale(systemLocale) ?? app;
  // `Intl` would format English in Japan as in the USA.
  const regional: LocaleWithWeek = hasOwnFormats(`${language}-${region}`)
    ? new Intl.Locale(language, { region })
    : new Intl.Locale('und', { region }).maximize();
  const order = new Intl.DateTimeFormat(regional).formatToParts(0).map(({ type }) => type);
  const isDayFirst = order.indexOf('day') < order.indexOf('month');
  const english = hasOwnFormats(`en-${region}`) ? `en-${region}` : isDayFirst ? 'en-GB' : 'en-US';
  const { hour12 = false } = new Intl.DateTimeFormat(regional, { hour: 'numeric' }).resolvedOptions();
  return {
    locale: app.language === 'en' ? english : appLanguage,
    clock: { hour: hour12 ? 'numeric' : '2-digit', minute: '2-digit', hourCycle: hour12 ? 'h12' : 'h23' },
    isDayFirst,
    firstWeekday: regional.getWeekInfo?.().firstDay ?? 1,
  };
}

const hasOwnFormats = (tag: string): boolean => new Intl.DateTimeFormat(tag).resolvedOptions().locale === tag;

/** Returns null for a locale such as `C`. macOS writes a region that differs from the language's as `en-US@rg=dezzzz`. */
function parseLocale(name: string): { language: string; region: string } | null {
  const [tag] = /^[a-z]{2,3}(?:[-_][A-Z][a-z]{3})?(?:[-_](?:[A-Z]{2}|\d{3}))?(?![a-zA-Z])/.exec(name) ?? [];
  if (tag === undefined) return null;
  const { language, region } = new Intl.Locale(tag.replaceAll('_', '-')).maximize();
  const chosen = /\brg[=-]([a-z]{2})/.exec(name)?.[1]?.toUpperCase() ?? region;
  return chosen === undefined ? null : { language, region: chosen };
}
