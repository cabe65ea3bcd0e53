import type { EventTopic, TraceReceipt } from '../../api/contract.ts';
import type { ChosenFiles } from './chosen-files.ts';
import { handleRequest, notification, type Client, type Handlers } from './rpc.ts';

/** The parts of Electron's `MessagePortMain` and `ParentPort` that we use. The member does not import Electron. */
interface ElectronPort {
  postMessage(message: unknown): void;
  on(event: 'message', listener: (event: { readonly data: unknown }) => void): unknown;
  on(event: 'close', listener: () => void): unknown;
  start(): void;
}
interface ParentPort {
  postMessage(message: unknown): void;
  on(
    event: 'message',
    listener: (event: { readonly data: unknown; readonly ports: readonly ElectronPort[] }) => void,
  ): unknown;
}

/** Returns the port to the shell that started this process. Null without Electron. */
export function parentPort(): ParentPort | null {
  return (process as { parentPort?: ParentPort }).parentPort ?? null;
}

/** A window gets no more `trace` events while this many are unacknowledged. */
const maxUnconfirmed = 10;

/** Serves the API to a window until the port closes. The window can only reach the files in `chosen`. */
export function servePort(
  port: ElectronPort,
  handlers: Handlers,
  chosen: ChosenFiles,
  attach: (client: Client) => () => void,
): Client {
  let unconfirmed = 0;
  const client: Client = {
    topics: new Set<EventTopic>(),
    openNotes: new Set(),
    pathOf: (given, use) => chosen.pathOf(given, use),
    notify: (topic, params) => {
      if (topic === 'trace') unconfirmed += 1;
      port.postMessage(notification(topic, params));
    },
    isBehind: () => unconfirmed >= maxUnconfirmed,
  };
  const detach = attach(client);
  port.on('message', ({ data }) => {
    if (isTraceReceipt(data)) {
      unconfirmed = Math.max(0, unconfirmed - 1);
      return;
    }
    void Promise.resolve(handleRequest(handlers, client, data)).then((response) => {
      if (response !== null) port.postMessage(response);
    });
  });
  port.on('close', detach);
  port.start();
  return client;
}

function isTraceReceipt(data: unknown): data is TraceReceipt {
  return typeof data === 'object' && data !== null && 'method' in data && data.method === 'trace' && !('id' in data);
}
