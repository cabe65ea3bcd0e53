/** Ignores case, spaces at the ends, and the composition of letters with accents. */
export const plainName = (name: string): string => name.trim().normalize().toLowerCase();

export const isSameName = (a: string, b: string): boolean => plainName(a) === plainName(b);
