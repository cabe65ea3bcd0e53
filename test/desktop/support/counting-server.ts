import { createServer, type AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';

/**
 * Starts a local server that counts connections until the test ends, to prove that a page requests nothing from
 * `remote`.
 */
export async function countingServer(): Promise<{ readonly remote: string; readonly connections: () => number }> {
  let count = 0;
  const server = createServer((socket) => {
    count += 1;
    socket.destroy();
  });
  onTestFinished(() => void server.close());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { remote: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, connections: () => count };
}
