/** Command-line tools that drive a real desktop, standing in for the user's keyboard and other apps. */
import type { Command } from './throwaway-system.ts';

interface DesktopTools {
  type(text: string): Command;
  /** `key` is an X keysym, such as `Return`. */
  press(key: string, modifiers: readonly string[]): Command;
  /** Presses Enter on a control that starts an app, without waiting for the key to arrive. */
  readonly pressToLaunch: Command;
  /** Sets the clipboard. The tool keeps running in the background to serve its contents. */
  copy(text: string): Command;
  screenshot(file: string): Command;
  readonly paste: Command;
  readonly focusedTitle: Command;
}

const x11: DesktopTools = {
  type: (text) => ['xdotool', 'type', '--delay', '30', '--', text],
  press: (key, modifiers) => ['xdotool', 'key', [...modifiers, key].join('+')],
  pressToLaunch: ['xdotool', 'key', 'Return'],
  copy: (text) => ['sh', '-c', 'printf %s "$0" | xclip -selection clipboard >/dev/null 2>&1', text],
  screenshot: (file) => ['scrot', '--overwrite', file],
  paste: ['xclip', '-selection', 'clipboard', '-out'],
  focusedTitle: ['xdotool', 'getactivewindow', 'getwindowname'],
};

const wayland: DesktopTools = {
  type: (text) => ['wtype', '-d', '30', '--', text],
  // wtype sends a keymap with only the keys it needs. GTK ignores the last of them, and needs the keymap to outlive the event.
  press: (key, modifiers) => [
    'wtype',
    ...modifiers.flatMap((each) => ['-M', each]),
    '-k',
    key,
    '-s',
    '500',
    '-p',
    'VoidSymbol',
  ],
  // This keyboard stays plugged in. Once the last one used has gone, Sway sends a new app no keymap, which crashes Chromium.
  pressToLaunch: ['sh', '-c', 'wtype -k Return -s 86400000 >/dev/null 2>&1 &'],
  copy: (text) => ['sh', '-c', 'wl-copy -- "$0" >/dev/null 2>&1', text],
  screenshot: (file) => ['grim', file],
  paste: ['wl-paste', '--no-newline'],
  focusedTitle: ['sh', '-c', `swaymsg -t get_tree | sed -n '/"focused": true/,/"name"/p' | tail -n 1`],
};

export const desktopTools = { x11, wayland };
