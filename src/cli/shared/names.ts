/** Normalises case, surrounding whitespace and Unicode composition. */
export const plainName = (name: string): string => name.trim().normalize().toLowerCase();

export const isSameName = (a: string, b: string): boolean => plainName(a) === plainName(b);
