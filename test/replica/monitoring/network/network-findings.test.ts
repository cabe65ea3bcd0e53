import { readFile } from 'node:fs/promises';
import { describe, expect, test } from 'vitest';
import { visitPorts } from '../../../../src/api/visits/visits.ts';
import type { InterfaceLine, MulticastLine, PeerLine, PeerTestStepLine } from '../../../../src/api/cluster/network.ts';
import { firewallCommands } from '../../../../src/replica/monitoring/network/firewall-commands.ts';
import {
  networkFindings,
  peerTestVerdict,
  type ReportFacts,
} from '../../../../src/replica/monitoring/network/network-findings.ts';

const heard: MulticastLine = { type: 'heard', tookMs: 0.4 };

function network(name: string, address: string, line: Partial<InterfaceLine> = {}): InterfaceLine {
  const addresses = [{ address, family: 'IPv4', prefixBits: 24, isLinkLocal: false, isListening: true }] as const;
  return { name, kind: 'ordinary', product: null, addresses, multicast: heard, ...line };
}
const loopback = network('lo', '127.0.0.1', { kind: 'loopback' });
const wifi = network('wlan0', '192.168.1.20');
const vpn = network('tun0', '10.8.0.2', { kind: 'vpn', multicast: { type: 'failed', at: 'send', code: 'EPERM' } });

function peer(name: string, line: Partial<PeerLine> = {}): PeerLine {
  return {
    member: name,
    fingerprint: name,
    name,
    isMember: true,
    appVersion: '1.0.0',
    foreign: null,
    addresses: [],
    connection: { address: '192.168.1.21:47101', direction: 'outgoing' },
    heardAgoMs: 200,
    announcedAgoMs: 900,
    roundTripMs: 1,
    failedAgoMs: null,
    reach: { outcome: 'connected', tookMs: 2, agoMs: 1_000 },
    ...line,
  };
}
const gone = { connection: null, announcedAgoMs: null, reach: null, heardAgoMs: null } as const;

const well: ReportFacts = {
  watchedMs: 20_000,
  platform: 'linux',
  mdns: true,
  port: { number: 47101, choice: 'usual' },
  interfaces: [loopback, wifi],
  defaultInterface: 'wlan0',
  multicastInterface: 'wlan0',
  noMulticastRoute: false,
  othersHeardAgoMs: 500,
  announcedAgoMs: 900,
  peers: [peer('Bo')],
};
const alone: Partial<ReportFacts> = { peers: [], announcedAgoMs: null, othersHeardAgoMs: null };
const without = (multicast: MulticastLine): Partial<ReportFacts> => ({
  ...alone,
  interfaces: [loopback, { ...wifi, multicast }],
});

