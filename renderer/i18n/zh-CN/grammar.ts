/** Helpers for the Chinese messages. */
export const number = (value: number): string => new Intl.NumberFormat('zh-CN').format(value);
export const fullList = (items: readonly string[]): string => new Intl.ListFormat('zh-CN').format(items);
/** The names of people or laptops. A sentence has no room for those of a class. */
export const list = (names: readonly string[]): string =>
  names.length <= 4 ? fullList(names) : `${names.slice(0, 3).join('、')}等 ${number(names.length)} 人`;
