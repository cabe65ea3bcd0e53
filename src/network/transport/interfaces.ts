import type { networkInterfaces } from 'node:os';

export type AdapterKind = 'loopback' | 'vpn' | 'container' | 'virtual-machine' | 'ordinary';

export interface InterfaceFacts {
  readonly name: string;
  readonly kind: AdapterKind;
  /** The product that created the adapter, such as Docker, or null if unknown. */
  readonly product: string | null;
  readonly addresses: readonly AddressFacts[];
}
export interface AddressFacts {
  readonly address: string;
  readonly family: 'IPv4' | 'IPv6';
  readonly prefixBits: number;
  /** Link-local IPv4 addresses are advertised last. IPv6 ones are not advertised, since they need an interface name. */
  readonly isLinkLocal: boolean;
  readonly isListening: boolean;
}

type Interfaces = ReturnType<typeof networkInterfaces>;

/** @param listening multiaddrs on which the app listens */
export function interfaceFacts(interfaces: Interfaces, listening: readonly string[]): readonly InterfaceFacts[] {
  const hosts = new Set(listening.map(hostOf));
  return Object.entries(interfaces).map(([name, infos = []]): InterfaceFacts => {
    const addresses = infos.map(({ address, family, cidr, netmask }): AddressFacts => {
      const isIPv4 = family === 'IPv4';
      return {
        address,
        family: isIPv4 ? 'IPv4' : 'IPv6',
        prefixBits: prefixBits(cidr, netmask),
        isLinkLocal: isIPv4 ? address.startsWith('169.254.') : /^fe[89ab]/i.test(address),
        isListening: hosts.has(address),
      };
    });
    // Internal interfaces are loopback, whatever their name.
    const isInternal = infos.length > 0 && infos.every(({ internal }) => internal);
    return { name, ...(isInternal ? { kind: 'loopback', product: null } : adapterOf(name)), addresses };
  });
}

/** The host of a multiaddr like `/ip4/192.168.1.7/tcp/47101/p2p/…`. */
function hostOf(multiaddr: string): string {
  return multiaddr.split('/')[2] ?? '';
}

function prefixBits(cidr: string | null, netmask: string): number {
  const bits = Number(cidr?.split('/')[1]);
  if (Number.isInteger(bits)) return bits;
  const ones = netmask.split('.').map((part) => Number(part).toString(2).replaceAll('0', '').length);
  return ones.reduce((sum, each) => sum + each, 0);
}

interface Adapter {
  readonly kind: AdapterKind;
  readonly product: string | null;
}

/**
 * Detects adapters of VPNs and virtual machines by name, because they can take multicast or the default route away from the
 * network of the other laptops. Names are those of `os.networkInterfaces()`: kernel names on Linux and macOS, display names
 * on Windows.
 */
export function adapterOf(name: string): Adapter {
  for (const [pattern, kind, product] of patterns) if (pattern.test(name)) return { kind, product };
  return { kind: 'ordinary', product: null };
}

/** The first match wins, so specific products come before generic adapter types. */
const patterns: readonly (readonly [RegExp, AdapterKind, string | null])[] = [
  [/^(?:lo\d*|Loopback Pseudo-Interface \d+)$/, 'loopback', null],

  [/^tailscale|^Tailscale/, 'vpn', 'Tailscale'],
  [/^(?:zt[a-z0-9]{6,}|ZeroTier)/, 'vpn', 'ZeroTier'],
  [/^(?:nordlynx|nordtun|NordLynx)/, 'vpn', 'NordVPN'],
  [/^(?:proton|pvpn|ProtonVPN)/, 'vpn', 'Proton VPN'],
  [/^(?:wg-)?mullvad|^Mullvad/, 'vpn', 'Mullvad VPN'],
  [/^CloudflareWARP/i, 'vpn', 'Cloudflare WARP'],
  [/^(?:ham\d+|Hamachi)/, 'vpn', 'Hamachi'],
  [/^(?:gpd\d+|PANGP)/, 'vpn', 'GlobalProtect'],
  [/^(?:cscotun\d+|Cisco AnyConnect)/, 'vpn', 'Cisco AnyConnect'],
  [/^(?:OpenVPN|ovpn|TAP-Windows)/i, 'vpn', 'OpenVPN'],
  [/^(?:wg\d*(?:$|[-_.])|WireGuard)/, 'vpn', 'WireGuard'],
  [/^Wintun/, 'vpn', null],
  [/^(?:tun|tap|ppp|utun|ipsec|vti|gre|sit|l2tp|xfrm)\d*(?:$|[-_.])/, 'vpn', null],
  [/VPN/i, 'vpn', null],

  [/^(?:docker\d+|docker_gwbridge|br-[0-9a-f]{12})$/, 'container', 'Docker'],
  [/^podman\d+|^cni-podman/, 'container', 'Podman'],
  [/^(?:lxcbr|lxdbr|incusbr)\d*/, 'container', 'LXC'],
  [/^(?:cni|flannel|cali|cilium|kube|weave)/, 'container', 'Kubernetes'],
  [/^(?:veth[0-9a-z]{4,}|ve-)/, 'container', null],
  [/^br-/, 'container', null],

  [/^vEthernet \((?:WSL|DockerNAT)/, 'virtual-machine', 'WSL'],
  [/^vEthernet/, 'virtual-machine', 'Hyper-V'],
  [/^(?:virbr|vnet)\d+/, 'virtual-machine', 'libvirt'],
  [/^(?:vmnet\d+|VMware)/, 'virtual-machine', 'VMware'],
  [/^(?:vboxnet\d+|VirtualBox)/, 'virtual-machine', 'VirtualBox'],
  [/^(?:bridge1\d\d|vmenet\d+)$/, 'virtual-machine', null],
  [/^(?:waydroid|anbox)\d*/, 'virtual-machine', 'Waydroid'],
];
