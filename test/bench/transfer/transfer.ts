import { randomInt } from 'node:crypto';
import { Random } from '../../../src/simulation/shared/random.ts';
import { parseChoice } from '../../fuzz/command-line.ts';
import { Laptops } from '../../support/members/harness.ts';
import { medians, prefixKeys, withRivals, type BenchResults } from '../bench-results.ts';
import { countOption, partsOption, seedOption, versionOption, type Values } from '../command-line/options.ts';
import { measureInterleaved } from '../measure-interleaved.ts';
import { installSyncthing, syncthingVersion } from '../rivals/syncthing.ts';
import type { Report } from '../types.ts';
import type { Contender } from './contender.ts';
import { RaftpadContender, runtimes, type Runtime } from './raftpad-contender.ts';
import { SyncthingContender } from './syncthing-contender.ts';
import { photo, writeVault } from './vault.ts';
import { startWifi } from './wifi.ts';

const parts = partsOption({
  join: 'a new laptop gets every note and photo',
  photo: 'one photo reaches a connected laptop',
});

export const transferOptions = {
  parts,
  notes: parts.only(['join'], countOption('the number of notes, of which every 30th has a photo', 5_000, { min: 60 })),
  'photo-mb': parts.only(['photo'], countOption('the size of the photo', 10, { max: 19 })),
  mbit: countOption('the bandwidth of the Wi-Fi', 200),
  'delay-ms': countOption('its delay in each direction', 5, { min: 0 }),
  'loss-percent': countOption('its packet loss', 0, { min: 0, max: 20 }),
  runtime: {
    placeholder: runtimes.join('|'),
    help: 'what the members run on (default: electron)',
    default: 'electron' as Runtime,
    parse: (name: string, text: string): Runtime => parseChoice(name, text, runtimes),
  },
  rounds: countOption('the number of rounds', 3),
  seed: seedOption,
  against: {
    ...versionOption,
    placeholder: 'syncthing,VERSION',
    help: 'also measure Syncthing, another version (a release, commit or built checkout), or both',
    parse: (_: string, text: string): string | null => text,
  },
};

type TransferValues = Values<typeof transferOptions>;

export async function prepareTransfer({ against }: TransferValues): Promise<void> {
  if (against?.split(',').includes('syncthing') === true) await installSyncthing();
}

/** Measures how long files take to cross a simulated Wi-Fi. In each round, every contender gets the same input. */
export async function benchTransfer(options: TransferValues): Promise<Report> {
  const seed = options.seed ?? randomInt(1_000_000);
  console.error(`Seed ${seed}`);
  const rivals = options.against?.split(',') ?? [];
  const { mbit, 'delay-ms': delayMs, 'loss-percent': lossPercent } = options;
  const stopWifi = await startWifi({ mbit, delayMs, lossPercent });
  const figures: Record<string, number> = {};
  try {
    for (const part of options.parts)
      Object.assign(figures, prefixKeys(`transfer.${part}`, await measurePart(part, rivals, seed, options)));
  } finally {
    await stopWifi();
  }
  const legend = rivals.map((rival) =>
    rival === 'syncthing' ? `.syncthing: ${syncthingVersion()}` : `.other: ${rival}`,
  );
  return { figures, remarks: [`Seed ${seed}`, ...legend] };
}

async function measurePart(
  part: TransferValues['parts'][number],
  rivals: readonly string[],
  seed: number,
  options: TransferValues,
): Promise<BenchResults> {
  const contenders = [null, ...rivals].map((rival) =>
    rival === 'syncthing' ? new SyncthingContender() : new RaftpadContender(rival, options.runtime),
  );
  try {
    const measure = part === 'join' ? measureJoins : measurePhotos;
    const [ours = {}, ...theirs] = (await measure(contenders, seed, options)).map(medians);
    const named = theirs.map((results, at) => [rivals[at] === 'syncthing' ? 'syncthing' : 'other', results] as const);
    return withRivals(ours, Object.fromEntries(named));
  } finally {
    for (const contender of contenders) await contender.stop();
  }
}

async function measureJoins(
  contenders: readonly Contender[],
  seed: number,
  { notes, rounds }: TransferValues,
): Promise<BenchResults[][]> {
  const folders = new Laptops();
  try {
    const vault = await writeVault(await folders.folder(), notes, new Random(seed));
    console.error(`${vault.noteCount} notes, ${Math.round(vault.photoBytes / 1e6)} MB of photos`);
    const joins: (() => Promise<BenchResults>)[] = [];
    for (const contender of contenders) joins.push(await contender.hostVault(vault));
    // A new laptop has had no time to warm up.
    return await measureInterleaved(
      joins,
      rounds,
      async (join) => [logged(await join())],
      () => Promise.resolve(),
    );
  } finally {
    await folders.close();
  }
}

async function measurePhotos(
  contenders: readonly Contender[],
  seed: number,
  { 'photo-mb': megabytes, rounds }: TransferValues,
): Promise<BenchResults[][]> {
  const sends: (() => Promise<BenchResults>)[] = [];
  for (const contender of contenders) {
    const send = await contender.pair();
    const random = new Random(seed);
    sends.push(() => send(photo(megabytes * 1e6, random)));
  }
  return await measureInterleaved(sends, rounds, async (send) => [logged(await send())]);
}

function logged(results: BenchResults): BenchResults {
  console.error(JSON.stringify(medians([results])));
  return results;
}
