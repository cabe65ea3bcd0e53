/** The usage shared by the app's executable and the CLI, which can also open the app. */

export const appUsage =
  'Usage: raftpad [OPTIONS] [LINK | FILE]  opens the app, with an invite link, a backup or a recording';

export const appOptions = `Options of the app:
  --profile NAME    use separate data, so that several apps can run side by side
  --listen ADDR     host:port or multiaddr to listen on (default: all interfaces, first free port from 47101)
  --no-mdns         neither announce this laptop on the network nor look for others
  --metrics-port N  serve metrics for Prometheus at http://127.0.0.1:N/metrics
  --hidden          start in the tray, without a window
  --quit            quit the running app
  --version         print the version`;

/** Continues a sentence that names the npm package. */
export const npmInstallation = `which needs Node 26 or newer:

  npm install -g --install-links git+URL    (URL: the address of Raftpad's repository)

If you already have it, put npm's global folder earlier in your PATH.`;

const optionsWithValue = ['--profile', '--listen', '--metrics-port'];
const cliOnlyOption = /^--(join|create|data-dir|group|json)(=|$)/;

/**
 * Says what a command line asks for. The app ignores unknown arguments, because they may be meant for Chromium. Without this check, a
 * `subcommand` such as `backup DIR` would open a window and appear to succeed.
 */
export function intentOf(args: readonly string[]): 'app' | 'help' | 'version' | 'subcommand' {
  const operand = args.find(
    (each, index) => !each.startsWith('-') && !optionsWithValue.includes(args[index - 1] ?? ''),
  );
  if (operand === 'help' || args.includes('--help') || args.includes('-h')) return 'help';
  if (args.includes('--version')) return 'version';
  const isWord = /^[a-z]+$/i.test(operand ?? '');
  return isWord || args.some((each) => cliOnlyOption.test(each)) ? 'subcommand' : 'app';
}
