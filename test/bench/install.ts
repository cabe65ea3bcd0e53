import type { Command } from '../../src/notes/types.ts';
import { fill } from '../support/members/filled-log.ts';
import { joinAt, Laptops, type MemberProcess } from '../support/members/harness.ts';
import { seededRandom } from '../support/seeded-random.ts';
import { roundResult } from './bench-results.ts';
import { countOption, type Values } from './command-line/options.ts';
import { registerName, registerValue } from './load.ts';
import type { Report } from './types.ts';

const commandsPerSecond = 200;
/** Notes full of random letters, whose snapshot compresses to 100 MB. */
const notes = 8_000;
const noteLength = 16_400;
/** Long enough for a snapshot of this size on a busy machine. */
const timeoutMs = 120_000;

export const installOptions = { rounds: countOption('how often a new member joins', 3) };

/** Measures how long a new member needs to install a large snapshot, and how much that delays the other members. */
export async function benchInstall({ rounds }: Values<typeof installOptions>): Promise<Report> {
  const laptops = new Laptops();
  const results: Installation[] = [];
  try {
    const ana = await laptops.start({ name: 'Ana' });
    await ana.call('create', { clusterName: 'Field team' });
    await ana.end('SIGTERM');
    await fill(ana, randomNotes());
    const first = await laptops.startIn(ana.dataDirectory, ana.options);
    await first.until('the snapshot is written', ({ cluster }) => (cluster?.snapshotIndex ?? 0) > notes, timeoutMs);
    // With three voters, a leader that is delayed too long is replaced.
    for (const name of ['Bo', 'Chen']) await addMember(laptops, first, name);
    for (let round = 0; round < rounds; round += 1) {
      const result = await measure(laptops, first);
      console.error(
        `${round + 1}: ${Object.values(result)
          .map((value) => value.toFixed(1))
          .join(', ')}`,
      );
      results.push(result);
    }
  } finally {
    await laptops.close();
  }
  const worst = (of: (result: Installation) => number): number => Math.max(...results.map(of));
  return {
    figures: {
      'install.mbPerSecond': roundResult(Math.min(...results.map(({ mbPerSecond }) => mbPerSecond))),
      'install.slowestHeartbeatMs': roundResult(worst(({ slowestMs }) => slowestMs)),
      'install.elections': worst(({ elections }) => elections),
    },
    remarks: ['mbPerSecond counts the bytes of the snapshot’s file, from its first byte until its state is in place.'],
  };
}

interface Installation {
  readonly mbPerSecond: number;
  readonly slowestMs: number;
  readonly elections: number;
}

async function measure(laptops: Laptops, leader: MemberProcess): Promise<Installation> {
  const termBefore = leader.status.cluster?.term ?? 0;
  const writing = writeSteadily(leader);
  const { newcomer, bytes, seconds } = await addMember(laptops, leader, 'Dora');
  const slowestMs = await writing.stop();
  const termAfter = leader.status.cluster?.term ?? 0;
  await newcomer.call('leave', {});
  await newcomer.end('SIGTERM');
  return { mbPerSecond: bytes / 1e6 / seconds, slowestMs, elections: termAfter - termBefore };
}

/** Adds a member. Resolves once it has installed the snapshot and become a voter. */
async function addMember(
  laptops: Laptops,
  approver: MemberProcess,
  name: string,
): Promise<{ newcomer: MemberProcess; bytes: number; seconds: number }> {
  const newcomer = await laptops.start({ name });
  await joinAt(approver, newcomer);
  const receiving = await newcomer.until(
    'the snapshot transfer begins',
    ({ cluster }) => (cluster?.snapshotTransfers.length ?? 0) > 0,
    timeoutMs,
  );
  const startedAtMs = performance.now();
  const bytes = receiving.cluster?.snapshotTransfers[0]?.totalBytes ?? NaN;
  await newcomer.until('the snapshot is installed', ({ cluster }) => (cluster?.snapshotIndex ?? 0) > notes, timeoutMs);
  const seconds = (performance.now() - startedAtMs) / 1000;
  const newcomerId = newcomer.status.self.member;
  await approver.until(
    'it votes',
    ({ cluster }) => cluster?.members.some(({ member, vote }) => member === newcomerId && vote) === true,
    timeoutMs,
  );
  return { newcomer, bytes, seconds };
}

/**
 * Sends commands at a constant rate, even if earlier ones are not committed yet. `stop` returns the longest latency.
 */
function writeSteadily(member: MemberProcess): { stop(): Promise<number> } {
  let slowestMs = 0;
  let slot = 0;
  const pending = new Set<Promise<void>>();
  const write = async (): Promise<void> => {
    const name = registerName(slot++ % 100);
    const sentAtMs = performance.now();
    await member.call('registers.set', { name, value: registerValue(0).toString('base64'), timeoutMs: 60_000 });
    slowestMs = Math.max(slowestMs, performance.now() - sentAtMs);
  };
  const timer = setInterval(() => {
    const command = write().finally(() => pending.delete(command));
    pending.add(command);
  }, 1000 / commandsPerSecond);
  return {
    async stop() {
      clearInterval(timer);
      await Promise.all(pending);
      return slowestMs;
    },
  };
}

function* randomNotes(): Generator<Command> {
  const random = seededRandom(1);
  const letters = Array.from({ length: 64 }, (_, n) => String.fromCharCode(48 + n));
  for (let number = 0; number < notes; number += 1) {
    const note = number.toString(16).padStart(32, '0');
    const text = Array.from({ length: noteLength }, () => letters[Math.floor(random() * 64)] ?? '').join('');
    yield { type: 'create-note', note, title: `Note ${number}` };
    yield { type: 'edit-note', note, base: 0, sequence: 1, changes: [[0, text]] };
  }
}
