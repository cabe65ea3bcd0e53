import type { Shell } from '../../src/api/shell/shell.ts';

export type TextStorage = Pick<Storage, 'getItem' | 'setItem'>;

let groupPrefix = '';
let replacement: TextStorage | null = null;

/** Makes `remember` use the given storage instead of `localStorage`. */
export function setStorage(storage: TextStorage): void {
  replacement = storage;
}

/** Sets the group for `groupKey`. Pass null for the first group, whose keys have no prefix, as in earlier releases. */
export function setStorageGroup(group: string | null): void {
  groupPrefix = group === null ? '' : `${group}/`;
}

/** Returns the key for something that each group remembers separately. */
export function groupKey(key: string): string {
  return groupPrefix + key;
}

/** Persists a small piece of UI state across restarts, such as the last open note. */
export function remember(key: string, value: unknown): void {
  try {
    (replacement ?? localStorage).setItem(key, JSON.stringify(value));
  } catch {
    // If the disk is full, this state is simply not restored on the next launch.
  }
}

/** Returns null if nothing is remembered or the value is damaged. */
export function remembered(key: string): unknown {
  try {
    return JSON.parse((replacement ?? localStorage).getItem(key) ?? 'null') as unknown;
  } catch {
    return null;
  }
}

/** Like `remember`, but only for this tab, and only until it closes. The value survives a reload. */
export function rememberInTab(key: string, value: unknown): void {
  try {
    sessionStorage.setItem(key, JSON.stringify(value));
  } catch {
    // The browser may forbid storage.
  }
}

export function rememberedInTab(key: string): unknown {
  try {
    return JSON.parse(sessionStorage.getItem(key) ?? 'null') as unknown;
  } catch {
    return null;
  }
}

export function forget(key: string): void {
  localStorage.removeItem(key);
}

/** Removes forgotten and overwritten values from the disk, by erasing local storage and refilling it. A copy serves reads meanwhile. */
export async function compactLocalStorage(shell: Pick<Shell, 'eraseStorage' | 'flushStorage'>): Promise<void> {
  const values = new Map(Object.entries<string>(localStorage));
  replacement = { getItem: (key) => values.get(key) ?? null, setItem: (key, value) => void values.set(key, value) };
  // The page's cache learns of the erasure late, and would skip writing values that it still holds.
  localStorage.clear();
  try {
    await shell.eraseStorage();
  } finally {
    replacement = null;
    for (const [key, value] of values) localStorage.setItem(key, value);
  }
  await shell.flushStorage();
}
