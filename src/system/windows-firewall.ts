/**
 * Raftpad's inbound rule in Windows Firewall, as the installer and the app's suggested commands create it. The installer
 * recognises the rule by its name, so a new scope needs a new name. Up to 0.6, the name was "Raftpad".
 */
export const windowsFirewallRule = {
  name: 'Raftpad-LAN-VPN',
  remoteAddresses: [
    'LocalSubnet',
    // Routed private networks and most VPNs (RFC 1918).
    '10.0.0.0/8',
    '172.16.0.0/12',
    '192.168.0.0/16',
    // Shared address space (RFC 6598), which Tailscale uses.
    '100.64.0.0/10',
    // IPv6 unique local addresses (RFC 4193).
    'fc00::/7',
  ].join(','),
} as const;