describe('The findings in a network report', () => {
  const table: readonly (readonly [claim: string, facts: Partial<ReportFacts>, found: readonly string[]])[] = [
    ['all is well', {}, ['fine all-well']],
    ['nothing is known yet', { ...alone, watchedMs: 500 }, []],
    ['no interface is up', { ...alone, interfaces: [loopback] }, ['blocks no-network']],
    [
      'the member is not listening on any address',
      { ...alone, watchedMs: 0, port: { number: null, choice: 'usual' } },
      ['blocks listens-nowhere'],
    ],
    [
      'the member is listening only on loopback',
      {
        ...alone,
        watchedMs: 0,
        interfaces: [
          loopback,
          { ...wifi, addresses: wifi.addresses.map((address) => ({ ...address, isListening: false })) },
        ],
      },
      ['blocks listens-on-loopback'],
    ],
    ['discovery is off', { ...alone, mdns: false }, ['blocks discovery-off']],
    [
      'discovery is off, but the others are connected anyway',
      { mdns: false },
      ['fine all-well', 'tells discovery-off'],
    ],
    [
      'another program is using the mDNS port',
      without({ type: 'failed', at: 'listen', code: 'EADDRINUSE' }),
      ['blocks mdns-port-taken'],
    ],
    [
      'the system forbids multicast',
      without({ type: 'failed', at: 'send', code: 'EPERM' }),
      ['blocks multicast-not-permitted'],
    ],
    [
      'there is no route to the multicast group',
      without({ type: 'failed', at: 'send', code: 'ENETUNREACH' }),
      ['blocks multicast-no-route'],
    ],
    [
      'there is no multicast route, but choosing an interface works',
      { noMulticastRoute: true },
      ['fine all-well', 'tells multicast-no-route'],
    ],
    [
      'sending multicast fails for another reason',
      without({ type: 'failed', at: 'send', code: 'ENOBUFS' }),
      ['blocks multicast-failed'],
    ],
    [
      'multicast is sent, but never loops back',
      without({ type: 'not-heard', sent: 3 }),
      ['blocks multicast-not-heard'],
    ],
    ['the first multicast packet has not looped back yet', without({ type: 'not-heard', sent: 1 }), []],
    [
      'multicast works on one interface but not on another',
      { interfaces: [loopback, wifi, network('eth0', '10.0.0.5', { multicast: { type: 'not-heard', sent: 5 } })] },
      ['hinders multicast-not-heard'],
    ],
    ['nobody was heard for ten seconds', alone, ['blocks nobody-heard']],
    ['nobody was heard for five seconds', { ...alone, watchedMs: 5_000 }, []],
    [
      'the others are reachable at saved addresses, but not found by mDNS',
      { announcedAgoMs: null },
      ['fine all-well', 'tells announcements-do-not-pass'],
    ],
    [
      'a laptop is discovered, but does not respond',
      { peers: [peer('Bo'), peer('Chen', { ...gone, announcedAgoMs: 800, failedAgoMs: 4_000 })] },
      ['hinders peers-do-not-answer'],
    ],
    [
      'the others cannot dial this laptop',
      { peers: [peer('Bo', { reach: { outcome: 'no-answer', tookMs: 3_000, agoMs: 10 } })] },
      ['hinders incoming-blocked'],
    ],
    [
      'one peer cannot dial this laptop, but another has done so',
      {
        peers: [
          peer('Bo', { reach: { outcome: 'no-answer', tookMs: 3_000, agoMs: 10 } }),
          peer('Chen', { connection: { address: '192.168.1.9:5000', direction: 'incoming' }, reach: null }),
        ],
      },
      ['fine all-well'],
    ],
    [
      'this laptop is behind NAT',
      { peers: [peer('Bo', { reach: { outcome: 'behind-router', tookMs: 3_000, agoMs: 10 } })] },
      ['fine all-well', 'tells behind-router'],
    ],
    ['a member is offline', { peers: [peer('Bo'), peer('Chen', gone)] }, ['fine all-well', 'tells members-away']],
    ['a VPN is active, and all is well', { interfaces: [loopback, wifi, vpn] }, ['fine all-well', 'tells vpn']],
    [
      'a VPN captures traffic meant for the LAN',
      { ...alone, interfaces: [loopback, wifi, vpn], defaultInterface: 'tun0', multicastInterface: 'tun0' },
      ['blocks nobody-heard', 'hinders vpn'],
    ],
    [
      'a peer runs a different version',
      { peers: [peer('Bo'), peer('Chen', { appVersion: '0.9.0' })] },
      ['fine all-well', 'tells other-versions'],
    ],
    [
      'a peer runs a version that has no protocol in common with this one',
      { peers: [peer('Bo'), peer('Chen', { appVersion: '0.1.0', foreign: 'unsure', reach: null })] },
      ['hinders foreign-peers'],
    ],
    [
      'a peer runs a newer version with an unsupported protocol',
      { peers: [peer('Bo'), peer('Chen', { foreign: 'newer', reach: null })] },
      ['hinders newer-peers'],
    ],
    [
      'the default port was in use',
      { port: { number: 47102, choice: 'next-free' } },
      ['fine all-well', 'tells port-not-usual'],
    ],
  ];
  test.each(table)('%s', (_claim, facts, found) => {
    const findings = networkFindings({ ...well, ...facts }, '1.0.0');
    expect(findings.map(({ weight, type }) => `${weight} ${type}`)).toEqual(found);
  });

  test('a laptop that is falling behind is reported as a problem', () => {
    expect(networkFindings(well, '1.0.0', ['Bo'])).toEqual([
      { weight: 'hinders', type: 'falling-behind', names: ['Bo'] },
    ]);
  });

  test('a healthy report still counts the offline members', () => {
    const [fine] = networkFindings({ ...well, peers: [peer('Bo'), peer('Chen', gone)] }, '1.0.0');
    expect(fine).toMatchObject({ type: 'all-well', connected: 1, away: 1 });
  });

  test('traffic from other devices distinguishes a network without Raftpad laptops from one with client isolation', () => {
    const [apart] = networkFindings({ ...well, ...alone }, '1.0.0');
    const [quiet] = networkFindings({ ...well, ...alone, othersHeardAgoMs: 2_000 }, '1.0.0');
    expect(apart).toMatchObject({ othersHeard: false, networks: ['wlan0 (192.168.1.20/24)'] });
    expect(quiet).toMatchObject({ othersHeard: true });
  });
});

