import { ChangeSet } from '@codemirror/state';
import { expect, it } from 'vitest';
import { visitorPrefix } from '../../../src/sync/session/client-ids.ts';
import { recordReceivedUpdate, type ReceivedUpdates } from '../../../src/sync/session/received-updates.ts';

function remembered(clientIds: readonly string[]): string[] {
  const changes = ChangeSet.of({ from: 0, to: 1, insert: 'a' }, 1);
  return clientIds
    .reduce<readonly ReceivedUpdates[]>(
      (received, clientId) => recordReceivedUpdate(received, { clientId, changes }),
      [],
    )
    .map(({ clientId }) => clientId);
}

const numbered = (count: number, name: (index: number) => string): string[] =>
  Array.from({ length: count }, (_, index) => name(index));

it('a note tracks received updates for at most eight local windows and 128 visitor windows', () => {
  const windows = numbered(10, (index) => `window ${index}`);
  const visitors = numbered(130, (index) => `${visitorPrefix(String(index))}editor`);
  expect(remembered([...windows, ...visitors])).toEqual([...windows.slice(2), ...visitors.slice(2)]);
});

it("a visitor with many windows cannot evict other visitors' records", () => {
  const first = `${visitorPrefix('a')}editor`;
  const many = numbered(200, (index) => `${visitorPrefix('b')}${index}`);
  expect(remembered([first, ...many])).toEqual([first, ...many.slice(-8)]);
});
