import { CommandFailure } from '../../src/cli/shared/failure.ts';
import type { DemoCluster } from './cluster.ts';
import type { DemoLaptop } from './laptop.ts';

export const consoleHelp = `Commands (NAME is Ana, Bo, Chen or leader):
  crash NAME           kill a laptop
  restart [NAME]       restart a laptop, or all that are down
  append [NAME:] TEXT  add a line to the note
  show [NAME]          print a laptop's copy of the note
  quit                 end the demo and delete its data (or press Ctrl+C)`;

/** Runs one line of input, and returns the reply. Throws CommandFailure. */
export async function runConsoleCommand(cluster: DemoCluster, line: string): Promise<string> {
  const [, verb = '', rest = ''] = /^(\S*)\s*(.*)$/s.exec(line) ?? [];
  switch (verb.toLowerCase()) {
    case 'crash':
      return await crash(await findLaptop(cluster, rest));
    case 'restart':
      return await restart(
        rest === '' ? cluster.laptops.filter(({ isRunning }) => !isRunning) : [await findLaptop(cluster, rest)],
      );
    case 'append':
      return await append(cluster, rest);
    case 'show':
      return await show(cluster, rest === '' ? await anyResponding(cluster) : await findLaptop(cluster, rest));
    case 'help':
      return consoleHelp;
    default:
      return `“${verb}” is not a command.\n${consoleHelp}`;
  }
}

async function crash(laptop: DemoLaptop): Promise<string> {
  if (!laptop.isRunning) return `${laptop.name} is already down.`;
  await laptop.crash();
  return `Killed ${laptop.name}.`;
}

async function restart(laptops: readonly DemoLaptop[]): Promise<string> {
  if (laptops.length === 0) return 'No laptop is down.';
  for (const laptop of laptops) {
    await laptop.crash();
    laptop.start();
  }
  return `Restarting ${laptops.map(({ name }) => name).join(', ')}.`;
}

async function append(cluster: DemoCluster, input: string): Promise<string> {
  const names = ['leader', ...cluster.laptops.map(({ name }) => name)];
  const name = names.find((each) => input.toLowerCase().startsWith(`${each.toLowerCase()}:`));
  const text = name === undefined ? input : input.slice(name.length + 1).trim();
  if (text === '') throw new CommandFailure('usage', 'The text is missing. Try “append Hello”.');
  const laptop = name === undefined ? await anyResponding(cluster) : await findLaptop(cluster, name);
  await cluster.append(laptop, text);
  const isWritable = (await laptop.status())?.writable === true;
  return `Appended on ${laptop.name}.${isWritable ? '' : ' The line waits as a draft until a majority can commit it.'}`;
}

async function show(cluster: DemoCluster, laptop: DemoLaptop): Promise<string> {
  const local = await cluster.read(laptop, 'local');
  const state = local === (await cluster.read(laptop, 'committed')) ? 'all committed' : 'with uncommitted edits';
  return `${laptop.name}'s copy, ${state}:\n${local.replace(/^/gm, '    | ')}`;
}

async function findLaptop(cluster: DemoCluster, name: string): Promise<DemoLaptop> {
  if (name.toLowerCase() === 'leader') {
    const leader = await cluster.leader();
    if (leader === null) throw new CommandFailure('notFound', 'There is no leader at the moment.');
    return leader;
  }
  const laptop = cluster.laptops.find((each) => each.name.toLowerCase() === name.toLowerCase());
  if (laptop === undefined) throw new CommandFailure('usage', 'Name one laptop: Ana, Bo, Chen or leader.');
  return laptop;
}

async function anyResponding({ running }: DemoCluster): Promise<DemoLaptop> {
  for (const laptop of running) if ((await laptop.status()) !== null) return laptop;
  throw new CommandFailure('unavailable', 'No laptop is up. Type “restart”, or wait for one to start.');
}
