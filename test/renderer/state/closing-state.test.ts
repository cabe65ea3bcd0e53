import { afterAll, expect, it, vi } from 'vitest';
import type { UnsavedText } from '../../../renderer/session/open-notes.ts';

// Unit tests do not compile Svelte's runes, and have no page.
vi.stubGlobal('$state', { raw: (value: unknown) => value });
vi.stubGlobal('document', { activeElement: null });
vi.stubGlobal('HTMLTextAreaElement', Date);
afterAll(() => vi.unstubAllGlobals());

// A static import would need the DOM's types.
const { ClosingState } = await vi.importActual<{
  ClosingState: new (...parts: object[]) => { readonly step: unknown };
}>('../../../renderer/state/closing-state.svelte.ts');

it.each(['stranded', 'returned'] as const)('quitting offers text that is %s while the member starts', async (where) => {
  const seen = { note: 'a', title: 'Plan', text: 'Refused earlier' };
  const typed = { note: 'b', title: 'Camp', text: 'Typed early' };
  const refused: Record<typeof where, UnsavedText[]> = { stranded: [], returned: [seen] };
  const onClosing = vi.fn();
  const closing = new ClosingState(
    { onClosing, closing: vi.fn(), showGroup: vi.fn() },
    { settled: vi.fn(), unsettled: () => [], stranded: () => refused.stranded },
    {
      isUndecided: false,
      isImporting: false,
      returnedTexts: refused.returned,
      memberStarted: async () => void refused[where].push(typed),
      unsavedWords: async () => [],
      hostedGuests: async () => [],
      copiesFinished: vi.fn(),
      tidyUp: vi.fn(),
    },
  );
  onClosing.mock.calls[0]![0]('app');
  await expect.poll(() => closing.step).toEqual({ type: 'unsaved', texts: [typed], isSwitch: false });
});
