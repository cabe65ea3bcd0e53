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

/** A sentence that says what was found, and what it means and what to do. */
export interface FindingWords {
  readonly title: string;
  readonly text: string;
}

export const networkEn = {
  title: 'Find the others',
  open: 'Find the others',
  looking: 'Looking at the network…',
  listening: 'Looking for the others…',
  listeningText: 'This takes about ten seconds.',
  nothingFound: 'Nothing stands in the way',
  nothingFoundText: 'Open Raftpad on the other laptops, on this network.',
  checkAgain: 'Check again',
  useInvite: 'Use an invite link',
  inviteText: 'An invite link may still work.',
  thisLaptop: 'This laptop',
  network: 'Network',
  others: 'The others',
  findings: 'Also found',
  finding: (finding: NetworkFinding, isMac: boolean): FindingWords => {
    switch (finding.type) {
      case 'no-network':
        return {
          title: 'This laptop is on no network',
          text: 'Join the Wi-Fi that the others use. Nothing else is needed.',
        };
      case 'no-address':
        return {
          title: 'The network gave this laptop no address',
          text: 'Connect it to the same Wi-Fi or router as the others.',
        };
      case 'listens-nowhere':
        return {
          title: 'Nobody can connect to this laptop',
          text: 'Close Raftpad, and open it again.',
        };
      case 'listens-on-loopback':
        return {
          title: 'Raftpad was started for this laptop only',
          text: 'Start it again without the option --listen.',
        };
      case 'discovery-off':
        return {
          title: 'This laptop does not look for others',
          text: 'Start Raftpad again without the option --no-mdns.',
        };
      case 'mdns-port-taken':
        return {
          title: 'Another program hides the others',
          text: 'Close programs that look for printers, speakers or televisions.',
        };
      case 'multicast-not-permitted':
        return {
          title: 'This laptop does not let Raftpad look for others',
          text: 'Allow Raftpad in the firewall or security program (UDP port 5353).',
        };
      case 'multicast-no-route':
        if (finding.weight === 'tells') {
          return {
            title: 'This laptop has no route for multicast',
            text: 'Raftpad works without one. Other programs may find nothing.',
          };
        }
        return {
          title: 'Raftpad cannot look for others here',
          text: isMac
            ? 'Allow Raftpad in System Settings, Privacy & Security, Local Network.'
            : 'A VPN is often the reason. Allow the local network in its settings.',
        };
      case 'multicast-failed':
        return {
          title: 'Raftpad cannot look for others here',
          text: `Disconnect from the network, and connect again. (${fullList(finding.interfaces)}: ${finding.code})`,
        };
      case 'multicast-not-heard':
        return {
          title: 'This laptop’s firewall hides the others',
          text: 'Allow Raftpad once, and they appear. Run this in a terminal:',
        };
      case 'nobody-heard':
        return finding.othersHeard
          ? {
              title: 'No other Raftpad is on this network',
              text: 'Open Raftpad on the other laptops. If they are elsewhere, all of you need the same VPN.',
            }
          : {
              title: 'No other laptop answers on this network',
              text: 'If the others are elsewhere, all of you need the same VPN. If they are next to you, try a phone’s hotspot.',
            };
      case 'announcements-do-not-pass':
        return {
          title: 'New laptops do not appear by themselves here',
          text: 'Invite them with a link. The laptops that you know are connected.',
        };
      case 'peers-do-not-answer':
        return {
          title: verb(finding.names, 'is here, but does not answer', 'are here, but do not answer'),
          text: 'A firewall there is the likely reason. Open “Find the others” on that laptop too.',
        };
      case 'foreign-peers':
        return {
          title: verb(finding.names, 'has another version of Raftpad', 'have another version of Raftpad'),
          text: 'Update the older one. Nothing is lost meanwhile.',
        };
      case 'newer-peers':
        return {
          title: verb(finding.names, 'has a newer Raftpad', 'have a newer Raftpad'),
          text: 'Update Raftpad on this laptop. Nothing is lost meanwhile.',
        };
      case 'incoming-blocked':
        return {
          title: `${list(finding.names)} cannot reach this laptop`,
          text:
            finding.outcome === 'other-peer'
              ? 'A router in between changes addresses. This laptop can still connect to the others.'
              : 'This laptop’s firewall blocks Raftpad. Allow it once, in a terminal:',
        };
      case 'large-packets-lost':
        return {
          title: 'This network loses large packets',
          text: `Longer texts do not pass between this laptop and ${list(finding.names)}. ${smallerPackets}`,
        };
      case 'falling-behind':
        return {
          title: verb(finding.names, 'lacks the latest changes', 'lack the latest changes'),
          text: 'The changes may still be on their way. If they do not arrive, test the connection in “Technical details”.',
        };
      case 'behind-router':
        return {
          title: 'This laptop is behind a router',
          text: `It connects to ${list(finding.names)} by itself, which is enough. Nothing needs to change.`,
        };
      case 'vpn': {
        const name = finding.product === null ? finding.interface : `${finding.product} (${finding.interface})`;
        return {
          title: `A VPN is on: ${name}`,
          text:
            finding.weight === 'tells'
              ? 'Leave it on to reach laptops elsewhere that use the same VPN.'
              : 'It may hide the laptops next to you. Allow the local network in its settings.',
        };
      }
      case 'port-not-usual':
        return {
          title: `Raftpad uses port ${finding.port}, because its usual port was taken`,
          text: `The others find it by themselves. A firewall rule has to name port ${finding.port}.`,
        };
      case 'members-away':
        return {
          title: verb(finding.names, 'is not connected', 'are not connected'),
          text: 'Closed, asleep, or on another network. If Raftpad is open there, enter its address at “Test an address”.',
        };
      case 'other-versions':
        return {
          title: list(finding.peers.map(({ name, appVersion }) => `${name} has Raftpad ${appVersion}`)),
          text: `This laptop has ${finding.own}. They work together. Update the older one when you can.`,
        };
      case 'all-well':
        return {
          title: `${count(finding.connected, 'laptop is', 'laptops are')} connected`,
          text:
            finding.away === 0
              ? 'Everything works.'
              : `${count(finding.away, 'other laptop is', 'other laptops are')} not.`,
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
    roundTrip: (ms: number): string => `answers in ${milliseconds(ms)}`,
    version: (version: string): string => `Raftpad ${version}`,
    versionDiffers: (version: string, own: string): string => `Raftpad ${version}, here ${own}`,
    foreign: {
      newer: 'has a newer Raftpad: update this laptop',
      unsure: 'has another version of Raftpad',
    },
    member: 'in the group',
    nearby: 'nearby',
    test: 'Test',
    testNamed: (name: string): string => `Test the connection to ${name}`,
    cancel: 'Stop the test',
    testAddress: 'Test an address',
    testAddressHint: 'Another laptop shows its addresses in its settings. Raftpad remembers one that works.',
  },

  steps: {
    progress: 'The test, step by step',
    addresses: (addresses: readonly string[]): string =>
      addresses.length === 0 ? 'Its address is not known' : `Known addresses: ${fullList(addresses)}`,
    connected: 'Connected already',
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
    proved: (fingerprint: string, ms: number): string => `It has the fingerprint ${fingerprint} (${milliseconds(ms)})`,
    otherPeer: (fingerprint: string, address: string): string => `Another laptop has ${address} now: ${fingerprint}`,
    notRaftpad: (address: string): string => `Another program answers at ${address}`,
    greeting: 'Waiting for an answer from Raftpad…',
    answered: (name: string, ms: number): string => `${name} answered in ${milliseconds(ms)}`,
    sameVersion: (version: string): string => `It has Raftpad ${version}, like this laptop`,
    otherVersion: (version: string): string => `It has Raftpad ${version}, unlike this laptop`,
    foreign: 'Its version of Raftpad does not work with this one',
    newer: 'It has a newer Raftpad',
    silent: 'Raftpad did not answer there',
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
          return 'Another laptop answers at the address that it knows for this one';
        case 'behind-router':
          return 'It sees only the router in front of this laptop';
        case 'busy':
          return 'The other direction was tested too often just now';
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
    'works-behind-router': 'The connection works. This laptop is behind a router, so it always connects first.',
    'works-incoming-only':
      'It has connected to this laptop, which is enough. A router or a firewall there blocks the other direction.',
    'works-through-member': 'This laptop cannot reach it directly. The two work together through another laptop.',
    'large-packets-lost': `The network loses large packets, so longer texts do not arrive. ${smallerPackets}`,
    'no-address': 'Its address is not known. That laptop shows it in its settings.',
    refused: 'Raftpad is closed there, or a firewall there blocks it.',
    'no-answer': 'The laptop is closed or on another network, or a firewall blocks the connection.',
    'no-route': 'The laptop is off, or on another network.',
    'not-allowed': 'A firewall or security program on this laptop blocks Raftpad.',
    failed: 'This address could not be tested.',
    'other-peer': 'Another laptop has this address now. Ask for the new one.',
    'not-raftpad': 'Another program answers there. Check the address.',
    foreign: 'The two versions of Raftpad do not work together. Update the older one.',
    newer: 'That laptop has a newer Raftpad. Update Raftpad on this laptop.',
    silent: 'Raftpad does not answer there. Restart it on that laptop.',
    cancelled: 'The test was stopped.',
  } satisfies Record<PeerTestVerdict, string>,

  interfaces: {
    title: 'Network connections of this laptop',
    kind: {
      loopback: 'this laptop itself',
      vpn: 'VPN',
      container: 'containers',
      'virtual-machine': 'virtual machines',
    },
    listens: 'used by Raftpad',
    linkLocal: 'only for this cable or Wi-Fi',
    noAddress: 'no address',
    defaultRoute: 'leads to the internet',
    heard: (ms: number): string => `Multicast works (${milliseconds(ms)})`,
    waiting: 'Testing multicast…',
    notHeard: (sent: number): string => `Multicast: ${count(sent, 'packet', 'packets')} sent, none received`,
    failed: {
      listen: (code: string): string => `Multicast cannot be received (${code})`,
      join: (code: string): string => `Multicast cannot be joined (${code})`,
      send: (code: string): string => `Multicast cannot be sent (${code})`,
    },
    othersHeard: (ms: number): string => `The last packet from another device came ${ago(ms)}.`,
    othersNotHeard: 'No packet from another device has come yet.',
  },

  firewall: {
    title: 'Ports and firewall',
    port: (port: number): string => `Raftpad uses TCP port ${port} and UDP port 5353.`,
    noPort: 'Raftpad uses no port.',
    choice: {
      'next-free': 'The usual port was taken.',
      'any-free': 'The usual ports were taken.',
      given: 'The option --listen chose the port.',
    },
    reached: (name: string, ms: number, agoMs: number): string =>
      `${name} reached this laptop ${ago(agoMs)}, in ${milliseconds(ms)}.`,
    notReached: (name: string, agoMs: number): string => `${name} could not reach this laptop ${ago(agoMs)}.`,
    notTried: 'No other laptop has tested this yet.',
    hint: 'These commands allow Raftpad in a firewall. Windows needs an administrator.',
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
