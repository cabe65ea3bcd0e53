/** Keys have the notation of CodeMirror, such as `Mod-Shift-h`. `Mod` is Ctrl, or Cmd on macOS. */

export const isMac = /^Mac/.test(navigator.platform);

type KeyPress = { readonly key: string } & Readonly<Record<'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey', boolean>>;

export function isShortcut(event: KeyPress, key: string): boolean {
  const parts = key.toLowerCase().split('-');
  const [modifier, other] = isMac ? [event.metaKey, event.ctrlKey] : [event.ctrlKey, event.metaKey];
  // Some keyboards need Shift for a sign such as “/”.
  const shiftMatches = event.shiftKey === parts.includes('shift') || /-\W$/.test(key);
  const modifiersMatch = modifier === parts.includes('mod') && event.altKey === parts.includes('alt') && !other;
  return modifiersMatch && shiftMatches && event.key.toLowerCase() === parts.at(-1);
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
