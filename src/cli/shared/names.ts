/** Normalises case, surrounding whitespace and Unicode composition. */
export const normalizeName = (name: string): string => name.trim().normalize().toLowerCase();

export const isSameName = (a: string, b: string): boolean => normalizeName(a) === normalizeName(b);
