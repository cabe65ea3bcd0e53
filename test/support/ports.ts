import { randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once, type EventEmitter } from 'node:events';
import { createServer } from 'node:net';

/** These ports are below the ephemeral range, which starts at 32768 on Linux and 49152 on macOS and Windows. */
const firstPort = 20_000;
const lastPort = 32_767;

/**
 * Reserves a free TCP port for the lifetime of this process, so that a program can restart and listen on it again. Test
 * processes use the UDP port with the same number as a lock.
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
    // Windows reserves some ports, and reports EACCES for them.
    if (['EADDRINUSE', 'EACCES'].includes((error as NodeJS.ErrnoException).code ?? '')) return false;
    throw error;
  }
}
