import { inspect } from 'node:util';

/** Commands travel as JSON. Results and states are copied by `cloning.ts`. */
export type DataKind = 'command' | 'result' | 'state';

interface Alteration {
  /** Such as `.locks.get("door")`. */
  readonly path: string;
  readonly what: string;
}

/** Classes are compared by name, because some test runners give each file its own copies of the built-in ones. */
const clonedWhole = /^(Date|RegExp|Buffer|ArrayBuffer|DataView|(Big)?(Int|Uint|Float)\d+(Clamped)?Array)$/;

/** Finds the first part of a value that copying would drop or silently turn into something else. */
export class PlainDataCheck {
  /** The number of values that have been inspected. */
  visited = 0;
  readonly #kind: DataKind;
  readonly #isJson: boolean;
  readonly #seen = new Set<object>();

  constructor(kind: DataKind) {
    this.#kind = kind;
    this.#isJson = kind === 'command';
  }

  /** Returns a clause such as `state.door is an instance of Lock`, or null if the value survives. */
  problemIn(value: unknown): string | null {
    const found = this.#inspect(value);
    return found && `${this.#kind}${found.path} is ${found.what}`;
  }

  #inspect(value: unknown): Alteration | null {
    this.visited += 1;
    switch (typeof value) {
      case 'string':
      case 'boolean':
        return null;
      case 'number':
        return this.#isJson && !Number.isFinite(value) ? { path: '', what: String(value) } : null;
      case 'undefined':
        return this.#isJson ? { path: '', what: 'undefined' } : null;
      case 'bigint':
        return this.#isJson ? { path: '', what: 'a bigint' } : null;
      case 'function':
      case 'symbol':
        return { path: '', what: `a ${typeof value}` };
      case 'object':
        if (value === null || this.#seen.has(value)) return null;
        this.#seen.add(value);
        return this.#inspectObject(value);
    }
  }

  #inspectObject(value: object): Alteration | null {
    const prototype = Object.getPrototypeOf(value) as object | null;
    const type = prototype?.constructor.name;
    // A restored dictionary would inherit keys such as `constructor`, which the original does not have.
    if (type === undefined && this.#kind === 'state') return { path: '', what: 'an object without a prototype' };
    if (type === undefined || type === 'Object') return this.#inspectFields(value);
    if (type === 'Array') return this.#inspectItems(value as readonly unknown[]);
    if (!this.#isJson) {
      if (type === 'Set') return this.#inspectItems(value as ReadonlySet<unknown>);
      if (type === 'Map') return this.#inspectEntries(value as ReadonlyMap<unknown, unknown>);
      if (clonedWhole.test(type)) return null;
    }
    return { path: '', what: `an instance of ${type}` };
  }

  /** A field that is undefined reads the same after JSON has dropped it. */
  #inspectFields(value: object): Alteration | null {
    for (const [key, field] of Object.entries(value)) {
      const found = field === undefined ? null : this.#inspect(field);
      if (found !== null) return { ...found, path: `.${key}${found.path}` };
    }
    return null;
  }

  #inspectItems(items: Iterable<unknown>): Alteration | null {
    let position = 0;
    for (const item of items) {
      const found = this.#inspect(item);
      if (found !== null) return { ...found, path: `[${position}]${found.path}` };
      position += 1;
    }
    return null;
  }

  #inspectEntries(entries: ReadonlyMap<unknown, unknown>): Alteration | null {
    for (const [key, value] of entries) {
      const inKey = this.#inspect(key);
      if (inKey !== null) return { ...inKey, path: `.keys()[…]${inKey.path}` };
      const found = this.#inspect(value);
      if (found !== null) return { ...found, path: `.get(${inspect(key)})${found.path}` };
    }
    return null;
  }
}
