/**
 * Triggers macOS's local network permission prompt, which only appears when the main process uses the network. Without
 * the permission, the member process cannot connect.
 */
import { createSocket } from 'node:dgram';
import { networkInterfaces } from 'node:os';

const intervalMs = 10_000;

/** Tries each network that the laptop joins, because the app may start without Wi-Fi. */
export function requestLocalNetworks(): void {
  let known: readonly string[] = [];
  const check = (): void => {
    const present = ownAddresses();
    if (present.some((address) => !known.includes(address))) sendEmptyMdnsPacket();
    known = present;
  };
  check();
  setInterval(check, intervalMs).unref();
}

function ownAddresses(): string[] {
  try {
    return Object.values(networkInterfaces())
      .flatMap((addresses) => addresses ?? [])
      .filter(({ family, internal }) => family === 'IPv4' && !internal)
      .map(({ address }) => address);
  } catch {
    // Listing can fail while an adapter is being removed. The next check tries again.
    return [];
  }
}

function sendEmptyMdnsPacket(): void {
  const socket = createSocket('udp4');
  socket.on('error', () => undefined); // the answer does not matter, only the attempt
  socket.send(new Uint8Array(12), 5353, '224.0.0.251', () => socket.close());
}
