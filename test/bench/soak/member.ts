import { resolve } from 'node:path';
import { Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { withComparison, median, prefixKeys, roundResult, type BenchResults } from '../bench-results.ts';
import { measureInterleaved } from '../measure-interleaved.ts';
import { cpuSeconds, pidOf, rssMb, sleep, time } from '../usage.ts';
import type { SoakOptions } from './options.ts';

const timeoutMs = 600_000;
/** Ten edits make a line. */
const line = [...Array.from({ length: 9 }, () => 'words '), 'last.\n'];

/** A member that is alone in its group, and the script that writes its notes. */
interface Writer {
  readonly member: MemberProcess;
  /** The checkout that the member runs from, or null for this version. */
  readonly checkout: string | null;
  readonly notes: readonly { readonly note: string; edits: number; length: number }[];
}

interface Round {
  readonly editMicros: number;
  readonly rssMb: number;
}

/** Compares a member after many small edits with the same member after a restart. */
export async function soakMember(options: SoakOptions): Promise<BenchResults> {
  const { against, rounds: roundCount, seconds, edits, notes: noteCount } = options;
  const laptops = new Laptops();
  const editsPerNote = Math.ceil(edits / roundCount / noteCount);
  try {
    const writers = [await startWriter(laptops, null, noteCount)];
    if (against !== null) writers.push(await startWriter(laptops, against, noteCount));
    const measured = await writeInTurns(writers, roundCount, editsPerNote);
    const ageing: BenchResults[] = [];
    for (const writer of writers) ageing.push(await compareWithNewMember(laptops, writer, roundCount, editsPerNote));
    await sleep(seconds);
    const running = writers.map(({ member }) => rssMb(pidOf(member)));
    const restarts = await measureInterleaved(
      writers.map(({ member }) => ({ member })),
      Math.min(roundCount, against === null ? 3 : Infinity),
      async (side) => [await restart(laptops, side)],
    );
    const [ours = {}, theirs = {}] = writers.map((_, side) =>
      prefixKeys('soak.member', {
        ...figuresOf(measured[side] ?? [], running[side] ?? NaN, restarts[side] ?? []),
        ...ageing[side],
      }),
    );
    return withComparison(ours, theirs);
  } finally {
    await laptops.close();
  }
}

function figuresOf(rounds: readonly Round[], runningMb: number, restarts: readonly Restart[]): BenchResults {
  const restartedMb = median(restarts.map(({ rssMb }) => rssMb));
  return {
    rssMb: runningMb,
    highestRssMb: Math.max(...rounds.map(({ rssMb }) => rssMb)),
    'restart.rssMb': restartedMb,
    timesRestart: runningMb / restartedMb,
    'restart.ms': median(restarts.map(({ ms }) => ms)),
    'edit.cpuMicros': median(rounds.map(({ editMicros }) => editMicros)),
  };
}

/**
 * A machine's speed drifts within minutes, so the "first" edits are measured on a fresh member that alternates with the
 * old one.
 */
async function compareWithNewMember(
  laptops: Laptops,
  old: Writer,
  roundCount: number,
  editsPerNote: number,
): Promise<BenchResults> {
  const young = await startWriter(laptops, old.checkout, old.notes.length);
  await warmUp(young, editsPerNote);
  const editsPerTurn = Math.ceil(editsPerNote / 5);
  const turns = await measureInterleaved([young, old], roundCount, async (writer) => [
    await write(writer, editsPerTurn),
  ]);
  await young.member.end('SIGTERM');
  // Use the mean rather than the median, because only some turns include a snapshot.
  const [firstMicros = NaN, lastMicros = NaN] = turns.map(
    (own) => own.reduce((sum, { editMicros }) => sum + editMicros, 0) / own.length,
  );
  return {
    'edit.firstCpuMicros': firstMicros,
    'edit.lastCpuMicros': lastMicros,
    'edit.timesFirst': lastMicros / firstMicros,
  };
}

function writeInTurns(writers: readonly Writer[], roundCount: number, editsPerNote: number): Promise<Round[][]> {
  const measure = async (writer: Writer): Promise<Round[]> => [await write(writer, editsPerNote)];
  return measureInterleaved(writers, roundCount, measure, (writer) => warmUp(writer, editsPerNote));
}

/** Writes half a round to warm up. Otherwise JIT compilation would make the first edits look expensive. */
function warmUp(writer: Writer, editsPerNote: number): Promise<Round> {
  return write(writer, Math.ceil(editsPerNote / 2));
}

async function startWriter(laptops: Laptops, checkout: string | null, noteCount: number): Promise<Writer> {
  const version = checkout === null ? {} : { bundle: resolve(checkout, 'out/member.cjs') };
  const [member] = await laptops.clusterOf([{ name: 'Shelf', ...version }]);
  const created = await Promise.all(
    Array.from({ length: noteCount }, (_, number) =>
      member!.call('notes.create', { title: `Note ${number}`, timeoutMs }),
    ),
  );
  return { member: member!, checkout, notes: created.map(({ note }) => ({ note, edits: 0, length: 0 })) };
}

/**
 * Appends words to all notes concurrently. Each edit waits for its commit, because the member would coalesce pending
 * edits.
 */
async function write({ member, notes }: Writer, editsPerNote: number): Promise<Round> {
  const before = cpuSeconds(pidOf(member));
  await Promise.all(
    notes.map(async (written) => {
      for (let left = editsPerNote; left > 0; left -= 1) {
        const insert = line[written.edits % line.length]!;
        const splices = [{ from: written.length, to: written.length, insert }];
        await member.call('notes.edit', { note: written.note, splices, committed: true, timeoutMs });
        written.edits += 1;
        written.length += insert.length;
      }
    }),
  );
  const editMicros = ((cpuSeconds(pidOf(member)) - before) * 1e6) / (editsPerNote * notes.length);
  const round = { editMicros, rssMb: rssMb(pidOf(member)) };
  console.error(
    `${notes[0]!.edits * notes.length} edits: ${roundResult(editMicros)} µs each, ${roundResult(round.rssMb)} MB`,
  );
  return round;
}

interface Restart {
  readonly ms: number;
  readonly rssMb: number;
}

async function restart(laptops: Laptops, side: { member: MemberProcess }): Promise<Restart> {
  await side.member.end('SIGTERM');
  const ms = await time(async () => {
    side.member = await laptops.restart(side.member);
    await side.member.call('notes.list', { linearizable: true, timeoutMs });
  });
  return { ms, rssMb: rssMb(pidOf(side.member)) };
}
