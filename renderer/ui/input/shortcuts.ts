/** Keys have the notation of CodeMirror, such as `Mod-Shift-h`. `Mod` is Ctrl, or Cmd on macOS. */

export const isMac = /^Mac/.test(navigator.platform);

interface KeyPress extends Readonly<Record<'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey', boolean>> {
  readonly key: string;
  /** Follows the letters of a Latin layout such as Dvorak, and the American layout for other scripts. `code` is only the place. */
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

/** True for a click that opens the context menu: with the right button, and on macOS also with Ctrl. */
export function isMenuClick({ button, ctrlKey }: Click): boolean {
  return button === 2 || (isMac && button === 0 && ctrlKey);
}

export function isMainClick(click: Click): boolean {
  return click.button === 0 && !isMenuClick(click);
}

/** True if a click or Enter opens a note beside the focused one. Some desktops keep Alt+click for themselves, so Ctrl+Shift works too. */
export function asksForBeside(event: Omit<KeyPress, 'key' | 'keyCode'>): boolean {
  return event.altKey || (hasModKey(event) && event.shiftKey);
}

export function isShortcut(event: KeyPress, key: string): boolean {
  const parts = key.toLowerCase().split('-');
  const [modifier, other] = isMac ? [event.metaKey, event.ctrlKey] : [event.ctrlKey, event.metaKey];
  // Some keyboards need Shift for a sign such as “/”.
  const shiftMatches = event.shiftKey === parts.includes('shift') || /-\W$/.test(key);
  const modifiersMatch = modifier === parts.includes('mod') && event.altKey === parts.includes('alt') && !other;
  return modifiersMatch && shiftMatches && namesOfKey(event).includes(parts.at(-1) ?? '');
}

const signKeys: Readonly<Record<number, string>> = { 188: ',', 190: '.', 191: '/' };

/**
 * Returns what a key types, in lower case, and its Latin name if the layout has another script. Russian `з` is also `p`, and the
 * Russian `.` lies on `/`. A Latin layout has its own place for each sign, so German `#` or French `:` get no other name.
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

/** The name of a key on this system. */
export function shortcutName(key: string): string {
  const parts = key.split('-');
  const name = parts.pop() ?? '';
  const last = arrows[name] ?? name.replace(/^./, (letter) => letter.toUpperCase());
  const names = isMac ? { Alt: '⌥', Shift: '⇧', Mod: '⌘' } : { Mod: 'Ctrl ', Alt: 'Alt ', Shift: 'Shift ' };
  return [...Object.entries(names).map(([modifier, name]) => (parts.includes(modifier) ? name : '')), last].join('');
}
