import { setTimeout as delay } from 'node:timers/promises';
import { CallError, leaderOf, type MemberProcess } from '../../support/members/harness.ts';
import type { BenchResults } from '../bench-results.ts';
import { timeoutMs } from './classroom.ts';
import { countMissing, letterAt } from './typists.ts';

const people = 10;
const keyMs = 200;
/** The duration of each phase: before, during and after the freeze. */
const phaseMs = 5_000;
const oldText = 'Lecture';
/** Once this no-op commits, so have all earlier keystrokes. */
const noChange = [{ from: 0, to: 0, insert: '' }];

/** `one-place`: all type at the start of the note. `own-lines`: each types at the end of a line. */
export type CursorPlacement = 'one-place' | 'own-lines';

/** Ten people keep typing while the leader is frozen, without waiting for commits. */
export async function freezeLeader(members: readonly MemberProcess[], seating: CursorPlacement): Promise<BenchResults> {
  const leader = await leaderOf(members);
  const [watcher, ...others] = members.filter((member) => member !== leader) as [MemberProcess, ...MemberProcess[]];
  const typists = others.slice(-people);
  const textOf = (lines: readonly string[]): string => lines.map((line, i) => `${oldText} ${i}: ${line};\n`).join('');
  const typed = typists.map(() => '');
  const { note } = await watcher.call('notes.create', { title: seating, timeoutMs });
  const splices = [{ from: 0, to: 0, insert: textOf(typed) }];
  await watcher.call('notes.edit', { note, splices, committed: true, timeoutMs });
  const read = { note, linearizable: true, timeoutMs };
  await Promise.all(typists.map((member) => member.call('notes.read', read)));

  const endMs = performance.now() + 3 * phaseMs;
  const commits: Promise<{ readonly askedAtMs: number; readonly doneAtMs: number }>[] = [];
  const typeAs = async (member: MemberProcess, person: number): Promise<void> => {
    for (let count = 0; performance.now() < endMs; count++) {
      const askedAtMs = performance.now();
      const letter = letterAt(count * people + person);
      await typeLetter(member, note, letter, seating === 'one-place' ? null : `${oldText} ${person}:`);
      typed[person]! += letter;
      const committed = member.call('notes.edit', { note, splices: noChange, committed: true, timeoutMs });
      commits.push(committed.then(() => ({ askedAtMs, doneAtMs: performance.now() })));
      await delay(Math.max(0, askedAtMs + keyMs - performance.now()));
    }
  };
  const typing = Promise.all(typists.map(typeAs));
  await delay(phaseMs);
  const frozenAtMs = performance.now();
  leader.child.kill('SIGSTOP');
  const thawed = delay(phaseMs).then(() => leader.child.kill('SIGCONT'));
  await watcher.call('registers.set', { name: 'frozen', value: 'AA==', timeoutMs });
  const backAtMs = performance.now();
  await Promise.all([typing, thawed]);

  const waitsMs = (await Promise.all(commits)).map(
    ({ askedAtMs, doneAtMs }) => doneAtMs - Math.max(askedAtMs, backAtMs),
  );
  const { text } = await watcher.call('notes.read', read);
  const wanted = seating === 'own-lines' ? textOf(typed) : typed.join('') + textOf(typed.map(() => ''));
  return {
    letters: typed.join('').length,
    withoutLeaderMs: backAtMs - frozenAtMs,
    slowestCommitMs: Math.max(...waitsMs),
    lostLetters: countMissing(wanted, text),
    extraLetters: countMissing(text, wanted),
    ...(seating === 'own-lines' && { wrongTexts: Number(text !== wanted) }),
  };
}

/** Types at the end of the line that begins with `lineStart`, or else at the start of the note. */
async function typeLetter(
  member: MemberProcess,
  note: string,
  insert: string,
  lineStart: string | null,
): Promise<void> {
  if (lineStart === null)
    return void (await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }] }));
  const { text, textHash } = await member.call('notes.read', { note, local: true });
  const at = text.indexOf(';', text.indexOf(lineStart));
  try {
    await member.call('notes.edit', { note, ifTextHash: textHash, splices: [{ from: at, to: at, insert }] });
  } catch (error) {
    if (!(error instanceof CallError) || error.code !== 'text-changed') throw error;
    await typeLetter(member, note, insert, lineStart);
  }
}
