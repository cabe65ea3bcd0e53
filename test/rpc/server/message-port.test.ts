import { expect, it } from 'vitest';
import { ChosenFiles } from '../../../src/rpc/server/chosen-files.ts';
import { servePort } from '../../../src/rpc/server/message-port.ts';
import type { Client } from '../../../src/rpc/server/rpc.ts';

it('a window counts as slow while it has unacknowledged `trace` events', () => {
  const clients: Client[] = [];
  let send: (event: { readonly data: unknown }) => void = () => undefined;
  const port = {
    postMessage: () => undefined,
    on: (event: string, listener: typeof send) => void (event === 'message' && (send = listener)),
    start: () => undefined,
    close: () => undefined,
  };
  servePort(port, {} as never, new ChosenFiles(), (client) => {
    clients.push(client);
    return () => undefined;
  });
  const [window] = clients as [Client];
  for (let n = 0; n < 9; n += 1) window.notify('trace', { lines: [], isPast: false });
  expect(window.isBehind()).toBe(false);
  window.notify('trace', { lines: [], isPast: false });
  expect(window.isBehind()).toBe(true);
  send({ data: { jsonrpc: '2.0', method: 'trace' } });
  expect(window.isBehind()).toBe(false);
});
