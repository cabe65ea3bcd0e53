/** This file uses Node's assertions, because `expect` would dominate the running time. */
import assert from 'node:assert/strict';
import { ChangeSet } from '@codemirror/state';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { rulesOf } from '../../../src/notes/feature-levels.ts';
import { earlierPassages, walkRevisions } from '../../../src/notes/revisions/versions.ts';
import type { StateCapture } from '../../../src/notes/state/state-capture.ts';
import { NotesState } from '../../../src/notes/state/state-machine.ts';
import { restoreState } from '../../../src/notes/state/state-restorer.ts';
import { changesToJson, weightOf } from '../../../src/notes/text/change-json.ts';
import { limits, type ApplyContext, type Command } from '../../../src/notes/types.ts';
import { Random, seeds } from '../support/random.ts';
import { snapshotOf } from '../support/snapshots.ts';
import { sampleSize } from '../../support/thorough.ts';

const seedCount = sampleSize(500);
const commandsPerSeed = 60;
const members = ['ann', 'ben', 'eve'];
const imagesIn = (text: string): string[] => text.match(/attachments\/[0-9a-f]{64}\.png/g) ?? [];

const usualLimits = [limits, rulesOf(1), rulesOf(2), rulesOf(3)].map((each) => [each, { ...each }] as const);
// Lower the limits so that a few dozen commands reach them.
beforeAll(() => {
  Object.assign(limits, { revisionBytes: 600, binBytes: 700, historyLength: 8, historySize: 600 });
  Object.assign(rulesOf(1), { noteRevisionBytes: 350 });
  for (const level of [2, 3]) Object.assign(rulesOf(level), { noteRevisionBytes: 500 });
});
afterAll(() => {
  for (const [changed, usual] of usualLimits) Object.assign(changed, usual);
});

const seen = { versions: 0, droppedForOthers: 0, installs: 0, purged: 0, earlierImages: 0 };

it(
  `members converge, versions keep their text, and size limits hold (${seedCount} seeds)`,
  () => {
    const chosen = seeds(seedCount);
    for (const seed of chosen) {
      try {
        new Run(seed).finish();
      } catch (cause) {
        throw new Error(`Repeat with RAFTPAD_SEED=${seed}`, { cause });
      }
    }
    for (const [what, count] of Object.entries(seen))
      expect(count, what).toBeGreaterThanOrEqual(Math.floor(chosen.length / 10));
  },
  180_000 + 200 * seedCount,
);

interface Entry extends ApplyContext {
  readonly command: Command;
}

/** A member's state, with its latest snapshot and the log entries since then. */
class Replica {
  state = new NotesState();
  /** Encoded lazily, so that the test notices if later commands mutate the capture. */
  snapshot: { readonly index: number; readonly capture: StateCapture } = { index: 0, capture: this.state.capture() };
  log: Entry[] = [];

  get index(): number {
    return this.snapshot.index + this.log.length;
  }

  append(entry: Entry): ReturnType<NotesState['apply']> {
    this.log.push(entry);
    this.state.configured(['ann']);
    return this.state.apply(entry.command, entry);
  }

  compact(): void {
    this.snapshot = { index: this.index, capture: this.state.capture() };
    this.log = [];
  }

  restart(): void {
    this.state = restoreState(this.snapshot.capture.chunks());
    this.state.configured(['ann']);
    for (const entry of this.log) this.state.apply(entry.command, entry);
  }

  catchUp(leader: Replica): void {
    if (this.index < leader.snapshot.index) {
      this.snapshot = leader.snapshot;
      this.log = [];
      this.restart();
      seen.installs += 1;
    }
    for (const entry of leader.log) if (entry.index > this.index) this.append(entry);
    assert.equal(this.state.digest(), leader.state.digest());
  }
}

/** The model of a note: every text that it ever had, by version. */
interface ModelNote {
  readonly id: string;
  readonly texts: { readonly index: number; readonly text: string; readonly by: string }[];
  pinned: boolean;
}

/**
 * One random run. The leader serves as the reference: it never restarts, so its state does not depend on the snapshot
 * format.
 */
class Run {
  readonly #random: Random;
  readonly #leader = new Replica();
  readonly #followers = [new Replica(), new Replica()];
  #notes: ModelNote[] = [];
  #nowMs = Date.UTC(2026, 0);

  constructor(seed: number) {
    this.#random = new Random(seed);
  }

