/**
 * Laptop A writes numbered words alongside a colleague, and crashes repeatedly at random steps, including while it has
 * a draft.
 */
import type { EditCaller } from '../../../../src/sync/routing/route.ts';
import { note } from '../../../notes/support/commands.ts';
import { Office } from '../support/office.ts';

export interface CrashOutcome {
  readonly text: string;
  /** Acknowledged words that are neither in the note nor in recovered text. */
  readonly lost: string[];
  readonly doubled: string[];
  readonly found: string[];
}

const callers: readonly EditCaller[] = ['on-this-laptop', 'on-this-laptop', 'awaits-commit', 'elsewhere'];

export function playCrashes(seed: number): CrashOutcome {
  const office = new Office({ laptops: 3, text: 'Stoves\n\nTents', seed });
  const { random } = office;
  const author = office.laptop('A');
  const colleague = office.laptop('B');
  const words: string[] = [];
  const acknowledged = new Set<string>();
  let awaitingCommit: { word: string; command: number }[] = [];

  function nextWord(): string {
    office.nowMs += 1;
    words.push(`w${words.length}x`);
    return words.at(-1)!;
  }

  function type(): void {
    const session = author.session(note);
    const word = nextWord();
    const caller = random.pick(callers);
    const end = session.text.length;
    const saved = caller === 'awaits-commit' ? undefined : () => acknowledged.add(word);
    author.edit(note, { from: end, to: end, insert: random.pick([' ', '\n']) + word }, saved, caller);
    if (caller === 'awaits-commit') awaitingCommit.push({ word, command: session.accepted });
  }

  function typeAsColleague(): void {
    const word = nextWord();
    colleague.edit(note, { from: 0, to: 0, insert: `${word} ` }, () => acknowledged.add(word));
  }

  function pass(durationMs: number): void {
    office.tick(durationMs);
    if (durationMs > 150) author.saveCommitIndex();
  }

  /** The disk is slower than the network, so that the log often overtakes it. */
  function work(maxSteps: number): void {
    for (let steps = random.below(maxSteps); steps > 0; steps -= 1) {
      office.work(0.5, 0.2);
      if (random.chance(0.05)) pass(random.pick([100, 200]));
      if (random.chance(0.02)) typeAsColleague();
      for (const { word, command } of awaitingCommit)
        if (author.session(note).settledCount >= command) acknowledged.add(word);
    }
  }

  function crash(): void {
    awaitingCommit = [];
    if (random.chance(0.3)) author.keepCache();
    for (let count = random.chance(0.1) ? 2 : 1; count > 0; count -= 1) {
      office.tick(random.pick([1_000, 5_000]));
      office.crash(author);
    }
    if (random.chance(0.5)) office.arrange(random.pick(['BC', 'ABC']));
  }

  office.arrange('ABC');
  office.wait(2_000, 1_000);
  for (let starts = 2 + random.below(3); starts > 0; starts -= 1) {
    for (let edits = random.below(4); edits > 0; edits -= 1) {
      work(30);
      type();
      if (random.chance(0.1)) pass(5_000);
    }
    work(12);
    if (starts > 1) crash();
    pass(random.pick([100, 100, 5_000]));
  }
  office.arrange('ABC');
  office.wait(12_000, 1_000);

  const text = colleague.text(note)!;
  if (author.text(note) !== text || author.local.waitingCount() > 0) throw new Error(`Seed ${seed} has not settled.`);
  const { found } = author;
  return {
    text,
    found,
    lost: [...acknowledged].filter((word) => ![text, ...found].some((each) => each.includes(word))),
    doubled: words.filter((word) => text.indexOf(word) !== text.lastIndexOf(word)),
  };
}
