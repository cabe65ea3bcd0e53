export const isMac = /^Mac/.test(navigator.platform);

/** Returns true for Ctrl, or Cmd on macOS, together with a letter and no other modifier, or also with Shift. */
export function isShortcut(event: KeyboardEvent, letter: string, { shift = false } = {}): boolean {
  const [modifier, other] = isMac ? [event.metaKey, event.ctrlKey] : [event.ctrlKey, event.metaKey];
  return modifier && !other && event.shiftKey === shift && !event.altKey && event.key.toLowerCase() === letter;
}

/** The name of a shortcut on this system. */
export function shortcutName(letter: string, { shift = false } = {}): string {
  return isMac ? `${shift ? '⇧' : ''}⌘${letter.toUpperCase()}` : `Ctrl ${shift ? 'Shift ' : ''}${letter.toUpperCase()}`;
}
