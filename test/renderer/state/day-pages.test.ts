import { afterAll, expect, it, vi } from 'vitest';
import type { DayPage } from '../../../src/api/contract.ts';

// Unit tests do not compile Svelte's runes, and have no page.
const focusEditorWhenReady = vi.fn<(window: object, note: string, first: { keys: { end(): string } }) => void>();
vi.doMock('../../../renderer/i18n/i18n.svelte.ts', () => ({ i18n: { messages: { notes: { text: 'Text' } } } }));
vi.doMock('../../../renderer/state/editor-focus.ts', () => ({ focusEditorWhenReady, firstBlankOrEnd: () => 0 }));
let focused = { value: '' };
vi.stubGlobal('document', {
  getElementById: () => null,
  createElement: () => (focused = Object.assign({ value: '' }, { dataset: {}, focus: vi.fn(), remove: vi.fn() })),
});
afterAll(() => vi.unstubAllGlobals());

// A static import would need the DOM's types.
const { DayPages } = await vi.importActual<{
  DayPages: new (window: object) => { open(date: string): Promise<void> };
}>('../../../renderer/state/day-pages.ts');

it('opening a day twice before it appears keeps everything typed meanwhile', async () => {
  const page = Promise.withResolvers<DayPage>();
  const days = new DayPages({
    connection: { call: () => page.promise },
    notes: { expect: vi.fn() },
    navigation: { showNote: vi.fn() },
  });
  const first = days.open('2027-01-08');
  focused.value += 'Fixed';
  const second = days.open('2027-01-08');
  focused.value += ' the pump';
  page.resolve({ state: 'written', note: 'a' });
  await Promise.all([first, second]);
  expect(focusEditorWhenReady.mock.calls.map(([, , { keys }]) => keys.end())).toEqual(['Fixed the pump']);
});