  finish(): void {
    const random = this.#random;
    const riseIndex = random.below(commandsPerSeed / 2);
    while (this.#leader.index < commandsPerSeed) {
      if (this.#leader.index === riseIndex) this.#raiseLevel();
      this.#step();
      if (random.chance(0.1)) random.pick([this.#leader, ...this.#followers]).compact();
      if (random.chance(0.03)) random.pick(this.#followers).restart();
      if (random.chance(0.08)) random.pick(this.#followers).catchUp(this.#leader);
    }
    for (const follower of this.#followers) {
      follower.catchUp(this.#leader);
      assert.ok(snapshotOf(follower.state).equals(snapshotOf(this.#leader.state)));
    }
    for (const note of this.#notes) checkNote(random.pick(this.#followers).state, note);
  }

  #raiseLevel(): void {
    const commands: Command[] = [
      { type: 'introduce-member', member: 'ann', name: 'Ann', addresses: [], featureLevel: 2 },
      { type: 'raise-feature-level', level: 2 },
    ];
    for (const command of commands) this.#leader.append({ index: this.#leader.index + 1, member: 'ann', command });
    assert.equal(this.#leader.state.featureLevel, 2);
  }

  #step(): void {
    const { state } = this.#leader;
    const index = this.#leader.index + 1;
    const member = this.#random.pick(members);
    if (this.#notes.length < 3) {
      const id = String(index).padStart(32, '0');
      this.#leader.append({ index, member, command: { type: 'create-note', note: id, title: '' } });
      this.#notes.push({ id, texts: [{ index, text: '', by: member }], pinned: false });
      return;
    }
    const note = this.#random.pick(this.#notes);
    const others = this.#notes.filter((other) => other !== note).map(({ id }) => ({ id, oldest: oldestOf(state, id) }));
    const command = this.#command(note, member);
    const { events } = this.#leader.append({ index, member, command });
    if (command.type === 'pin-note') note.pinned = command.pinned;
    for (const event of events) {
      if (event.type === 'note-edited') note.texts.push({ index, text: state.note(note.id)!.text, by: member });
      if (event.type !== 'note-purged') continue;
      this.#notes = this.#notes.filter(({ id }) => id !== event.note);
      seen.purged += 1;
    }
    if (command.type === 'edit-note') checkNewest(state, note);

    const sizes = this.#notes.map(({ id }) => state.find(id)!.past().revisions.encode().length);
    assert.ok(Math.max(...sizes) <= rulesOf(state.featureLevel).noteRevisionBytes);
    assert.ok(sizes.reduce((sum, size) => sum + size, 0) <= limits.revisionBytes);
    const binned = state.deletedNotes().map(({ bytes }) => bytes);
    // The most recently deleted note is kept regardless of size, so that its deletion can be undone.
    assert.ok(binned.length === 1 || binned.reduce((sum, size) => sum + size, 0) <= limits.binBytes, 'the bin fits');
    const edits = this.#notes.flatMap(({ id, texts }) =>
      state.find(id)!.history(texts.findIndex((_, version) => state.find(id)!.history(version) !== null))!,
    );
    assert.ok(
      edits.reduce((sum, { changes }) => sum + 12 + weightOf(ChangeSet.fromJSON(changes)), 0) <= limits.historySize,
    );
    for (const { id, oldest } of others) {
      if (state.find(id) === null || oldestOf(state, id) === oldest) continue;
      assert.ok(
        this.#notes.every((each) => oldestOf(state, each.id) > oldest),
        'the oldest revision leaves first',
      );
      seen.droppedForOthers += 1;
    }
  }

  #command({ id: note, texts }: ModelNote, member: string): Command {
    const random = this.#random;
    this.#nowMs += random.pick([100, 60_000, 60_000, 400_000]);
    const isWrong = member === 'eve' && random.chance(0.3);
    const atMs = isWrong ? random.pick([0, -1, 0.5, Number.MAX_SAFE_INTEGER, this.#nowMs + 3e7]) : this.#nowMs;
    const numbered = { note, sequence: this.#leader.state.lastSequence(note, member) + 1, atMs };
    const base = Math.max(0, texts.length - 1 - random.pick([0, 0, 0, 1, 2]));
    if (random.chance(0.25)) {
      return random.pick<Command>([
        { type: 'pin-note', ...numbered, pinned: random.chance(0.5) },
        { type: 'begin-revision', ...numbered },
        { type: 'delete-note', ...numbered, base },
        { type: 'restore-note', ...numbered },
        { type: 'empty-bin', upTo: this.#leader.index },
      ]);
    }
    const { length } = texts[base]!.text;
    const splices = Array.from({ length: 1 + random.below(3) }, () => {
      const from = random.below(length + 1);
      const image = `![](attachments/${String(random.below(10)).repeat(64)}.png)`;
      const to = Math.min(length, from + random.pick([0, 0, 1, 5, 40, 200]));
      return { from, to, insert: random.pick(['', 'a', 'tent\n', '帐篷', '😀', '\ufeff', image]) };
    });
    return { type: 'edit-note', ...numbered, base, changes: changesToJson(ChangeSet.of(splices, length)) };
  }
}

const oldestOf = (state: NotesState, id: string): number => state.find(id)?.past().revisions.oldestIndex ?? Infinity;
const textBefore = ({ texts }: ModelNote, index: number) => texts.filter((each) => each.index < index).at(-1)?.text;

/** Most revisions are evicted before the run ends, so also check each one while it is the newest. */
function checkNewest(state: NotesState, note: ModelNote): void {
  const [step] = walkRevisions(state.find(note.id)!.past());
  if (step !== undefined) assert.equal(step.before.toString(), textBefore(note, step.revision.index));
}

function checkNote(state: NotesState, note: ModelNote): void {
  const past = state.find(note.id)!.past();
  if (!state.isDeleted(note.id)) assert.equal(state.summary(note.id)?.pinned, note.pinned);
  const present = imagesIn(past.text.toString());
  const images = new Set(present);
  for (const { revision, before } of walkRevisions(past)) {
    assert.equal(before.toString(), textBefore(note, revision.index));
    const first = note.texts.find(({ index }) => index === revision.index);
    if (revision.kind === 'writing' && first !== undefined)
      assert.equal(past.editors[revision.authors[0]!.editor], first.by);
    for (const image of imagesIn(before.toString())) images.add(image);
    seen.versions += 1;
  }
  const earlier = [...earlierPassages(past, 80)].flatMap(({ text }) => imagesIn(text));
  assert.deepEqual(new Set([...present, ...earlier]), images);
  seen.earlierImages += images.size - new Set(present).size;
}
