/** The executable's behaviour in a terminal. Nothing here needs a display. */
import { appOptions, appUsage, intentOf, npmInstallation } from '../src/api/shell/app-usage.ts';

/** EX_USAGE, as in the CLI. */
const usageStatus = 64;

const howToGetCli = `Commands such as backup and list belong to the Raftpad CLI. The Linux packages install it as “raftpad”, and the
command comes first. Otherwise use the npm package, ${npmInstallation}`;

/** Answers a command line that does not ask for the app, and returns the exit status. Returns null if the app should start. */
export function handleTerminalArguments(): number | null {
  switch (intentOf(userArguments())) {
    case 'app':
      return null;
    case 'help':
      console.log(`${appUsage}\n\n${appOptions}\n\n${howToGetCli}`);
      return 0;
    case 'version':
      console.log(__APP_VERSION__);
      return 0;
    case 'subcommand':
      console.error(`Nothing was done: this is the desktop app, which does not run commands.\n\n${howToGetCli}`);
      return usageStatus;
  }
}

function userArguments(): string[] {
  const args = process.argv.slice(1);
  if (!process.defaultApp) return args;
  const appPathIndex = args.findIndex((each) => !each.startsWith('-'));
  return args.toSpliced(appPathIndex, 1);
}
