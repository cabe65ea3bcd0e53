import type {
  DialOutcome,
  FirewallLine,
  NetworkFinding,
  PeerTestVerdict,
  ReachOutcome,
} from '../../../src/api/cluster/network.ts';
import { count, fullList, list, number, verb } from './grammar.ts';

const milliseconds = (ms: number): string => (ms < 10 ? `${ms.toFixed(1)} ms` : `${number(Math.round(ms))} ms`);
const ago = (ms: number): string => {
  if (ms < 1_500) return 'just now';
  if (ms < 90_000) return `${count(Math.round(ms / 1_000), 'second', 'seconds')} ago`;
  if (ms < 5_400_000) return `${count(Math.round(ms / 60_000), 'minute', 'minutes')} ago`;
  return `${count(Math.round(ms / 3_600_000), 'hour', 'hours')} ago`;
};

const smallerPackets = 'Try a phone’s hotspot, or lower the MTU of the VPN or Wi-Fi, for example to 1200.';

/** A diagnostic finding: what was found, what it means, and what to do. */
export interface FindingStrings {
  readonly title: string;
  readonly text: string;
}

export const networkEn = {
  title: 'Find the others',
  open: 'Find the others',
  looking: 'Checking the network…',
  listening: 'Looking for the others…',
  listeningText: 'This takes about ten seconds.',
  nothingFound: 'No problems found',
  nothingFoundText: 'Open Raftpad on the other laptops and connect them to this network.',
  checkAgain: 'Check again',
  useInvite: 'Use an invite link',
  inviteText: 'An invite link may still work.',
  thisLaptop: 'This laptop',
  network: 'Network',
  others: 'The others',
  findings: 'Also found',
  finding: (finding: NetworkFinding, isMac: boolean): FindingStrings => {
    switch (finding.type) {
      case 'no-network':
        return {
          title: 'This laptop isn’t connected to a network',
          text: 'Connect to the same Wi-Fi as the others.',
        };
      case 'no-address':
        return {
          title: 'This laptop didn’t get a network address',
          text: 'Connect it to the same Wi-Fi or router as the others.',
        };
      case 'listens-nowhere':
        return {
          title: 'Nobody can connect to this laptop',
          text: 'Quit Raftpad and reopen it.',
        };
      case 'listens-on-loopback':
        return {
          title: 'Raftpad only accepts connections from this laptop',
          text: 'Restart it without the --listen option.',
        };
      case 'discovery-off':
        return {
          title: 'Discovery is turned off on this laptop',
          text: 'Restart Raftpad without the --no-mdns option.',
        };
      case 'mdns-port-taken':
        return {
          title: 'Another program is blocking discovery',
          text: 'Close any programs that search for printers, speakers or TVs.',
        };
      case 'multicast-not-permitted':
        return {
          title: 'This laptop is blocking Raftpad’s discovery',
          text: 'Allow Raftpad in your firewall or security software (UDP port 5353).',
        };
      case 'multicast-no-route':
        if (finding.weight === 'tells') {
          return {
            title: 'This laptop has no route for multicast',
            text: 'Raftpad works without one, but other programs may not find nearby devices.',
          };
        }
        return {
          title: 'Raftpad can’t search this network',
          text: isMac
            ? 'Allow Raftpad in System Settings, Privacy & Security, Local Network.'
            : 'This is often caused by a VPN. Allow local network access in its settings.',
        };
      case 'multicast-failed':
        return {
          title: 'Raftpad can’t search this network',
          text: `Disconnect from the network and reconnect. (${fullList(finding.interfaces)}: ${finding.code})`,
        };
      case 'multicast-not-heard':
        return {
          title: 'This laptop’s firewall is blocking discovery',
          text: 'To allow Raftpad through it, run this once in a terminal:',
        };
      case 'nobody-heard':
        return finding.othersHeard
          ? {
              title: 'Nobody else is running Raftpad on this network',
              text: 'Open Raftpad on the other laptops. If they’re somewhere else, you all need to be on the same VPN.',
            }
          : {
              title: 'No other laptops are responding on this network',
              text: 'If the others are somewhere else, you all need to be on the same VPN. If they’re nearby, try a phone’s hotspot.',
            };
      case 'announcements-do-not-pass':
        return {
          title: 'New laptops can’t be discovered on this network',
          text: 'Invite them with a link. Known laptops are already connected.',
        };
      case 'peers-do-not-answer':
        return {
          title: verb(finding.names, 'is nearby but not responding', 'are nearby but not responding'),
          text: 'Their firewall is the likely cause. Open “Find the others” on that laptop too.',
        };
      case 'foreign-peers':
        return {
          title: verb(finding.names, 'has a different version of Raftpad', 'have a different version of Raftpad'),
          text: 'Update the older one. Nothing will be lost in the meantime.',
        };
      case 'newer-peers':
        return {
          title: verb(finding.names, 'has a newer version of Raftpad', 'have a newer version of Raftpad'),
          text: 'Update Raftpad on this laptop. Nothing will be lost in the meantime.',
        };
      case 'incoming-blocked':
        return {
          title: `${list(finding.names)} cannot reach this laptop`,
          text:
            finding.outcome === 'other-peer'
              ? 'A router between you is translating addresses (NAT). This laptop can still connect to the others.'
              : 'This laptop’s firewall is blocking Raftpad. To allow it, run this once in a terminal:',
        };
      case 'large-packets-lost':
        return {
          title: 'This network drops large packets',
          text: `Larger changes can’t get through between this laptop and ${list(finding.names)}. ${smallerPackets}`,
        };
      case 'falling-behind':
        return {
          title: verb(finding.names, 'is missing the latest changes', 'are missing the latest changes'),
          text: 'The changes may still be on their way. If they do not arrive, test the connection in “Technical details”.',
        };
      case 'behind-router':
        return {
          title: 'This laptop is behind a router',
          text: `It connects to ${list(finding.names)} automatically, so you don’t need to do anything.`,
        };
      case 'vpn': {
        const name = finding.product === null ? finding.interface : `${finding.product} (${finding.interface})`;
        return {
          title: `A VPN is on: ${name}`,
          text:
            finding.weight === 'tells'
              ? 'Leave it on to reach remote laptops on the same VPN.'
              : 'It may hide nearby laptops. Allow local network access in its settings.',
        };
      }
      case 'port-not-usual':
        return {
          title: `Raftpad is using port ${finding.port} because its usual port was taken`,
          text: `The others will find it automatically, but any firewall rule must allow port ${finding.port}.`,
        };
      case 'members-away':
        return {
          title: verb(finding.names, 'is not connected', 'are not connected'),
          text: 'They may be off, asleep or on another network. If Raftpad is open there, enter the address under “Test an address”.',
        };
      case 'other-versions':
        return {
          title: list(finding.peers.map(({ name, appVersion }) => `${name} has Raftpad ${appVersion}`)),
          text: `This laptop has ${finding.own}. The versions are compatible, but update the older one when you can.`,
        };
      case 'all-well':
        return {
          title: `${count(finding.connected, 'laptop is', 'laptops are')} connected`,
          text:
            finding.away === 0
              ? 'Everything works.'
              : `${count(finding.away, 'other laptop is', 'other laptops are')} offline.`,
        };
    }
  },

  peers: {
    title: 'Other laptops',
    none: 'None yet.',
    heard: (ms: number): string => `last message ${ago(ms)}`,
    neverHeard: 'no message since Raftpad started here',
    announced: (ms: number): string => `seen ${ago(ms)}`,
    theyDialed: (address: string): string => `connected from ${address}`,
    weDialed: (address: string): string => `connected to ${address}`,
    failed: (ms: number): string => `did not answer ${ago(ms)}`,
    roundTrip: (ms: number): string => `responds in ${milliseconds(ms)}`,
    version: (version: string): string => `Raftpad ${version}`,
    versionDiffers: (version: string, own: string): string => `Raftpad ${version} (you have ${own})`,
    foreign: {
      newer: 'has a newer version: update this laptop',
      unsure: 'has a different version of Raftpad',
    },
    member: 'in the group',
    nearby: 'nearby',
    test: 'Test',
    testNamed: (name: string): string => `Test the connection to ${name}`,
    cancel: 'Stop the test',
    testAddress: 'Test an address',
    testAddressHint: 'You can find a laptop’s addresses in its Settings. Raftpad remembers an address that works.',
  },

  steps: {
    progress: 'Test progress',
    addresses: (addresses: readonly string[]): string =>
      addresses.length === 0 ? 'No known address' : `Known addresses: ${fullList(addresses)}`,
    connected: 'Already connected',
    dialing: (address: string): string => `Connecting to ${address}…`,
    dial: (address: string, outcome: DialOutcome, ms: number): string => {
      switch (outcome) {
        case 'connected':
          return `${address} answered in ${milliseconds(ms)}`;
        case 'refused':
          return `${address} refused the connection after ${milliseconds(ms)}`;
        case 'no-answer':
          return `${address} did not answer within ${number(Math.round(ms / 1_000))} s`;
        case 'no-route':
          return `There is no route to ${address}`;
        case 'not-allowed':
          return `This laptop’s firewall blocks connections to ${address}`;
        case 'failed':
          return `${address} could not be tested`;
      }
    },
    proving: (address: string): string => `Checking which laptop has ${address}…`,
    proved: (fingerprint: string | null, ms: number): string =>
      `${fingerprint === null ? 'It proved its identity' : `Its fingerprint is ${fingerprint}`} (${milliseconds(ms)})`,
    otherPeer: (fingerprint: string | null, address: string): string =>
      `Another laptop has ${address} now${fingerprint === null ? '' : `: ${fingerprint}`}`,
    notRaftpad: (address: string): string => `Another program is listening at ${address}`,
    greeting: 'Waiting for Raftpad to respond…',
    answered: (name: string, ms: number): string => `${name} answered in ${milliseconds(ms)}`,
    sameVersion: (version: string): string => `It has Raftpad ${version}, like this laptop`,
    otherVersion: (version: string): string => `It has Raftpad ${version}, unlike this laptop`,
    foreign: 'Its version of Raftpad is incompatible with this one',
    newer: 'It has a newer version of Raftpad',
    silent: 'Raftpad didn’t respond on that laptop',
    largePackets: {
      running: 'Sending 8 kB each way…',
      passed: '8 kB arrived each way',
      lost: 'Small packets arrived, but 8 kB did not',
      untested: 'It could not test large packets',
    },
    dialingBack: 'Testing the other direction…',
    dialBack: (outcome: ReachOutcome, ms: number): string => {
      switch (outcome) {
        case 'connected':
          return `It reached this laptop in ${milliseconds(ms)}`;
        case 'no-answer':
          return 'It got no answer from this laptop';
        case 'refused':
          return 'This laptop refused its connection';
        case 'no-route':
          return 'It has no route to this laptop';
        case 'other-peer':
          return 'The address it has for this laptop now belongs to another one';
        case 'behind-router':
          return 'It sees only the router in front of this laptop';
        case 'busy':
          return 'Too many recent tests of the other direction';
        case 'unsupported':
          return 'Its version cannot test the other direction';
        case 'not-allowed':
        case 'failed':
        case 'silent':
          return 'It could not test the other direction';
      }
    },
  },

  verdict: {
    works: 'The connection works in both directions.',
    'works-outgoing-only':
      'It cannot reach this laptop, because a firewall here blocks Raftpad. See “Ports and firewall”.',
    'works-behind-router': 'The connection works. This laptop is behind a router, so it always opens the connection.',
    'works-incoming-only':
      'It has connected to this laptop, which is enough. A router or a firewall there blocks the other direction.',
    'works-through-member': 'This laptop cannot reach it directly, so changes are relayed through another laptop.',
    'large-packets-lost': `The network drops large packets, so larger changes don’t arrive. ${smallerPackets}`,
    'no-address': 'Its address is unknown. You can find it in Settings on that laptop.',
    refused: 'Raftpad isn’t running on that laptop, or its firewall is blocking it.',
    'no-answer': 'The laptop is closed or on another network, or a firewall blocks the connection.',
    'no-route': 'The laptop is off, or on another network.',
    'not-allowed': 'A firewall or security program on this laptop blocks Raftpad.',
    failed: 'This address could not be tested.',
    'other-peer': 'Another laptop has this address now. Ask for the new one.',
    'not-raftpad': 'Another program is using that address. Check that it’s correct.',
    foreign: 'The two versions of Raftpad are incompatible. Update the older one.',
    newer: 'That laptop has a newer version. Update Raftpad on this laptop.',
    silent: 'Raftpad isn’t responding on that laptop. Restart it there.',
    cancelled: 'The test was stopped.',
  } satisfies Record<PeerTestVerdict, string>,

  interfaces: {
    title: 'This laptop’s network connections',
    kind: {
      loopback: 'loopback',
      vpn: 'VPN',
      container: 'containers',
      'virtual-machine': 'virtual machines',
    },
    listens: 'used by Raftpad',
    linkLocal: 'link-local only',
    noAddress: 'no address',
    defaultRoute: 'default route',
    heard: (ms: number): string => `Multicast works (${milliseconds(ms)})`,
    waiting: 'Testing multicast…',
    notHeard: (sent: number): string => `Multicast: ${count(sent, 'packet', 'packets')} sent, none received`,
    failed: {
      listen: (code: string): string => `Can’t receive multicast (${code})`,
      join: (code: string): string => `Can’t join the multicast group (${code})`,
      send: (code: string): string => `Can’t send multicast (${code})`,
    },
    othersHeard: (ms: number): string => `The last packet from another device arrived ${ago(ms)}.`,
    othersNotHeard: 'No packets received from other devices yet.',
  },

  firewall: {
    title: 'Ports and firewall',
    port: (port: number): string => `Raftpad uses TCP port ${port} and UDP port 5353.`,
    noPort: 'Raftpad isn’t listening on any port.',
    choice: {
      'next-free': 'The usual port was taken.',
      'any-free': 'The usual ports were taken.',
      given: 'The port was set with --listen.',
    },
    reached: (name: string, ms: number, agoMs: number): string =>
      `${name} reached this laptop ${ago(agoMs)}, in ${milliseconds(ms)}.`,
    notReached: (name: string, agoMs: number): string => `${name} could not reach this laptop ${ago(agoMs)}.`,
    notTried: 'No other laptop has tested this yet.',
    hint: 'These commands allow Raftpad through a firewall. On Windows, run them as an administrator.',
    name: {
      ufw: 'Ubuntu, Mint (ufw)',
      firewalld: 'Fedora, openSUSE (firewalld)',
      windows: 'Windows, PowerShell',
      'windows-netsh': 'Windows, command prompt',
      macos: 'macOS',
    } satisfies Record<FirewallLine['firewall'], string>,
    copy: (firewall: string): string => `Copy the command for ${firewall}`,
  },
};
