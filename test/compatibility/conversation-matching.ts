/** Compares a recorded response with the current version's, which may have more fields. */
import path from 'node:path';
import type { Json } from './conversation-steps.ts';

/** Fields whose values differ from run to run, but must be consistent wherever they reappear. */
const generated = /^(id|clusterId|epoch|code|invite|link|copy|note|visit|change|suggestion|thread)$/;
/** These fields depend on time, elections, the machine, the release or the size of a format. They must keep their type. */
const varying =
  /Ms$|[iI]ndex$|[bB]ytes$|(^|\.)(term|role|cluster\.leader|appVersion|featureLevel\.(current|supported)|what\.level|keptIn|completeUpTo|closedThreadsHash|reached|file|detail|port)$/;
/**
 * The entire contents of these fields can vary. They must keep their structure, but a value may be null, and a list may
 * be empty.
 */
const loose = /^(network|metrics|trace)\.|\.(addresses|urls|disk|matchIndex|awaySinceMs|steps|missing\.sinceMs)$/;
/** A snapshot removes these fields, and it may have been taken earlier than in the recording. */
const passing = /\.cluster\.purge$|^notes\.list\.notes\.touchedIndex$/;
/** These lists have no fixed order, or may contain further items. */
const unordered = /\.(members|people|missing|former|texts|entries)$|^notes\.notes$/;

/** Tracks which values in the replay correspond to those in the recording. */
export class ValueMatcher {
  #live = new Map<string, Json>();
  readonly #folders = new Map<string, string>();
  readonly #skipped: readonly string[];

  /** @param skipped path suffixes of fields that only have to exist, such as `invites.expiresAtMs` */
  constructor(skipped: readonly string[] = []) {
    this.#skipped = skipped;
  }

  learn(recorded: string, live: string): void {
    this.#live.set(recorded, live);
  }

  learnFolder(recorded: string, live: string): void {
    this.#folders.set(recorded, live);
  }

  /** Replaces the recording's IDs, addresses, indexes and paths with their equivalents in this replay. */
  translate(recorded: Json, field = ''): Json {
    if (isList(recorded)) return recorded.map((item) => this.translate(item, field));
    if (isObject(recorded)) {
      const entries = Object.entries(recorded);
      return Object.fromEntries(entries.map(([key, value]) => [this.translate(key), this.translate(value, key)]));
    }
    for (const [folder, live] of this.#folders) {
      if (typeof recorded === 'string' && recorded.startsWith(folder))
        return path.join(live, recorded.slice(folder.length));
    }
    return this.#live.get(keyOf(field, recorded)) ?? recorded;
  }

  /**
   * Returns the first difference, or null. Learns new values only if there is no difference.
   *
   * @param at the method or topic, followed by the fields that lead to the value
   */
  difference(at: string, recorded: Json, live: Json | undefined): string | null {
    const before = new Map(this.#live);
    const found = this.#compare(at, recorded, live);
    if (found !== null) this.#live = before;
    return found;
  }

  #compare(at: string, recorded: Json, live: Json | undefined): string | null {
    if (live === undefined) return passing.test(at) ? null : `${at} is missing`;
    if (this.#skipped.some((end) => at === end || at.endsWith(`.${end}`))) return null;
    if (loose.test(at)) return differenceInShape(at, recorded, live);
    if (isObject(recorded) && isObject(live))
      return first(Object.entries(recorded), ([key, value]) => this.#compare(`${at}.${key}`, value, live[key]));
    if (isList(recorded) && isList(live)) return this.#compareLists(at, recorded, live);

    if (at.endsWith('.comments.source'))
      return withoutStamp(recorded) === withoutStamp(live) ? null : unequal(at, recorded, live);

    const field = at.slice(at.lastIndexOf('.') + 1);
    const key = keyOf(field, recorded);
    const mayDiffer = varying.test(at) || (generated.test(field) && !this.#live.has(key));
    if (mayDiffer && typeOf(recorded) === typeOf(live)) this.#live.set(key, live);
    else if (this.translate(recorded, field) !== live) return unequal(at, recorded, live);
    return null;
  }

  #compareLists(at: string, recorded: readonly Json[], live: readonly Json[]): string | null {
    const mayBeLonger = at.endsWith('.entries') || at === 'notes.notes';
    if (recorded.length !== live.length && !mayBeLonger) return unequal(at, recorded, live);
    if (!unordered.test(at)) return first([...recorded.keys()], (i) => this.#compare(at, recorded[i]!, live[i]));
    return first(recorded, (item) => {
      const differences: string[] = [];
      for (const candidate of live) {
        const found = this.difference(at, item, candidate);
        if (found === null) return null;
        differences.push(found);
      }
      return `${at} has no item like ${JSON.stringify(item)}: ${[...new Set(differences)].join('; ')}`;
    });
  }
}

function differenceInShape(at: string, recorded: Json, live: Json | undefined): string | null {
  if (live === undefined) return `${at} is missing`;
  if (recorded === null || live === null) return null;
  if (isList(recorded) && isList(live)) {
    return first(live, (item) => {
      const model = recorded.find((each) => kindOf(each) === kindOf(item));
      return model === undefined ? null : differenceInShape(at, model, item);
    });
  }
  if (isObject(recorded) && isObject(live)) {
    if (kindOf(recorded) !== kindOf(live) && kindOf(live) !== '') return null;
    return first(Object.entries(recorded), ([key, value]) => differenceInShape(`${at}.${key}`, value, live[key]));
  }
  return typeOf(recorded) === typeOf(live) ? null : unequal(at, recorded, live);
}

/** Returns a union's discriminant: the `type` or `outcome` of the value, or of its `event`. */
function kindOf(value: Json | undefined): string {
  if (!isObject(value)) return '';
  const kind = value['type'] ?? value['outcome'];
  return typeof kind === 'string' ? kind : kindOf(value['event']);
}

function first<T>(items: readonly T[], differenceOf: (item: T) => string | null): string | null {
  for (const item of items) {
    const found = differenceOf(item);
    if (found !== null) return found;
  }
  return null;
}

/** IDs, paths and verification codes mean the same in every field. Other values do not. */
const keyOf = (field: string, value: Json): string =>
  typeof value === 'string' && /^\d{6}$|.{12}/.test(value) ? value : `${field} ${JSON.stringify(value)}`;
/** Masks the time and thread ID in a comment's markup. */
const withoutStamp = (source: Json): string => JSON.stringify(source).replace(/ · [\dT:-]+Z · \w+:/, ' · …:');
const unequal = (at: string, recorded: Json, live: Json): string =>
  `${at} was ${JSON.stringify(recorded)}, and is now ${JSON.stringify(live)}`;
const typeOf = (value: Json): string => (value === null ? 'null' : isList(value) ? 'list' : typeof value);
const isList = (value: Json | undefined): value is readonly Json[] => Array.isArray(value);
const isObject = (value: Json | undefined): value is Readonly<Record<string, Json>> =>
  typeof value === 'object' && value !== null && !isList(value);
