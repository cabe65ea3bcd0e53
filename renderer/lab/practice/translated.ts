/** The fields of the lab's views that contain written words. */
const wordFields: ReadonlySet<string> = new Set(['text', 'texts', 'applied', 'value']);

type Dictionary = Readonly<Partial<Record<string, string>>>;
const known = new WeakMap<Dictionary, WeakMap<object, unknown>>();

/**
 * Returns a view with the example words of another language. The lab itself keeps the English ones, so that a link is the same in
 * every language. A part that did not change gives the same object as before, and needs no update.
 */
export function translated<View>(view: View, dictionary: Dictionary): View {
  if (Object.keys(dictionary).length === 0) return view;
  const results = known.get(dictionary) ?? new WeakMap<object, unknown>();
  known.set(dictionary, results);
  const translate = (value: unknown, field: string): unknown => {
    if (typeof value === 'string')
      return wordFields.has(field) && Object.hasOwn(dictionary, value) ? dictionary[value] : value;
    if (typeof value !== 'object' || value === null) return value;
    const result: unknown =
      results.get(value) ??
      (Array.isArray(value)
        ? value.map((item) => translate(item, field))
        : Object.fromEntries(Object.entries(value).map(([key, item]) => [key, translate(item, key)])));
    results.set(value, result);
    return result;
  };
  return translate(view, '') as View;
}
