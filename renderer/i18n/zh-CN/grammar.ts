/** Helpers for the Chinese messages. */
export const number = (value: number): string => new Intl.NumberFormat('zh-CN').format(value);
export const list = (names: readonly string[]): string => new Intl.ListFormat('zh-CN').format(names);
