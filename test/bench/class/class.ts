import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { UdpCounter } from '../../lan/support/udp-counter.ts';
import { requireWireFilter } from '../../lan/support/wire-filter.ts';
import { withComparison, median, prefixKeys, type BenchResults } from '../bench-results.ts';
import {
  countOption,
  countsOption,
  partsOption,
  secondsOption,
  versionOption,
  withDefaultPer,
  type Values,
} from '../command-line/options.ts';
import type { Report } from '../types.ts';
import { sleep } from '../usage.ts';
import { Classroom } from './classroom.ts';
import { freezeLeader } from './frozen-leader.ts';
import { probeLink } from './link-probe.ts';
import { Typists } from './typists.ts';

const wifi = { delayMs: 20, jitterMs: 10, lossPercent: 2 };
/** How long to wait for the work that follows the last join, such as raising the feature level. */
const settlingSeconds = 5;

const classParts = partsOption({
  idle: 'CPU time and packets while nobody types',
  typing: 'ten people typing in one note',
  watching: 'idle and typing again, with the live view open on every member',
  mdns: 'mDNS packets during the first minute and afterwards',
  freeze: 'commit latency while the leader is frozen',
  failover: 'the time to replace a killed leader',
  wifi: 'typing in a smaller group with delay and packet loss',
});
const groupSize = { min: 3, max: 40 };

export const classOptions = {
  parts: classParts,
  members: classParts.only(
    ['idle', 'typing', 'watching', 'mdns', 'freeze', 'failover'],
    countsOption(`the group sizes, from ${groupSize.min} to ${groupSize.max}`, [10, 20, 40], groupSize),
  ),
  'wifi-members': classParts.only(['wifi'], countOption('the group size', 5, groupSize)),
  seconds: classParts.only(
    ['idle', 'typing', 'watching', 'mdns', 'wifi'],
    withDefaultPer(secondsOption, 'the duration', { idle: 30, typing: 30, watching: 30, mdns: 60, wifi: 600 }),
  ),
  rounds: classParts.only(['failover'], countOption('the number of leaders to kill', 5)),
  against: versionOption,
};

/** Measures class-sized groups on a wired network, and a smaller group under latency and packet loss. */
export async function benchClass(options: Values<typeof classOptions>): Promise<Report> {
  const { parts, 'wifi-members': wifiSize } = options;
  const sizes = parts.every((part) => part === 'wifi') ? [] : options.members;
  if (parts.includes('wifi')) requireWireFilter();
  const bundles = [null, ...(options.against === null ? [] : [bundleOf(options.against)])];

  const groups = sizes.map((size) => ({
    name: `class.${size}`,
    measure: (room: Classroom) => onCable(room, size, options),
  }));
  if (parts.includes('wifi')) {
    groups.push({ name: 'class.wifi', measure: (room) => onWifi(room, wifiSize, options.seconds.wifi) });
  }
  const results = new Map<string | null, BenchResults>();
  for (const { name, measure } of groups) {
    for (const bundle of bundles) {
      console.error(`${name}: ${bundle ?? 'this checkout'}`);
      const room = await Classroom.open(bundle);
      const figures = await measure(room).finally(() => room.close());
      results.set(bundle, { ...results.get(bundle), ...prefixKeys(name, figures) });
    }
    // Alternate the order, since whichever version runs second gets a warmer machine.
    bundles.reverse();
  }
  const [ours = {}, theirs = {}] = [...results.values()].map((figures) => ({ ...figures, ...growth(figures, sizes) }));
  const remarks = [`.other: ${options.against}; .ratio: this checkout divided by the other one`];
  return { figures: withComparison(ours, theirs), remarks: options.against === null ? [] : remarks };
}

function bundleOf(checkout: string): string {
  const bundle = resolve(checkout, 'out/member.cjs');
  if (!existsSync(bundle)) throw new Error(`${bundle} is missing. Run npm run build in that checkout.`);
  return bundle;
}

async function onCable(
  room: Classroom,
  size: number,
  { parts, seconds, rounds }: Values<typeof classOptions>,
): Promise<BenchResults> {
  const counter = parts.includes('mdns') ? await UdpCounter.start(room.network) : null;
  await room.start(await room.addMachines(size));
  const work = async (): Promise<BenchResults> => {
    const joinSeconds = await room.join();
    const typists = await Typists.open(room.members);
    await sleep(settlingSeconds);
    return {
      joinSeconds,
      ...(parts.includes('idle') ? prefixKeys('idle', await idle(room, seconds.idle)) : {}),
      ...(parts.includes('typing') ? prefixKeys('typing', await typing(room, typists, seconds.typing)) : {}),
      ...(parts.includes('watching') ? prefixKeys('watching', await watching(room, seconds.watching)) : {}),
      ...(parts.includes('freeze') ? prefixKeys('freeze', await freeze(room)) : {}),
    };
  };
  const [worked, counted] = await Promise.all([work(), counter === null ? {} : mdns(counter, seconds.mdns)]);
  const failed = parts.includes('failover') ? await failover(room, rounds) : {};
  return { ...worked, ...prefixKeys('mdns', counted), ...prefixKeys('failover', failed) };
}

