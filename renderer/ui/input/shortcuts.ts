/** Shortcuts use CodeMirror's notation, such as `Mod-Shift-h`. `Mod` is Ctrl, or Cmd on macOS. */

export const isMac = /^Mac/.test(navigator.platform);

interface KeyPress extends Readonly<Record<'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey', boolean>> {
  readonly key: string;
  /** Follows Latin layouts such as Dvorak, and the US layout for other scripts. `code` only gives the physical position. */
  readonly keyCode: number;
}

/** True while Ctrl is down, or Cmd on macOS. */
export function hasModKey({ ctrlKey, metaKey }: Pick<KeyPress, 'ctrlKey' | 'metaKey'>): boolean {
  return isMac ? metaKey : ctrlKey;
}

interface Click {
  readonly button: number;
  readonly ctrlKey: boolean;
}

/** Whether a click opens the context menu: a right-click, or Ctrl+click on macOS. */
export function isContextMenuClick({ button, ctrlKey }: Click): boolean {
  return button === 2 || (isMac && button === 0 && ctrlKey);
}

export function isPrimaryClick(click: Click): boolean {
  return click.button === 0 && !isContextMenuClick(click);
}

/** Whether a click or Enter should open a note to the side. Some desktops reserve Alt+click, so Ctrl+Shift works too. */
export function opensToSide(event: Omit<KeyPress, 'key' | 'keyCode'>): boolean {
  return event.altKey || (hasModKey(event) && event.shiftKey);
}

export function isShortcut(event: KeyPress, key: string): boolean {
  const parts = key.toLowerCase().split('-');
  const [modifier, other] = isMac ? [event.metaKey, event.ctrlKey] : [event.ctrlKey, event.metaKey];
  // Some layouts need Shift for symbols such as “/”.
  const shiftMatches = event.shiftKey === parts.includes('shift') || /-\W$/.test(key);
  const modifiersMatch = modifier === parts.includes('mod') && event.altKey === parts.includes('alt') && !other;
  return modifiersMatch && shiftMatches && namesOfKey(event).includes(parts.at(-1) ?? '');
}

const signKeys: Readonly<Record<number, string>> = { 188: ',', 190: '.', 191: '/' };

/**
 * Returns the character that a key types, in lower case, plus its Latin equivalent on non-Latin layouts: Russian `з` is
 * also `p`, and Russian `.` is on the `/` key. Latin layouts have a key for every symbol, so German `#` and French `:`
 * get no alias.
 */
export function namesOfKey({ key, keyCode }: Pick<KeyPress, 'key' | 'keyCode'>): string[] {
  const typed = key.toLowerCase();
  const isLetterKey = keyCode >= 65 && keyCode <= 90;
  if (isLetterKey) return /^[a-z]$/.test(typed) ? [typed] : [typed, String.fromCharCode(keyCode).toLowerCase()];
  const sign = signKeys[keyCode];
  const isOtherScript = /^[^\p{Script=Latin}\p{ASCII}]+$/u.test(key) || (sign === '/' && key === '.');
  return sign !== undefined && isOtherScript ? [typed, sign] : [typed];
}

const arrows: Readonly<Record<string, string>> = { ArrowLeft: '←', ArrowRight: '→', ArrowUp: '↑', ArrowDown: '↓' };

/** Formats a shortcut for display on this platform. */
export function shortcutName(key: string): string {
  const parts = key.split('-');
  const name = parts.pop() ?? '';
  const last = arrows[name] ?? name.replace(/^./, (letter) => letter.toUpperCase());
  const names = isMac ? { Alt: '⌥', Shift: '⇧', Mod: '⌘' } : { Mod: 'Ctrl ', Alt: 'Alt ', Shift: 'Shift ' };
  return [...Object.entries(names).map(([modifier, name]) => (parts.includes(modifier) ? name : '')), last].join('');
}
