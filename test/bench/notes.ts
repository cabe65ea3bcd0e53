import type { Command } from '../../src/notes/types.ts';
import { Random } from '../notes/support/random.ts';
import { fill } from '../support/members/filled-log.ts';
import { Laptops, type MemberProcess } from '../support/members/harness.ts';
import { medians, roundResult, type BenchResults } from './bench-results.ts';
import { countOption, type Values } from './command-line/options.ts';
import type { Report } from './types.ts';
import { cpuSeconds, pidOf, rssMb, sleep, time } from './usage.ts';

export const noteCount = 5_000;
const linesPerNote = 125;
/** Includes the line break. */
const lineLength = 80;
const revisionsPerNote = 20;
const linesPerRevision = 7;
const yearMs = 365 * 24 * 3_600_000;
/** More entries than startup appends, so that the benchmark controls when a snapshot begins. */
const snapshotEntries = 100;
const timeoutMs = 120_000;

export const notesOptions = { rounds: countOption('the number of startups', 3) };

/** Measures a member with 50 MB of notes and a year of history. */
export async function notes({ rounds }: Values<typeof notesOptions>): Promise<Report> {
  const laptops = new Laptops();
  const results: BenchResults[] = [];
  try {
    const ana = await laptops.start({ name: 'Ana', snapshotEntries });
    await ana.call('create', { clusterName: 'Field team' });
    await ana.end('SIGTERM');
    await fill(ana, generateNoteCommands(revisionsPerNote));
    const first = await laptops.startIn(ana.dataDirectory, ana.options);
    await first.until('the snapshot is written', () => snapshotIndexOf(first) > noteCount, timeoutMs);
    // The log is not compacted until a second snapshot exists.
    await longestDelayOfSnapshot(first);
    await first.end('SIGTERM');
    for (let round = 0; round < rounds; round += 1) results.push(await measure(laptops, ana));
  } finally {
    await laptops.close();
  }
  return { figures: medians(results) };
}

async function measure(laptops: Laptops, { dataDirectory, options }: MemberProcess): Promise<BenchResults> {
  const startedAtMs = performance.now();
  const member = await laptops.startIn(dataDirectory, options);
  await member.call('notes.read', { note: idOf(0), linearizable: true, timeoutMs });
  const figures = {
    'notes.open.seconds': (performance.now() - startedAtMs) / 1000,
    'notes.open.cpuSeconds': cpuSeconds(pidOf(member)),
    'notes.open.rssMb': rssMb(pidOf(member)),
    'notes.search.firstMs': await time(async () => {
      const { hits } = await member.call('search', { text: 'harbour' });
      if (hits?.length !== 20) throw new Error('the search has not found 20 notes');
    }),
    'notes.history.listMs': await time(async () => {
      const { versions } = await member.call('history.list', { note: idOf(0) });
      if (versions.length !== revisionsPerNote + 1) throw new Error('the history is incomplete');
    }),
    'notes.snapshot.longestDelayMs': await longestDelayOfSnapshot(member),
    'notes.tags.firstMs': await time(() => member.call('tags.list', {})),
    'notes.backlinks.laterMs': await time(() => member.call('notes.backlinks', { note: idOf(0) })),
  };
  console.error(Object.values(figures).map(roundResult).join(', '));
  await member.end('SIGTERM');
  return figures;
}

/** Causes a snapshot, and reads a register every millisecond until the snapshot is on disk. */
async function longestDelayOfSnapshot(member: MemberProcess): Promise<number> {
  const before = snapshotIndexOf(member);
  let longestMs = 0;
  const read = async (): Promise<void> => {
    while (snapshotIndexOf(member) === before) {
      longestMs = Math.max(longestMs, await time(() => member.call('registers.get', { name: 'any' })));
      await sleep(0.001);
    }
  };
  const write = async (): Promise<void> => {
    for (let index = 0; index < before + snapshotEntries;)
      ({ index } = await member.call('registers.set', { name: 'any', value: '' }));
  };
  await Promise.all([read(), write()]);
  return longestMs;
}

const snapshotIndexOf = ({ status }: MemberProcess): number => status.cluster?.snapshotIndex ?? 0;
export const idOf = (number: number): string => number.toString(16).padStart(32, '0');

/** Yields commands that create all the notes, then edit each one `revisions` times over a year. */
export function* generateNoteCommands(revisions = 0): Generator<Command> {
  const random = new Random(1);
  const words = 'The tents boats and a rope for everyone in the harbour at nine we check Große Zelte'.split(' ');
  const line = (): string =>
    Array.from({ length: 20 }, () => random.pick(words))
      .join(' ')
      .padEnd(lineLength)
      .slice(0, lineLength - 1);
  const lines = (count: number): string[] => [...Array.from({ length: count }, line), ''];
  const startMs = Date.now() - yearMs;
  for (let number = 0; number < noteCount; number += 1) {
    const note = idOf(number);
    yield { type: 'create-note', note, title: `Note ${number}` };
    yield { type: 'edit-note', note, base: 0, sequence: 1, changes: [[0, ...lines(linesPerNote)]], atMs: startMs };
  }
  for (let base = 1; base <= revisions; base += 1) {
    const atMs = startMs + (base * yearMs) / revisions;
    for (let number = 0; number < noteCount; number += 1) {
      const above = 1 + random.below(linesPerNote - linesPerRevision - 1);
      const below = linesPerNote - linesPerRevision - above;
      const replaced = [linesPerRevision * lineLength, ...lines(linesPerRevision)] as const;
      const changes = [above * lineLength, replaced, below * lineLength];
      yield { type: 'edit-note', note: idOf(number), base, sequence: base + 1, changes, atMs };
    }
  }
}
