import { Text } from '@codemirror/state';
import { expect, it, onTestFinished, vi } from 'vitest';
import {
  forgetReadingPositions,
  migrateReadingPositions,
  resolveAnchor,
  savedPositionOptions,
  sharedAnchorAt,
} from '../../../renderer/editor/reading-position.ts';
import { select, SuggestingEditor } from './support/suggesting.ts';

it("a reading position saved by 0.7 still finds its line, but no longer stores the line's text", () => {
  const place = { line: 1, text: 'PIN 4711', column: 2 };
  let stored = JSON.stringify({ bank: { cursor: place, top: place, offset: 0 } });
  vi.stubGlobal('localStorage', { getItem: () => stored, setItem: (_key: string, value: string) => (stored = value) });
  onTestFinished(() => void vi.unstubAllGlobals());

  expect([migrateReadingPositions(), migrateReadingPositions()]).toEqual([true, false]);
  expect(stored).not.toContain('PIN');
  expect(savedPositionOptions('bank', Text.of(['New', 'PIN 4711'])).selection).toEqual({ anchor: 6 });
  forgetReadingPositions(() => true);
  expect(stored).toBe('{}');
});

it.each(['Rent is due.', 'Prices m', 'Two of'])(
  'in suggesting mode, a saved cursor position after "%s" is restored',
  (words) => {
    const mia = new SuggestingEditor('- Prices may rise.‸\n- Two of us retire.\n\nThank you.');
    mia.press('Enter', '"Rent is due."').pause().clickAfter(words);
    expect(mia.wordings).toEqual([['rise.', 'rise.\n- Rent is due.']]);
    const { head } = mia.keys.state.selection.main;
    const place = sharedAnchorAt(mia.keys.state, head);

    const reopened = new SuggestingEditor(`‸${mia.shared.toString()}`).switchTo('editing');
    select(reopened.keys, resolveAnchor(reopened.shared, place));
    expect(reopened.switchTo('suggesting').keys.state.selection.main.head).toBe(head);
  },
);
