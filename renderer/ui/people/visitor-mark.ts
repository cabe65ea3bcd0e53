/** The endings of `presence.visitor` in all languages. A comment keeps the one of its author. */
const mark = /(?: \(visitor\)|（网页访客）)$/;

/** Splits `Mia (visitor)` into the name, which may be cut, and the mark, which must stay. The mark of a member is empty. */
export function nameAndMark(shown: string): readonly [name: string, mark: string] {
  const name = shown.replace(mark, '');
  return [name, shown.slice(name.length)];
}

export const hasVisitorMark = (shown: string): boolean => mark.test(shown);
