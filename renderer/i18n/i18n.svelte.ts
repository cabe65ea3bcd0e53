import type { Language } from '../../src/api/shell/languages.ts';
import type { Settings } from '../../src/api/shell/shell.ts';
import { dayAt, type Day } from '../../src/api/shared/calendar.ts';
import { regionalFormats, type RegionalFormats } from '../../src/api/shared/region.ts';
import { isolate, isolatingValues } from '../../src/api/shared/isolation.ts';
import * as grammarEn from './en/grammar.ts';
import type { Messages } from './en/index.ts';
import * as grammarZhCN from './zh-CN/grammar.ts';
import { withTerms } from './vocabulary.ts';

const catalogues: Record<Settings['words'], Partial<Record<Language, Messages>>> = { plain: {}, raft: {} };
const grammars: { readonly [L in Language]: typeof grammarZhCN } = { en: grammarEn, 'zh-CN': grammarZhCN };

const minuteMs = 60_000;
const dayMs = 24 * 60 * minuteMs;

/** Counts the days since 1970 in the local time zone. */
const dayNumber = (atMs: number): number => Math.floor((atMs - new Date(atMs).getTimezoneOffset() * minuteMs) / dayMs);

class I18n {
  #language = $state<Language>(navigator.language.startsWith('zh') ? 'zh-CN' : 'en');
  #words = $state<Settings['words']>('plain');
  #missing = $state.raw<readonly string[]>([]);
  readonly #messages = $derived.by((): Messages => {
    const messages = catalogues[this.#words][this.#language];
    if (messages === undefined) throw new Error(`The texts of ${this.#language} are not loaded.`);
    if (this.#missing.length === 0) return messages;
    return withTerms(messages, { failures: { 'no-majority': messages.recovery.needsMajority(this.#missing) } });
  });
  /** Updated every 30 seconds, so that “just now” expires. */
  #nowMs = $state(Date.now());
  readonly #today = $derived(dayNumber(this.#nowMs));
  readonly #currentDay = $derived(dayAt(this.#nowMs));
  /** The app replaces this, because Chromium only reports the languages that it was shipped with. */
  systemLocale = $state(navigator.language);
  readonly formats: RegionalFormats = $derived(regionalFormats(this.systemLocale, this.#language));
  readonly #time = $derived(this.#format({ year: 'numeric', month: 'short', day: 'numeric', ...this.formats.clock }));
  readonly #timeOfDay = $derived(this.#format(this.formats.clock));
  readonly #date = $derived(this.#format({ dateStyle: 'long' }));
  readonly #weekday = $derived(this.#format({ weekday: 'short' }));
  readonly #dayOfYear = $derived(this.#format({ day: 'numeric', month: 'short' }));
  readonly #shortDate = $derived(this.#format({ dateStyle: 'medium' }));
  /** A `Day` has no time zone, and is parsed as UTC. */
  readonly #calendarDay = $derived({
    full: this.#format({ dateStyle: 'full', timeZone: 'UTC' }),
    short: this.#format({ weekday: 'short', day: 'numeric', month: 'short', year: 'numeric', timeZone: 'UTC' }),
    month: this.#format({ month: 'long', year: 'numeric', timeZone: 'UTC' }),
    weekday: this.#format({ weekday: 'short', timeZone: 'UTC' }),
  });
  readonly #relative = $derived(new Intl.RelativeTimeFormat(this.#language, { numeric: 'auto' }));
  readonly #exactTime = $derived(
    new Intl.DateTimeFormat(this.#language, {
      hour: '2-digit',
      minute: '2-digit',
      second: '2-digit',
      fractionalSecondDigits: 3,
      hourCycle: 'h23',
    }),
  );
  readonly #number = $derived(new Intl.NumberFormat(this.#language));
  readonly #collator = $derived(new Intl.Collator(this.#language, { numeric: true }));

  /** Sorts in natural order: `Week 9` comes before `Week 10`. */
  get collator(): Intl.Collator {
    return this.#collator;
  }

  get language(): Language {
    return this.#language;
  }

  /** Today, as the number of days since 1970. */
  get today(): number {
    return this.#today;
  }

  get currentDay(): Day {
    return this.#currentDay;
  }

  constructor() {
    setInterval(() => this.readClock(), minuteMs / 2);
  }

  /** Call this before acting on the date, which may be stale just after midnight or sleep. */
  readClock(): void {
    this.#nowMs = Date.now();
  }

  get messages(): Messages {
    return this.#messages;
  }

  /** Sets the missing laptops that the `no-majority` error message names. */
  nameMissing(names: readonly string[]): void {
    if (names.join('\n') !== this.#missing.join('\n')) this.#missing = names;
  }

  /** Whether the window uses Raft terms, and shows the details that need them. */
  get isTechnical(): boolean {
    return this.#words === 'raft';
  }

  /** Registers a catalogue for `use`. The visitor page loads only one language. */
  learn(language: Language, words: Settings['words'], messages: Messages): void {
    catalogues[words][language] = isolatingValues(messages);
  }

  use(language: Language, words: Settings['words']): void {
    this.#language = language;
    this.#words = words;
    document.documentElement.lang = language;
  }

  number(value: number): string {
    return this.#number.format(value);
  }

  /** Formats a size in kB, MB or GB, using multiples of 1,024 as all our limits do. Any non-zero size is at least 1 kB. */
  bytes(count: number): string {
    const [unit, size] =
      count >= 999.5 * 2 ** 20
        ? ['gigabyte', count / 2 ** 30]
        : count >= 999 * 2 ** 10
          ? ['megabyte', count / 2 ** 20]
          : ['kilobyte', Math.ceil(count / 2 ** 10)];
    const maximumFractionDigits = unit === 'gigabyte' || size < 10 ? 1 : 0;
    return new Intl.NumberFormat(this.#language, { style: 'unit', unit, maximumFractionDigits }).format(size);
  }

  /** `atMs`: milliseconds since 1970. */
  time(atMs: number): string {
    return this.#time.format(atMs);
  }

  timeOfDay(atMs: number): string {
    return this.#timeOfDay.format(atMs);
  }

  date(atMs: number): string {
    return this.#date.format(atMs);
  }

  calendarDay(day: Day, style: 'full' | 'short' | 'month' | 'weekday'): string {
    return this.#calendarDay[style].format(Date.parse(day));
  }

  /** Returns “today”, “yesterday” or the date. */
  day(atMs: number): string {
    const days = dayNumber(atMs) - this.#today;
    return days < -1 || (days > 0 && this.#isFuture(atMs))
      ? this.#date.format(atMs)
      : this.#relative.format(Math.min(0, days), 'day');
  }

  /** For example 14:30:05.250. */
  exactTime(atMs: number): string {
    return this.#exactTime.format(atMs);
  }

  /** A short form for lists: the time for today, the weekday for the past week, and otherwise the date. */
  shortTime(atMs: number): string {
    const days = this.#today - dayNumber(atMs);
    if (days < 0 && this.#isFuture(atMs)) return this.#shortDate.format(atMs);
    if (days <= 0) return this.#timeOfDay.format(atMs);
    if (days < 7) return this.#weekday.format(atMs);
    const isThisYear = new Date(atMs).getFullYear() === new Date().getFullYear();
    return (isThisYear ? this.#dayOfYear : this.#shortDate).format(atMs);
  }

  /** Whether the time is within the last minute. */
  isJustNow(atMs: number): boolean {
    return this.#nowMs - atMs < minuteMs && !this.#isFuture(atMs);
  }

  /** Whether the time is before today. */
  isPastDay(atMs: number): boolean {
    return dayNumber(atMs) < this.#today;
  }

  #format(options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
    return new Intl.DateTimeFormat(this.formats.locale, options);
  }

  /** A future time means that a clock is wrong, so a relative date would be misleading. */
  #isFuture(atMs: number): boolean {
    return atMs > Date.now() + minuteMs;
  }

  /** Names a few people, and counts the others. */
  list(names: readonly string[]): string {
    return grammars[this.#language].list(names.map(isolate));
  }

  fullList(items: readonly string[]): string {
    return grammars[this.#language].fullList(items.map(isolate));
  }
}

/** The window's translations. Read them in markup or a `$derived`, because the language can change. */
export const i18n = new I18n();
document.documentElement.lang = i18n.language;
