import { expect, it } from 'vitest';
import { isMac, isShortcut, namesOfKey } from '../../../renderer/ui/input/shortcuts.ts';

/** `keyCode` is the value that Chromium reports for this key in the layout. */
function withMod(key: string, keyCode: number, shiftKey = false): Parameters<typeof isShortcut>[0] {
  return { key, keyCode, shiftKey, ctrlKey: !isMac, metaKey: isMac, altKey: false };
}

it.each([
  ['English', 'Mod-p', withMod('p', 80)],
  ['English with Caps Lock', 'Mod-p', withMod('P', 80)],
  ['Russian', 'Mod-p', withMod('з', 80)],
  ['Russian', 'Mod-Shift-o', withMod('Щ', 79, true)],
  ['Russian', 'Mod-,', withMod('б', 188)],
  ['Russian', 'Mod-/', withMod('.', 191)],
  ['Greek', 'Mod-j', withMod('ξ', 74)],
  ['Hebrew', 'Mod-Shift-h', withMod('י', 72, true)],
  ['Arabic', 'Mod-Shift-m', withMod('’', 77, true)],
  ['Arabic', 'Mod-Shift-j', withMod('ـ', 74, true)],
  ['Hindi', 'Mod-f', withMod('ि', 70)],
  ['Thai', 'Mod-k', withMod('า', 75)],
  ['Turkish', 'Mod-i', withMod('ı', 73)],
  ['German', 'Mod-/', withMod('/', 55, true)],
])('%s keys trigger %s', (_layout, shortcut, press) => {
  expect(isShortcut(press, shortcut)).toBe(true);
});

it.each([
  ['Russian with Shift', 'Mod-p', withMod('З', 80, true)],
  ['German', 'Mod-/', withMod('#', 191)],
  ['French', 'Mod-/', withMod(':', 191)],
  ['Spanish', 'Mod-/', withMod('ç', 191)],
  ['English', 'Mod-,', withMod('<', 188, true)],
])('%s keys do not trigger %s by mistake', (_layout, shortcut, press) => {
  expect(isShortcut(press, shortcut)).toBe(false);
});

it('a key on a non-Latin layout also matches by its Latin name', () => {
  expect(namesOfKey({ key: 'к', keyCode: 82 })).toEqual(['к', 'r']);
  expect(namesOfKey({ key: 'ArrowLeft', keyCode: 37 })).toEqual(['arrowleft']);
});