async function onWifi(room: Classroom, size: number, seconds: number): Promise<BenchResults> {
  const machines = await room.addMachines(size);
  for (const machine of machines) await machine.degrade(wifi);
  const link = await probeLink(machines);
  await room.start(machines);
  const joinSeconds = await room.join();
  const typists = await Typists.open(room.members);
  await sleep(settlingSeconds);
  return { ...prefixKeys('link', link), joinSeconds, ...(await typing(room, typists, seconds)) };
}

async function idle(room: Classroom, seconds: number): Promise<BenchResults> {
  const packetsBefore = room.sentPackets();
  const used = await room.cpuSecondsDuring(() => sleep(seconds));
  const percent = (cpuSeconds: number): number => (100 * cpuSeconds) / seconds;
  return {
    'all.cpuPercent': percent(used.all),
    'leader.cpuPercent': percent(used.leader),
    'follower.cpuPercent': percent(median([...used.followers.values()])),
    packetsPerSecond: (room.sentPackets() - packetsBefore) / seconds,
  };
}

async function typing(room: Classroom, typists: Typists, seconds: number): Promise<BenchResults> {
  const termBefore = await room.highestTerm();
  const packetsBefore = room.sentPackets();
  const used = await room.cpuSecondsDuring(() => typists.type(seconds));
  const packets = room.sentPackets() - packetsBefore;
  const elections = (await room.highestTerm()) - termBefore;
  const perLetter = (cpuSeconds: number): number => (1000 * cpuSeconds) / typists.letterCount;
  return {
    'all.cpuMs': perLetter(used.all),
    'leader.cpuMs': perLetter(used.leader),
    'follower.cpuMs': perLetter(median([...used.followers.values()])),
    'typist.cpuMs': perLetter(median(typists.members.flatMap((member) => used.followers.get(member) ?? []))),
    packetsPerLetter: packets / typists.letterCount,
    elections,
    ...(await typists.figures()),
  };
}

/** Repeats the parts `idle` and `typing` while all members show the live view. */
async function watching(room: Classroom, seconds: number): Promise<BenchResults> {
  const typists = await Typists.open(room.members);
  await room.setWatching(true);
  await sleep(settlingSeconds);
  const idleFigures = await idle(room, seconds);
  const typingFigures = await typing(room, typists, seconds);
  await room.setWatching(false);
  return { ...prefixKeys('idle', idleFigures), ...prefixKeys('typing', typingFigures) };
}

/** Call this once the last member has started. Every packet up to a minute later counts towards the first minute. */
async function mdns(counter: UdpCounter, laterSeconds: number): Promise<BenchResults> {
  await sleep(60);
  const first = await counter.read();
  await sleep(laterSeconds);
  const { packets, fragments, largestBytes } = await counter.read();
  return {
    'firstMinute.perSecond': first.packets / 60,
    'later.perSecond': (packets - first.packets) / laterSeconds,
    fragments,
    largestBytes,
  };
}

async function freeze({ members }: Classroom): Promise<BenchResults> {
  return {
    ...prefixKeys('ownLines', await freezeLeader(members, 'own-lines')),
    ...prefixKeys('onePlace', await freezeLeader(members, 'one-place')),
  };
}

async function failover(room: Classroom, rounds: number): Promise<BenchResults> {
  const kills = Math.min(rounds, Math.floor((room.members.length - 1) / 2));
  const tookMs: number[] = [];
  for (let kill = 0; kill < kills; kill += 1) {
    await sleep(2);
    tookMs.push(await room.replaceLeader());
  }
  return { p50Ms: median(tookMs), slowestMs: Math.max(...tookMs) };
}

/** Divides the CPU time of a follower in the largest group by that in the smallest one. */
function growth(figures: BenchResults, sizes: readonly number[]): BenchResults {
  if (sizes.length < 2) return {};
  const ratios: Record<string, number> = {};
  for (const name of ['idle.follower.cpuPercent', 'typing.follower.cpuMs', 'typing.typist.cpuMs']) {
    const [small, large] = [Math.min(...sizes), Math.max(...sizes)].map((size) => figures[`class.${size}.${name}`]);
    if (small !== undefined && large !== undefined) ratios[name.replace(/\.cpu\w+$/, '')] = large / small;
  }
  return prefixKeys('class.growth', ratios);
}