describe('The verdict of a connection test', () => {
  const dial = (outcome: 'connected' | 'refused' | 'no-answer' | 'no-route'): PeerTestStepLine => ({
    type: 'dial',
    address: '192.168.1.21:47101',
    result: { outcome, tookMs: 1 },
  });
  const handshake = (outcome: 'proved' | 'other-peer'): PeerTestStepLine => ({
    type: 'handshake',
    address: '192.168.1.21:47101',
    result: { outcome, member: 'x', fingerprint: 'x', tookMs: 1 },
  });
  const hello: PeerTestStepLine = {
    type: 'hello',
    result: { outcome: 'answered', name: 'Bo', appVersion: '1.0.0', versionDiffers: false, roundTripMs: 1 },
  };
  const dialBack = (outcome: 'connected' | 'no-answer' | 'unsupported' | 'behind-router'): PeerTestStepLine => ({
    type: 'dial-back',
    result: { outcome, tookMs: 1 },
  });
  const table: readonly (readonly [steps: readonly PeerTestStepLine[], verdict: string])[] = [
    [[], 'no-address'],
    [[dial('refused')], 'refused'],
    [[dial('no-answer'), dial('refused'), dial('no-route')], 'refused'],
    [[dial('no-route'), dial('no-answer')], 'no-answer'],
    [[dial('connected'), handshake('other-peer')], 'other-peer'],
    [
      [dial('connected'), { type: 'handshake', address: '', result: { outcome: 'not-raftpad', tookMs: 1 } }],
      'not-raftpad',
    ],
    [[dial('connected'), handshake('proved'), { type: 'hello', result: { outcome: 'silent' } }], 'silent'],
    [[dial('connected'), handshake('proved'), hello, dialBack('connected')], 'works'],
    [[dial('connected'), handshake('proved'), hello, dialBack('unsupported')], 'works'],
    [[dial('connected'), handshake('proved'), hello, dialBack('no-answer')], 'works-outgoing-only'],
    [[dial('connected'), handshake('proved'), hello, dialBack('behind-router')], 'works-behind-router'],
    [[dial('no-answer'), hello, dialBack('connected')], 'works-incoming-only'],
  ];
  test.each(table)('for the steps %j is %s', (steps, verdict) => {
    expect(peerTestVerdict(steps)).toBe(verdict);
  });
});

describe('Firewall commands', () => {
  test('for this platform come first', () => {
    const windows = firewallCommands([47103], 'windows', 'C:\\Raftpad\\Raftpad.exe');
    expect(windows.map(({ firewall }) => firewall)).toEqual(['windows', 'windows-netsh', 'ufw', 'firewalld', 'macos']);
    expect(firewallCommands([47101], 'macos', '/x')[0]?.firewall).toBe('macos');
  });

  test('contain the ports for laptops and for browsers on Linux', () => {
    const [ufw, firewalld] = firewallCommands([47103, 47151], 'linux', '/x');
    for (const line of [ufw, firewalld]) expect(line?.command).toMatch(/47103\/tcp.*47151\/tcp.*5353\/udp/);
  });

  test('in the Linux installers open every visitor port', async () => {
    const script = await readFile(new URL('../../../../build/installers/linux/integrate.sh', import.meta.url), 'utf8');
    const [first, last] = [...script.matchAll(/^(?:first|last)_port=(\d+)/gm)].map(([, port]) => Number(port));
    expect(first).toBeLessThanOrEqual(visitPorts.last);
    expect(last).toBeGreaterThanOrEqual(visitPorts.first);
  });

  test("remove Windows' block rules for the program before allowing it", () => {
    const [powershell, netsh] = firewallCommands([47101], 'windows', String.raw`D:\Ana's apps\Raftpad.exe`);
    expect(powershell?.command).toMatch(
      /^Get-\S+ -Program 'D:\\Ana''s apps\\Raftpad\.exe' .*\| Remove-NetFirewallRule; New-NetFirewallRule .*-Program 'D:/,
    );
    expect(netsh?.command).toMatch(/delete rule name=all program="D:.*" & netsh .* add rule .*program="D:/);
  });

  test('escape every quotation mark that would end a PowerShell string', () => {
    const [powershell] = firewallCommands([47101], 'windows', 'D:/Ana’s ‘a‚b‛/Raftpad.exe');
    expect(powershell?.command).toContain("-Program 'D:/Ana’’s ‘‘a‚‚b‛‛/Raftpad.exe' -RemoteAddress");
  });

  test('allow private networks and VPNs on Windows', () => {
    const scope = 'LocalSubnet,10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,100.64.0.0/10,fc00::/7';
    const [powershell, netsh] = firewallCommands([47101], 'windows', 'Raftpad.exe');
    expect(powershell?.command).toContain(`-RemoteAddress ${scope}`);
    expect(netsh?.command).toContain(`remoteip=${scope}`);
  });

  test('quote the path of the program', () => {
    const [line] = firewallCommands([47101], 'macos', "/Applications/Ana's $(apps)/Raftpad");
    expect(line?.command).toContain(String.raw`--add '/Applications/Ana'\''s $(apps)/Raftpad' &&`);
  });
});
