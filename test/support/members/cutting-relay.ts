import { EventEmitter, once } from 'node:events';
import { connect, createServer, type AddressInfo, type NetConnectOpts, type Socket } from 'node:net';

export interface RelayCut {
  /** Which packet to cut at, counting both directions of all connections. */
  readonly at: number;
  /** The fraction of that packet that is still delivered. */
  readonly share: number;
  readonly how: 'close' | 'reset';
}

/**
 * Proxies `talk` to `target` through a loopback port, and cuts all its connections at the given packet. Returns false
 * if `talk` succeeds before that packet.
 */
export async function proxyUntilCut(
  target: NetConnectOpts,
  { at, share, how }: RelayCut,
  talk: (port: number) => Promise<unknown>,
): Promise<boolean> {
  const sockets: Socket[] = [];
  let packets = 0;
  const cut = new EventEmitter();
  const pass = (from: Socket, to: Socket): void => {
    sockets.push(from);
    from.on('error', () => to.destroy()).on('end', () => to.end());
    from.on('data', (packet: Buffer) => {
      if (packets++ < at) return void to.write(packet);
      to.write(packet.subarray(0, Math.round(share * packet.length)), () => cut.emit('due'));
    });
  };
  const relay = createServer({ noDelay: true }, (client) => {
    const server = connect(target).setNoDelay();
    pass(client, server);
    pass(server, client);
  });
  await once(relay.listen(0, '127.0.0.1'), 'listening');
  try {
    await Promise.race([once(cut, 'due'), talk((relay.address() as AddressInfo).port)]);
    return packets > at;
  } finally {
    relay.close();
    for (const socket of sockets) {
      // Only an open TCP connection can be reset.
      if (how === 'reset' && socket.writable && socket.remotePort !== undefined) socket.resetAndDestroy();
      else socket.destroySoon();
    }
  }
}
