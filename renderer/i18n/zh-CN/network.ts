import type { networkEn } from '../en/network.ts';
import { list, number } from './grammar.ts';

const milliseconds = (ms: number): string => (ms < 10 ? `${ms.toFixed(1)} 毫秒` : `${number(Math.round(ms))} 毫秒`);
const ago = (ms: number): string => {
  if (ms < 1_500) return '刚刚';
  if (ms < 90_000) return `${number(Math.round(ms / 1_000))} 秒前`;
  if (ms < 5_400_000) return `${number(Math.round(ms / 60_000))} 分钟前`;
  return `${number(Math.round(ms / 3_600_000))} 小时前`;
};

const smallerPackets = '请改用手机热点，或调低 VPN 或 Wi-Fi 的 MTU，例如调到 1200。';

export const networkZhCN: typeof networkEn = {
  title: '找到其他人',
  open: '找到其他人',
  looking: '正在检查网络…',
  listening: '正在寻找其他人…',
  listeningText: '大约需要十秒。',
  nothingFound: '没有发现障碍',
  nothingFoundText: '请在其他电脑上打开 Raftpad，并连接到这个网络。',
  checkAgain: '再检查一次',
  useInvite: '使用邀请链接',
  inviteText: '邀请链接也许仍然有效。',
  thisLaptop: '这台电脑',
  network: '网络',
  others: '其他人',
  findings: '其他发现',
  finding: (finding, isMac) => {
    switch (finding.type) {
      case 'no-network':
        return { title: '这台电脑没有连接网络', text: '请连接其他人所用的 Wi-Fi，不需要做别的。' };
      case 'no-address':
        return { title: '网络没有给这台电脑分配地址', text: '请让它和其他电脑连接同一个 Wi-Fi 或路由器。' };
      case 'listens-nowhere':
        return { title: '没有人能连接这台电脑', text: '请关闭 Raftpad，再重新打开。' };
      case 'listens-on-loopback':
        return { title: 'Raftpad 启动时只供本机使用', text: '请去掉 --listen 选项，重新启动。' };
      case 'discovery-off':
        return { title: '这台电脑没有寻找其他人', text: '请去掉 --no-mdns 选项，重新启动 Raftpad。' };
      case 'mdns-port-taken':
        return { title: '另一个程序挡住了其他人', text: '请关闭寻找打印机、音箱或电视的程序。' };
      case 'multicast-not-permitted':
        return {
          title: '这台电脑不让 Raftpad 寻找其他人',
          text: '请在防火墙或安全软件里允许 Raftpad（UDP 端口 5353）。',
        };
      case 'multicast-no-route':
        if (finding.weight === 'tells') {
          return { title: '这台电脑没有组播路由', text: 'Raftpad 不需要它。其他程序可能什么也找不到。' };
        }
        return {
          title: 'Raftpad 无法在这里寻找其他人',
          text: isMac
            ? '请在“系统设置”的“隐私与安全性”里，允许 Raftpad 访问“本地网络”。'
            : '原因往往是 VPN。请在它的设置里允许访问本地网络。',
        };
      case 'multicast-failed':
        return {
          title: 'Raftpad 无法在这里寻找其他人',
          text: `请断开网络，再重新连接。（${finding.interfaces.join('、')}：${finding.code}）`,
        };
      case 'multicast-not-heard':
        return { title: '这台电脑的防火墙挡住了其他人', text: '允许 Raftpad 一次，他们就会出现。请在终端里运行：' };
      case 'nobody-heard':
        return finding.othersHeard
          ? {
              title: '这个网络里没有别的 Raftpad',
              text: '请在其他电脑上打开 Raftpad。如果它们在别处，大家需要使用同一个 VPN。',
            }
          : {
              title: '这个网络里没有别的电脑回应',
              text: '如果其他人在别处，大家需要使用同一个 VPN。如果他们就在旁边，请试试手机热点。',
            };
      case 'announcements-do-not-pass':
        return { title: '新的电脑不会自动出现在这里', text: '请用链接邀请它们。你已认识的电脑都连着。' };
      case 'peers-do-not-answer':
        return {
          title: `${list(finding.names)}在这里，但没有回应`,
          text: '多半是那边的防火墙。请在那台电脑上也打开“找到其他人”。',
        };
      case 'foreign-peers':
        return {
          title: `${list(finding.names)}的 Raftpad 版本不同`,
          text: '请更新较旧的那台。在此期间不会丢失任何内容。',
        };
      case 'newer-peers':
        return {
          title: `${list(finding.names)}的 Raftpad 较新`,
          text: '请更新这台电脑上的 Raftpad。在此期间不会丢失任何内容。',
        };
      case 'incoming-blocked':
        return {
          title: `${list(finding.names)}连不上这台电脑`,
          text:
            finding.outcome === 'other-peer'
              ? '中间有路由器改换了地址。这台电脑仍然可以连接其他人。'
              : '这台电脑的防火墙挡住了 Raftpad。请在终端里允许一次：',
        };
      case 'large-packets-lost':
        return {
          title: '这个网络会丢失大数据包',
          text: `较长的文字无法在这台电脑与${list(finding.names)}之间传送。${smallerPackets}`,
        };
      case 'falling-behind':
        return {
          title: `${list(finding.names)}还没有收到最新的修改`,
          text: '修改可能还在传送中。如果一直如此，请在“技术细节”中测试连接。',
        };
      case 'behind-router':
        return {
          title: '这台电脑在路由器后面',
          text: `它会自己连接${list(finding.names)}，这就够了。不需要改动什么。`,
        };
      case 'vpn': {
        const name = finding.product === null ? finding.interface : `${finding.product}（${finding.interface}）`;
        return {
          title: `VPN 已打开：${name}`,
          text:
            finding.weight === 'tells'
              ? '保持打开，就能连上别处使用同一个 VPN 的电脑。'
              : '它可能挡住了旁边的电脑。请在它的设置里允许访问本地网络。',
        };
      }
      case 'port-not-usual':
        return {
          title: `惯用的端口已被占用，Raftpad 改用 ${finding.port}`,
          text: `其他人会自己找到。防火墙规则里要写端口 ${finding.port}。`,
        };
      case 'members-away':
        return {
          title: `没有连上${list(finding.names)}`,
          text: '关机了、在休眠，或在另一个网络里。如果那边开着 Raftpad，请在“测试一个地址”里输入它的地址。',
        };
      case 'other-versions':
        return {
          title: list(finding.peers.map(({ name, appVersion }) => `${name}的 Raftpad 是 ${appVersion}`)),
          text: `这台电脑的是 ${finding.own}。它们可以一起使用。方便时请更新较旧的那台。`,
        };
      case 'all-well':
        return {
          title: `已连上 ${number(finding.connected)} 台电脑`,
          text: finding.away === 0 ? '一切正常。' : `另有 ${number(finding.away)} 台没有连上。`,
        };
    }
  },

  peers: {
    title: '其他电脑',
    none: '还没有。',
    heard: (ms) => `${ago(ms)}有消息`,
    neverHeard: 'Raftpad 在这里启动后还没有消息',
    announced: (ms) => `${ago(ms)}见到`,
    theyDialed: (address) => `由它连过来，来自 ${address}`,
    weDialed: (address) => `已连到 ${address}`,
    failed: (ms) => `${ago(ms)}没有回应`,
    roundTrip: (ms) => `${milliseconds(ms)}内回应`,
    version: (version) => `Raftpad ${version}`,
    versionDiffers: (version, own) => `Raftpad ${version}，本机是 ${own}`,
    foreign: {
      newer: 'Raftpad 较新：请更新这台电脑',
      unsure: 'Raftpad 版本不同',
    },
    member: '在小组里',
    nearby: '在附近',
    test: '测试',
    testNamed: (name) => `测试到${name}的连接`,
    cancel: '停止测试',
    testAddress: '测试一个地址',
    testAddressHint: '其他电脑在自己的设置里显示地址。Raftpad 会记住能连上的地址。',
  },

  steps: {
    progress: '逐步测试',
    addresses: (addresses) => (addresses.length === 0 ? '不知道它的地址' : `已知地址：${addresses.join('、')}`),
    connected: '已经连上',
    dialing: (address) => `正在连接 ${address}…`,
    dial: (address, outcome, ms) => {
      switch (outcome) {
        case 'connected':
          return `${address} 有回应，用时 ${milliseconds(ms)}`;
        case 'refused':
          return `${address} 拒绝了连接，用时 ${milliseconds(ms)}`;
        case 'no-answer':
          return `${address} 在 ${number(Math.round(ms / 1_000))} 秒内没有任何回音`;
        case 'no-route':
          return `没有通往 ${address} 的路由`;
        case 'not-allowed':
          return `这台电脑的防火墙挡住了对 ${address} 的连接`;
        case 'failed':
          return `无法测试 ${address}`;
      }
    },
    proving: (address) => `正在查看 ${address} 是哪台电脑…`,
    proved: (fingerprint, ms) => `它的指纹是 ${fingerprint}（${milliseconds(ms)}）`,
    otherPeer: (fingerprint, address) => `${address} 现在属于另一台电脑：${fingerprint}`,
    notRaftpad: (address) => `${address} 上回应的是别的程序`,
    greeting: '正在等待 Raftpad 回应…',
    answered: (name, ms) => `${name}回应了，用时 ${milliseconds(ms)}`,
    sameVersion: (version) => `它的 Raftpad 是 ${version}，与这台电脑相同`,
    otherVersion: (version) => `它的 Raftpad 是 ${version}，与这台电脑不同`,
    foreign: '它的 Raftpad 版本与这里的不能一起使用',
    newer: '它的 Raftpad 较新',
    silent: '那边的 Raftpad 没有回应',
    largePackets: {
      running: '正在双向发送 8 kB…',
      passed: '8 kB 已双向送达',
      lost: '小数据包能送达，但 8 kB 没有送达',
      untested: '对方无法测试大数据包',
    },
    dialingBack: '正在测试另一个方向…',
    dialBack: (outcome, ms) => {
      switch (outcome) {
        case 'connected':
          return `它也能连到这台电脑，用时 ${milliseconds(ms)}`;
        case 'no-answer':
          return '它没有得到这台电脑的回应';
        case 'refused':
          return '这台电脑拒绝了它的连接';
        case 'no-route':
          return '它没有通往这台电脑的路由';
        case 'other-peer':
          return '它所知道的地址上，回应的是另一台电脑';
        case 'behind-router':
          return '它只能看到这台电脑前面的路由器';
        case 'busy':
          return '刚才测试另一个方向过于频繁';
        case 'unsupported':
          return '它的版本不能测试另一个方向';
        case 'not-allowed':
        case 'failed':
        case 'silent':
          return '它没能测试另一个方向';
      }
    },
  },

  verdict: {
    works: '双向都能连接。',
    'works-outgoing-only': '它连不上这台电脑，因为这里的防火墙挡住了 Raftpad。请看“端口与防火墙”。',
    'works-behind-router': '连接正常。这台电脑在路由器后面，所以总是由它发起连接。',
    'works-incoming-only': '它已连上这台电脑，这就够了。那边的路由器或防火墙挡住了另一个方向。',
    'works-through-member': '这台电脑不能直接连上它。两台电脑经由另一台电脑协作。',
    'large-packets-lost': `网络会丢失大数据包，所以较长的文字无法送达。${smallerPackets}`,
    'no-address': '不知道它的地址。那台电脑在自己的设置里会显示。',
    refused: '那边没有打开 Raftpad，或被那边的防火墙挡住了。',
    'no-answer': '那台电脑关着，或在另一个网络里，或被防火墙挡住了。',
    'no-route': '那台电脑关着，或在另一个网络里。',
    'not-allowed': '这台电脑的防火墙或安全软件挡住了 Raftpad。',
    failed: '无法测试这个地址。',
    'other-peer': '这个地址现在属于另一台电脑。请要新的地址。',
    'not-raftpad': '那里回应的是别的程序。请检查地址。',
    foreign: '两个版本的 Raftpad 不能一起使用。请更新较旧的那台。',
    newer: '那台电脑的 Raftpad 较新。请更新这台电脑上的 Raftpad。',
    silent: '那边的 Raftpad 没有回应。请在那台电脑上重新启动它。',
    cancelled: '测试已停止。',
  },

  interfaces: {
    title: '这台电脑的网络连接',
    kind: {
      loopback: '本机内部',
      vpn: 'VPN',
      container: '容器',
      'virtual-machine': '虚拟机',
    },
    listens: 'Raftpad 使用',
    linkLocal: '只在这条网线或 Wi-Fi 上有效',
    noAddress: '没有地址',
    defaultRoute: '通往互联网',
    heard: (ms) => `组播可用（${milliseconds(ms)}）`,
    waiting: '正在测试组播…',
    notHeard: (sent) => `组播：发出 ${number(sent)} 个数据包，没有收到`,
    failed: {
      listen: (code) => `无法接收组播（${code}）`,
      join: (code) => `无法加入组播（${code}）`,
      send: (code) => `无法发送组播（${code}）`,
    },
    othersHeard: (ms) => `最近一个来自其他设备的数据包：${ago(ms)}。`,
    othersNotHeard: '还没有收到其他设备的数据包。',
  },

  firewall: {
    title: '端口与防火墙',
    port: (port) => `Raftpad 使用 TCP 端口 ${port} 和 UDP 端口 5353。`,
    noPort: 'Raftpad 没有使用端口。',
    choice: {
      'next-free': '惯用的端口已被占用。',
      'any-free': '惯用的端口都已被占用。',
      given: '端口由 --listen 选项指定。',
    },
    reached: (name, ms, agoMs) => `${name}${ago(agoMs)}连上了这台电脑，用时 ${milliseconds(ms)}。`,
    notReached: (name, agoMs) => `${name}${ago(agoMs)}没能连上这台电脑。`,
    notTried: '还没有其他电脑测试过。',
    hint: '这些命令会在防火墙里允许 Raftpad。Windows 需要管理员身份。',
    name: {
      ufw: 'Ubuntu、Mint 系统（ufw）',
      firewalld: 'Fedora、openSUSE 系统（firewalld）',
      windows: 'Windows PowerShell',
      'windows-netsh': 'Windows 命令提示符',
      macos: 'macOS',
    },
    copy: (firewall) => `复制用于 ${firewall} 的命令`,
  },
};
