import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Command } from '../../src/notes/types.ts';
import { Random } from '../notes/support/random.ts';
import { Laptops } from '../support/members/harness.ts';
import { withComparison, type BenchResults } from './bench-results.ts';
import { versionOption, type Values } from './command-line/options.ts';
import { fillAnyVersion } from './compatible-log.ts';
import type { Report } from './types.ts';

const linesPerNote = 40;
const timeoutMs = 120_000;

/** For each notebook, the number of notes and how a note's text is split into edits. */
const notebooks = {
  typed: { notes: 50, edits: (text: string) => Array.from(text) },
  byLine: { notes: 1_000, edits: (text: string) => text.split(/(?<=\n)/) },
  pasted: { notes: 5_000, edits: (text: string) => [text] },
};

export const snapshotOptions = { against: versionOption };

/** Measures the snapshot files of the same prose, written in three ways. */
export async function benchSnapshot({ against }: Values<typeof snapshotOptions>): Promise<Report> {
  const here = await sizes({});
  if (against === null) return { figures: here };
  return { figures: withComparison(here, await sizes({ bundle: resolve(against, 'out/member.cjs') })) };
}

async function sizes(version: { readonly bundle?: string }): Promise<BenchResults> {
  const figures: Record<string, number> = {};
  for (const [name, notebook] of Object.entries(notebooks)) {
    const laptops = new Laptops();
    try {
      const ana = await laptops.start({ name: 'Ana', snapshotEntries: 100, ...version });
      await ana.call('create', { clusterName: 'Field team' });
      await ana.end('SIGTERM');
      const commands = [...writing(notebook)];
      await fillAnyVersion(ana.dataDirectory, commands);
      const member = await laptops.startIn(ana.dataDirectory, ana.options);
      await member.until(
        'the snapshot is written',
        ({ cluster }) => (cluster?.snapshotIndex ?? 0) > commands.length,
        timeoutMs,
      );
      const folder = join(ana.dataDirectory, 'snapshots');
      figures[`snapshot.${name}.kb`] =
        Math.max(...readdirSync(folder).map((file) => statSync(join(folder, file)).size)) / 1000;
    } finally {
      await laptops.close();
    }
  }
  return figures;
}

function* writing({ notes, edits }: (typeof notebooks)['typed']): Generator<Command> {
  // Real words in their natural frequency, because snapshots are compressed.
  const words = readFileSync(join(import.meta.dirname, '../../docs/guide.md'), 'utf8').split(/\s+/);
  const random = new Random(1);
  const line = (): string => `${Array.from({ length: 3 + random.below(16) }, () => random.pick(words)).join(' ')}\n`;
  let atMs = Date.UTC(2026, 0);
  for (let number = 0; number < notes; number += 1) {
    const note = number.toString(16).padStart(32, '0');
    yield { type: 'create-note', note, title: `Note ${number}`, atMs };
    let length = 0;
    for (const [base, text] of edits(Array.from({ length: linesPerNote }, line).join('')).entries()) {
      atMs += text.length * (100 + random.below(200));
      const inserted = [0, ...text.split('\n')] as const;
      yield {
        type: 'edit-note',
        note,
        base,
        sequence: base + 1,
        changes: length === 0 ? [inserted] : [length, inserted],
        atMs,
      };
      length += text.length;
    }
  }
}
