import type { FirewallLine, Platform } from '../../../api/cluster/network.ts';
import { windowsFirewallRule } from '../../../system/windows-firewall.ts';

const mdnsPort = 5353;

/**
 * Returns commands that allow Raftpad through common firewalls, starting with this platform's. The installers set the
 * same rules (`build/installers/`).
 *
 * @param ports the TCP ports for other laptops and for browsers
 * @param program this app's executable
 */
export function firewallCommands(
  ports: readonly number[],
  platform: Platform,
  program: string,
): readonly FirewallLine[] {
  const opened = [...ports.map((port) => `${port}/tcp`), `${mdnsPort}/udp`];
  const lines: Readonly<Record<Exclude<Platform, 'other'>, readonly FirewallLine[]>> = {
    linux: [
      { firewall: 'ufw', command: opened.map((port) => `sudo ufw allow ${port}`).join(' && ') },
      {
        firewall: 'firewalld',
        command: `sudo firewall-cmd --permanent ${opened.map((port) => `--add-port=${port}`).join(' ')} && sudo firewall-cmd --reload`,
      },
    ],
    windows: windowsLines(platform === 'windows' ? program : String.raw`C:\Program Files\Raftpad\Raftpad.exe`),
    // The macOS firewall allows programs rather than ports.
    macos: [{ firewall: 'macos', command: macosCommand(platform === 'macos' ? program : '/Applications/Raftpad.app') }],
  };
  const own = platform === 'other' ? [] : lines[platform];
  const all = [...lines.linux, ...lines.windows, ...lines.macos];
  return [...own, ...all.filter((line) => !own.includes(line))];
}

/**
 * If the user cancels the Windows Firewall prompt, Windows adds rules that block the program. These override allow
 * rules, so they must be removed first. netsh cannot filter rules by action, so it replaces all of the program's rules.
 * The new rule applies to every network profile.
 */
function windowsLines(program: string): readonly FirewallLine[] {
  const { name, remoteAddresses } = windowsFirewallRule;
  // PowerShell also ends a string at a curly single quotation mark.
  const quoted = `'${program.replace(/['‘’‚‛]/g, '$&$&')}'`;
  return [
    {
      firewall: 'windows',
      command: [
        `Get-NetFirewallApplicationFilter -Program ${quoted} -ErrorAction SilentlyContinue | Get-NetFirewallRule | Where-Object Action -eq Block | Remove-NetFirewallRule`,
        `New-NetFirewallRule -DisplayName ${name} -Direction Inbound -Action Allow -Program ${quoted} -RemoteAddress ${remoteAddresses}`,
      ].join('; '),
    },
    {
      firewall: 'windows-netsh',
      command: [
        `netsh advfirewall firewall delete rule name=all program="${program}"`,
        `netsh advfirewall firewall add rule name=${name} dir=in action=allow program="${program}" remoteip=${remoteAddresses}`,
      ].join(' & '),
    },
  ];
}

function macosCommand(program: string): string {
  const tool = '/usr/libexec/ApplicationFirewall/socketfilterfw';
  const quoted = `'${program.replaceAll("'", String.raw`'\''`)}'`;
  return `sudo ${tool} --add ${quoted} && sudo ${tool} --unblockapp ${quoted}`;
}
