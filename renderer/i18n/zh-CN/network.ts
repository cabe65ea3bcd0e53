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
  title: '查找其他电脑',
  open: '查找其他电脑',
  looking: '正在检查网络…',
  listening: '正在寻找其他人…',
  listeningText: '大约需要十秒。',
  nothingFound: '未发现问题',
  nothingFoundText: '请在其他电脑上打开 Raftpad，并连接到这个网络。',
  checkAgain: '再检查一次',
  useInvite: '使用邀请链接',
  inviteText: '你仍可以尝试使用邀请链接。',
  thisLaptop: '这台电脑',
  network: '网络',
  others: '其他人',
  findings: '其他检查结果',
  finding: (finding, isMac) => {
    switch (finding.type) {
      case 'no-network':
        return { title: '这台电脑没有连接网络', text: '请与其他人连接同一个 Wi-Fi。' };
      case 'no-address':
        return { title: '网络没有给这台电脑分配地址', text: '请让它和其他电脑连接同一个 Wi-Fi 或路由器。' };
      case 'listens-nowhere':
        return { title: '其他电脑无法连接本机', text: '请关闭 Raftpad，再重新打开。' };
      case 'listens-on-loopback':
        return { title: 'Raftpad 当前只接受本机连接', text: '请去掉 --listen 选项，重新启动。' };
      case 'discovery-off':
        return { title: '这台电脑已关闭自动发现', text: '请去掉 --no-mdns 选项，重新启动 Raftpad。' };
      case 'mdns-port-taken':
        return { title: '其他程序妨碍了自动发现', text: '请关闭会搜索打印机、音箱或电视的程序。' };
      case 'multicast-not-permitted':
        return {
          title: '本机阻止了 Raftpad 的自动发现',
          text: '请在防火墙或安全软件里允许 Raftpad（UDP 端口 5353）。',
        };
      case 'multicast-no-route':
        if (finding.weight === 'tells') {
          return { title: '这台电脑没有组播路由', text: 'Raftpad 不受影响，但其他程序可能无法发现附近的设备。' };
        }
        return {
          title: 'Raftpad 无法搜索当前网络',
          text: isMac
            ? '请在“系统设置”的“隐私与安全性”里，允许 Raftpad 访问“本地网络”。'
            : '原因往往是 VPN。请在它的设置里允许访问本地网络。',
        };
      case 'multicast-failed':
        return {
          title: 'Raftpad 无法搜索当前网络',
          text: `请断开网络，再重新连接。（${finding.interfaces.join('、')}：${finding.code}）`,
        };
      case 'multicast-not-heard':
        return { title: '本机防火墙拦截了自动发现', text: '在终端中运行一次以下命令，即可放行 Raftpad：' };
      case 'nobody-heard':
        return finding.othersHeard
          ? {
              title: '当前网络中没有其他电脑运行 Raftpad',
              text: '请在其他电脑上打开 Raftpad。如果它们在别处，大家需要使用同一个 VPN。',
            }
          : {
              title: '当前网络中没有其他电脑响应',
              text: '如果其他人在别处，大家需要使用同一个 VPN。如果他们就在旁边，请试试手机热点。',
            };
      case 'announcements-do-not-pass':
        return { title: '当前网络无法自动发现新电脑', text: '请通过链接邀请。已知的电脑均已连接。' };
      case 'peers-do-not-answer':
        return {
          title: `已发现${list(finding.names)}，但对方没有响应`,
          text: '可能是被对方的防火墙拦截了。请在那台电脑上也打开“查找其他电脑”。',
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
              ? '中间的路由器进行了地址转换（NAT）。本机仍可主动连接其他电脑。'
              : '本机防火墙拦截了 Raftpad。在终端中运行一次以下命令即可放行：',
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
          text: `本机会主动连接${list(finding.names)}，无需任何操作。`,
        };
      case 'vpn': {
        const name = finding.product === null ? finding.interface : `${finding.product}（${finding.interface}）`;
        return {
          title: `VPN 已打开：${name}`,
          text:
            finding.weight === 'tells'
              ? '保持打开，就能连上别处使用同一个 VPN 的电脑。'
              : 'VPN 可能导致无法发现附近的电脑。请在 VPN 设置中允许访问本地网络。',
        };
      }
      case 'port-not-usual':
        return {
          title: `默认端口已被占用，Raftpad 改用 ${finding.port}`,
          text: `其他电脑会自动发现此端口。防火墙规则需放行端口 ${finding.port}。`,
        };
      case 'members-away':
        return {
          title: `没有连上${list(finding.names)}`,
          text: '对方可能已关机、休眠或连接了其他网络。如果对方已打开 Raftpad，请在“测试地址”中输入其地址。',
        };
      case 'other-versions':
        return {
          title: list(finding.peers.map(({ name, appVersion }) => `${name}的 Raftpad 是 ${appVersion}`)),
          text: `本机版本为 ${finding.own}。两个版本相互兼容，建议方便时更新较旧的一方。`,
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
    none: '暂无。',
    heard: (ms) => `上次通信：${ago(ms)}`,
    neverHeard: '本次启动后尚未通信',
    announced: (ms) => `上次发现：${ago(ms)}`,
    theyDialed: (address) => `对方从 ${address} 连入`,
    weDialed: (address) => `已连到 ${address}`,
    failed: (ms) => `${ago(ms)}没有响应`,
    roundTrip: (ms) => `延迟 ${milliseconds(ms)}`,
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
    testAddress: '测试地址',
    testAddressHint: '可在对方电脑的设置中查看地址。Raftpad 会记住可用的地址。',
  },

  steps: {
    progress: '测试进度',
    addresses: (addresses) => (addresses.length === 0 ? '地址未知' : `已知地址：${addresses.join('、')}`),
    connected: '已连接',
    dialing: (address) => `正在连接 ${address}…`,
    dial: (address, outcome, ms) => {
      switch (outcome) {
        case 'connected':
          return `${address} 有响应，用时 ${milliseconds(ms)}`;
        case 'refused':
          return `${address} 拒绝了连接，用时 ${milliseconds(ms)}`;
        case 'no-answer':
          return `${address} 在 ${number(Math.round(ms / 1_000))} 秒内没有响应`;
        case 'no-route':
          return `没有通往 ${address} 的路由`;
        case 'not-allowed':
          return `这台电脑的防火墙拦截了对 ${address} 的连接`;
        case 'failed':
          return `无法测试 ${address}`;
      }
    },
    proving: (address) => `正在查看 ${address} 是哪台电脑…`,
    proved: (fingerprint, ms) =>
      `${fingerprint === null ? '对方已验明身份' : `对方的指纹是 ${fingerprint}`}（${milliseconds(ms)}）`,
    otherPeer: (fingerprint, address) =>
      `${address} 现在属于另一台电脑${fingerprint === null ? '' : `：${fingerprint}`}`,
    notRaftpad: (address) => `${address} 上响应的是别的程序`,
    greeting: '正在等待 Raftpad 响应…',
    answered: (name, ms) => `${name}响应了，用时 ${milliseconds(ms)}`,
    sameVersion: (version) => `对方的 Raftpad 是 ${version}，与这台电脑相同`,
    otherVersion: (version) => `对方的 Raftpad 是 ${version}，与这台电脑不同`,
    foreign: '对方的 Raftpad 版本与本机不兼容',
    newer: '对方的 Raftpad 版本较新',
    silent: '对方的 Raftpad 没有响应',
    largePackets: {
      running: '正在双向发送 8 kB…',
      passed: '8 kB 已双向送达',
      lost: '小数据包能送达，但 8 kB 没有送达',
      untested: '对方无法测试大数据包',
    },
    dialingBack: '正在测试反向连接…',
    dialBack: (outcome, ms) => {
      switch (outcome) {
        case 'connected':
          return `对方也能连接本机，用时 ${milliseconds(ms)}`;
        case 'no-answer':
          return '对方未收到本机的响应';
        case 'refused':
          return '本机拒绝了对方的连接';
        case 'no-route':
          return '对方没有通往本机的路由';
        case 'other-peer':
          return '对方记录的本机地址已被另一台电脑使用';
        case 'behind-router':
          return '对方只能访问到本机的上级路由器';
        case 'busy':
          return '反向连接测试过于频繁';
        case 'unsupported':
          return '对方的版本不支持反向连接测试';
        case 'not-allowed':
        case 'failed':
        case 'silent':
          return '对方未能测试反向连接';
      }
    },
  },

  verdict: {
    works: '双向都能连接。',
    'works-outgoing-only': '本机防火墙拦截了 Raftpad，对方无法连入。请查看“端口与防火墙”。',
    'works-behind-router': '连接正常。这台电脑在路由器后面，所以总是由它发起连接。',
    'works-incoming-only': '对方已连入本机，可以正常使用。反向连接被对方的路由器或防火墙拦截。',
    'works-through-member': '无法直接连接对方，修改将通过另一台电脑中转。',
    'large-packets-lost': `网络会丢失大数据包，所以较长的文字无法送达。${smallerPackets}`,
    'no-address': '地址未知。可在对方电脑的设置中查看。',
    refused: '对方未打开 Raftpad，或连接被其防火墙拦截。',
    'no-answer': '对方可能已关机、连接了其他网络，或连接被防火墙拦截。',
    'no-route': '对方已关机或连接了其他网络。',
    'not-allowed': '这台电脑的防火墙或安全软件拦截了 Raftpad。',
    failed: '无法测试这个地址。',
    'other-peer': '此地址已被另一台电脑使用。请向对方询问新地址。',
    'not-raftpad': '该地址上运行的是其他程序。请检查地址。',
    foreign: '两个版本的 Raftpad 不兼容。请更新较旧的那台。',
    newer: '那台电脑的 Raftpad 较新。请更新这台电脑上的 Raftpad。',
    silent: '对方的 Raftpad 没有响应。请在那台电脑上重新启动它。',
    cancelled: '测试已停止。',
  },

  interfaces: {
    title: '这台电脑的网络连接',
    kind: {
      loopback: '本机回环',
      vpn: 'VPN',
      container: '容器',
      'virtual-machine': '虚拟机',
    },
    listens: 'Raftpad 正在使用',
    linkLocal: '仅限本地链路',
    noAddress: '没有地址',
    defaultRoute: '默认路由',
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
    noPort: 'Raftpad 未监听任何端口。',
    choice: {
      'next-free': '默认端口已被占用。',
      'any-free': '默认端口都已被占用。',
      given: '端口由 --listen 选项指定。',
    },
    reached: (name, ms, agoMs) => `${name}${ago(agoMs)}连上了这台电脑，用时 ${milliseconds(ms)}。`,
    notReached: (name, agoMs) => `${name}${ago(agoMs)}未能连上这台电脑。`,
    notTried: '还没有其他电脑测试过。',
    hint: '以下命令可在防火墙中放行 Raftpad。在 Windows 上需以管理员身份运行。',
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
