import { expect, it, onTestFinished, vi } from 'vitest';
import { forgetPlaces, savePlace } from '../../../renderer/editor/reading-place.ts';

it('the lines that a reading place quotes are forgotten with their note', () => {
  let stored = '{}';
  vi.stubGlobal('localStorage', { getItem: () => stored, setItem: (_key: string, value: string) => (stored = value) });
  onTestFinished(() => void vi.unstubAllGlobals());
  for (const [note, text] of Object.entries({ deleted: 'PIN 4711', kept: 'Agenda' })) {
    const place = { line: 1, text, column: 0 };
    savePlace(note, { cursor: place, top: place, offset: 0 });
  }

  forgetPlaces((note) => note === 'deleted');

  expect(stored).toContain('Agenda');
  expect(stored).not.toContain('4711');
});
