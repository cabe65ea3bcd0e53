/** Parses the notation that docs/api.md uses for responses, and compares it with real ones. */

/** A placeholder for a value that the page does not show. */
const anyValue = '(any)';

/** Parses JSON extended with two wildcards: a field without a value (`{"text"}`), and a type name (`[NoteLine]`). */
export function parseExampleValue(text: string): unknown {
  const tokens = text.match(/"(?:[^"\\]|\\.)*"|[\w.-]+|\S/g) ?? [];
  const openBrackets: string[] = [];
  const json = tokens.map((token, at) => {
    if (token === '{' || token === '[') openBrackets.push(token);
    if (token === '}' || token === ']') openBrackets.pop();
    if (/^[A-Z]/.test(token)) return `"${anyValue}"`;
    const isField = openBrackets.at(-1) === '{' && token.startsWith('"') && tokens[at - 1] !== ':';
    return isField && tokens[at + 1] !== ':' ? `${token}:"${anyValue}"` : token;
  });
  return JSON.parse(json.join(''));
}

/** Returns the names of types in the notation, such as `NoteLine` in `{"notes":[NoteLine]}`. */
export function typeNamesIn(text: string): string[] {
  return text.replace(/"(?:[^"\\]|\\.)*"/g, '').match(/[A-Z]\w+/g) ?? [];
}

/** Discriminator fields, whose values must match exactly. All other values only need the same type. */
const kindFields = ['type', 'code'];

/** Lists missing fields, extra fields and type mismatches. `place` identifies the value in the messages. */
export function differences(place: string, shown: unknown, real: unknown): string[] {
  if (shown === anyValue) return [];
  if (typeOf(shown) !== typeOf(real)) return [`${place}: the page shows ${typeOf(shown)}, not ${typeOf(real)}`];
  if (Array.isArray(shown))
    return shown.flatMap((item) => differencesFromClosest(`${place}[]`, item, real as unknown[]));
  if (typeOf(shown) === 'object') return fieldDifferences(place, shown as Fields, real as Fields);
  return [];
}

/** Compares with the most similar of several values, because a list can contain items of several kinds. */
export function differencesFromClosest(place: string, shown: unknown, reals: readonly unknown[]): string[] {
  const [fewest] = reals.map((real) => differences(place, shown, real)).sort((a, b) => a.length - b.length);
  return fewest ?? [`${place}: the member sent none`];
}

type Fields = Readonly<Record<string, unknown>>;

function fieldDifferences(place: string, shown: Fields, real: Fields): string[] {
  return Object.keys({ ...shown, ...real }).flatMap((field) => {
    const inner = `${place}.${field}`;
    if (!(field in shown)) return [`${inner}: the page lacks this field`];
    if (!(field in real)) return [`${inner}: the member sent no such field`];
    const isOtherKind = kindFields.includes(field) && shown[field] !== anyValue && shown[field] !== real[field];
    if (isOtherKind) return [`${inner}: the page shows ${String(shown[field])}, not ${String(real[field])}`];
    return differences(inner, shown[field], real[field]);
  });
}

function typeOf(value: unknown): string {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : typeof value;
}
