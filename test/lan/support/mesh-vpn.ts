import { execFileSync } from 'node:child_process';
import { closeSync, constants, openSync, readSync, writeSync } from 'node:fs';
import type { Machine } from './virtual-network.ts';

const mtu = 1_280;
const pollMs = 5;
/** The offset of the destination address in an IPv4 packet. */
const destinationAt = 16;

/** Node has no `ioctl`, so Perl turns the inherited file into an interface: TUNSETIFF, with IFF_TUN and IFF_NO_PI. */
const createInterface = `open(my $tun, "+<&=3") or die $!; ioctl($tun, 0x400454ca, my $request = pack("Z16 s x22", $ARGV[0], 0x1001)) or die $!`;

interface Tunnel {
  readonly machine: Machine;
  readonly address: string;
  readonly file: number;
}

/**
 * Simulates a mesh VPN such as Tailscale: each machine gets a `wg0` interface with one address and no multicast. This
 * process forwards and delays the packets itself, because many kernels lack netem. Always `close` it.
 */
export class MeshVpn {
  readonly #roundTripMs: number;
  readonly #tunnels: Tunnel[] = [];
  readonly #poll = setInterval(() => this.#carryPackets(), pollMs);
  readonly #buffer = Buffer.alloc(mtu);

  constructor(roundTripMs: number) {
    this.#roundTripMs = roundTripMs;
  }

  /** Creates a machine's VPN interface, and brings it up. */
  async add(machine: Machine): Promise<void> {
    const file = openSync('/dev/net/tun', constants.O_RDWR | constants.O_NONBLOCK);
    const name = `vpn${process.pid}`;
    execFileSync('perl', ['-e', createInterface, name], { stdio: ['ignore', 'ignore', 'inherit', file] });
    execFileSync('ip', ['link', 'set', name, 'netns', String(machine.pid), 'name', 'wg0']);
    this.#tunnels.push({ machine, address: `100.64.${this.#tunnels.length}.7`, file });
    await this.turnOn(machine);
  }

  async turnOn(machine: Machine): Promise<void> {
    const { address } = this.#tunnels.find((tunnel) => tunnel.machine === machine)!;
    await machine.ip(
      `address add ${address}/32 dev wg0`,
      `link set wg0 up mtu ${mtu} multicast off`,
      'route add 100.64.0.0/10 dev wg0',
    );
  }

  async turnOff(machine: Machine): Promise<void> {
    await machine.ip('address flush dev wg0', 'link set wg0 down');
  }

  close(): void {
    clearInterval(this.#poll);
    for (const { file } of this.#tunnels.splice(0)) closeSync(file);
  }

  #carryPackets(): void {
    for (const tunnel of this.#tunnels) {
      for (let packet = this.#read(tunnel); packet !== null; packet = this.#read(tunnel)) {
        setTimeout((delayed) => this.#deliver(delayed), this.#roundTripMs / 2, packet);
      }
    }
  }

  /** Returns the next packet, or null if there is none. */
  #read({ file }: Tunnel): Buffer | null {
    try {
      return Buffer.from(this.#buffer.subarray(0, readSync(file, this.#buffer)));
    } catch {
      return null;
    }
  }

  #deliver(packet: Buffer): void {
    const destination = packet.subarray(destinationAt, destinationAt + 4).join('.');
    const tunnel = this.#tunnels.find(({ address }) => address === destination);
    try {
      if (tunnel !== undefined) writeSync(tunnel.file, packet);
    } catch {
      // That machine's VPN is off.
    }
  }
}
