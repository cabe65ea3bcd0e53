/** Helpers for the English messages. */
const rules = new Intl.PluralRules('en');

export const number = (value: number): string => value.toLocaleString('en');
export const count = (value: number, one: string, other: string): string =>
  `${number(value)} ${rules.select(value) === 'one' ? one : other}`;
export const list = (names: readonly string[]): string => new Intl.ListFormat('en').format(names);
/** The names, and after them `one` or `other`, depending on their number. */
export const verb = (names: readonly string[], one: string, other: string): string =>
  `${list(names)} ${names.length === 1 ? one : other}`;
