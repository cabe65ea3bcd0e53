import { randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once, type EventEmitter } from 'node:events';
import { createServer } from 'node:net';

/** No system gives these ports to a program that asks for any port: Linux begins at 32768, macOS and Windows at 49152. */
const firstPort = 20_000;
const lastPort = 32_767;

/**
 * Returns a free TCP port that no other test gets while this process runs, so that a program can end and listen there again. The
 * processes of the tests agree through the UDP port with the same number.
 */
export async function reservePort(): Promise<number> {
  for (;;) {
    const port = randomInt(firstPort, lastPort + 1);
    const reservation = createSocket('udp4').bind(port, '127.0.0.1').unref();
    if ((await listens(reservation)) && (await isFree(port))) return port;
    reservation.close();
  }
}

async function isFree(port: number): Promise<boolean> {
  const server = createServer().listen(port, '127.0.0.1');
  if (!(await listens(server))) return false;
  await once(server.close(), 'close');
  return true;
}

async function listens(socket: EventEmitter): Promise<boolean> {
  try {
    await once(socket, 'listening');
    return true;
  } catch (error) {
    // Windows keeps some ports for itself, and answers with EACCES.
    if (['EADDRINUSE', 'EACCES'].includes((error as NodeJS.ErrnoException).code ?? '')) return false;
    throw error;
  }
}
