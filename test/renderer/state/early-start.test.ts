import { afterAll, expect, it, vi } from 'vitest';
import type { LastAnswers } from '../../../src/api/shell/last-answers.ts';
import { MemberConnection } from '../../../renderer/client/rpc.ts';
import { EarlyStart } from '../../../renderer/state/early-start.svelte.ts';

// Unit tests do not compile Svelte's runes.
vi.stubGlobal('$state', (value: unknown) => value);
afterAll(() => vi.unstubAllGlobals());

function begin(sessions: Record<string, { isSettled: boolean; wasEdited: boolean }>, listed: readonly string[]) {
  const reopened = signal();
  const down = signal();
  const loaded = signal();
  const connection = new MemberConnection();
  const close = vi.fn();
  const takeRecorded = vi.fn();
  const find = (note: string) => (listed.includes(note) ? { note } : null);
  const start = new EarlyStart({
    connection,
    member: { takeRecorded, whenDown: down.promise },
    notes: { takeRecorded, whenLoaded: loaded.promise, find, panes: { close } },
    openNotes: { prepare: vi.fn(), whenReopened: reopened.promise, sessionOf: (note: string) => sessions[note] },
    ...{ attachments: { takeRecorded }, seenTexts: { takeRecorded }, unsent: { takeRecorded } },
  } as never);
  start.begin({ open: Object.keys(sessions).map((note) => ({ note, text: '' })) } as unknown as LastAnswers);
  return { start, connection, close, down, loaded };
}

function signal() {
  let fire = (): void => undefined;
  const promise = new Promise<void>((resolve) => (fire = resolve));
  return { promise, fire };
}

it('a recorded note that turns out to be gone is closed, unless the user has typed in it', async () => {
  const untouched = { isSettled: true, wasEdited: false };
  const { close, loaded } = begin({ kept: untouched, gone: untouched, typed: { ...untouched, isSettled: false } }, [
    'kept',
  ]);
  loaded.fire();
  await loaded.promise;
  expect(close.mock.calls).toEqual([['gone']]);
});

it('early actions stop waiting if the member fails to start', async () => {
  const { start, connection, down } = begin({}, []);
  const pinned = connection.call('notes.pin', { note: 'a', pinned: true });
  expect(start.isWaiting).toBe(true);
  down.fire();
  await expect(pinned).rejects.toMatchObject({ code: 'disconnected' });
  expect(start.isWaiting).toBe(false);
});
