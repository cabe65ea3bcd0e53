/** A part of a catalogue: only the messages that differ. */
export type Terms<Catalogue> = {
  readonly [Key in keyof Catalogue]?: Catalogue[Key] extends string | ((...values: never[]) => string)
    ? Catalogue[Key]
    : Terms<Catalogue[Key]>;
};

/** Returns a copy of `messages` in which `terms` replaces the messages that it contains. */
export function withTerms<Catalogue extends object>(messages: Catalogue, terms: Terms<Catalogue>): Catalogue {
  const result = { ...messages } as Record<string, unknown>;
  for (const [key, term] of Object.entries<unknown>(terms)) {
    const message = result[key];
    result[key] = isGroup(message) && isGroup(term) ? withTerms(message, term) : term;
  }
  return result as Catalogue;
}

function isGroup(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
