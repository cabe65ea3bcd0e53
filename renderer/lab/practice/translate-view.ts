/** The view fields that contain example words. */
const wordFields: ReadonlySet<string> = new Set(['text', 'texts', 'applied', 'value']);

type Dictionary = Readonly<Partial<Record<string, string>>>;
const known = new WeakMap<Dictionary, WeakMap<object, unknown>>();

/**
 * Translates a view's example words. The simulation itself uses English, so that links are the same in every language.
 * Unchanged parts keep their identity, so they are not re-rendered.
 */
export function translateView<View>(view: View, dictionary: Dictionary): View {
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
