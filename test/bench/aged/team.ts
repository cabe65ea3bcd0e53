import { ChangeSet, type ChangeSpec, type Text } from '@codemirror/state';
import { changesToJson } from '../../../src/notes/text/change-json.ts';
import { newThreadId, writeComment } from '../../../src/notes/text/critic-marks.ts';
import type { NoteId } from '../../../src/notes/types.ts';
import type { MemberId } from '../../../src/raft/types.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { idOf } from '../notes.ts';
import type { GeneratedLog } from './generated-log.ts';
import { handbookTitle, names, ProseGenerator } from './prose-generator.ts';

export const handbook = idOf(0);
/** The meeting minutes: a note that grows every week, and ends up with 200 comments and suggestions. */
const minutes = idOf(1);
const weeks = 100;
const weekMs = 7 * 86_400_000;
/** The state keeps only about a million recent edits, so older notes can be written a block at a time. */
const notesTypedByKey = 450;

/** Three people who write, correct and review notes. */
export class Team {
  readonly #log: GeneratedLog;
  readonly #random = new Random(1);
  readonly #prose = new ProseGenerator(this.#random);
  readonly #notes: { readonly note: NoteId; readonly title: string }[] = [];
  #atMs = Date.now() - (weeks + 4) * weekMs;
  #person = 0;
  #typesEachKey = false;
  #characters = 0;

  constructor(log: GeneratedLog) {
    this.#log = log;
  }

  get keystrokesPerWorkingDay(): number {
    return Math.round(this.#characters / (5 * weeks));
  }

  /** Each note gets about 2,600 characters in four sessions, mostly while it is new. */
  writeTwoYears(noteCount: number): void {
    this.#session(this.#create(handbookTitle), 10);
    this.#create('Weekly minutes');
    const startMs = this.#atMs;
    for (let week = 1; week <= weeks; week += 1) {
      this.#atMs = Math.max(this.#atMs, startMs + week * weekMs);
      while (this.#notes.length < (noteCount * week) / weeks) {
        this.#typesEachKey = noteCount - this.#notes.length <= notesTypedByKey;
        this.#session(this.#create(`${this.#prose.words(3)} ${this.#notes.length}`), 2 + this.#random.below(12));
        for (let session = 0; session < 3; session += 1) this.revisitNote();
      }
      this.#session(minutes, 7);
      for (let comment = 0; comment < 2; comment += 1) this.#comment(minutes, { isResolved: false });
    }
  }

  revisitNote(): void {
    this.#atMs += 20 * 60_000;
    const candidates = this.#random.chance(0.9) ? this.#notes.slice(-20) : this.#notes;
    this.#session(this.#random.pick(candidates).note, 1 + this.#random.below(5));
  }

  #create(title: string): NoteId {
    const note = idOf(this.#notes.length);
    this.#notes.push({ note, title });
    this.#log.commit(this.#member, { type: 'create-note', note, title, atMs: this.#atMs });
    this.#type(note, 0, `${this.#prose.tag()}\n\n`);
    return note;
  }

  /** One person adds some blocks, makes a correction, and sometimes comments. */
  #session(note: NoteId, blocks: number): void {
    this.#person = this.#random.below(names.length);
    const date = new Date(this.#atMs).toISOString().slice(0, 10);
    for (let count = 0; count < blocks; count += 1) {
      const block = this.#prose.block(date, this.#random.pick(this.#notes).title);
      this.#type(note, this.#textOf(note).length, `${block}\n\n`);
    }
    const word = this.#plainWord(note);
    if (word !== null) this.#type(note, word.from, `${this.#prose.words(2)} `);
    if (note !== minutes && this.#random.chance(0.2)) this.#comment(note, { isResolved: this.#random.chance(0.6) });
  }

  #comment(note: NoteId, { isResolved }: { readonly isResolved: boolean }): void {
    const word = this.#plainWord(note);
    if (word === null) return;
    const { from, passage, line } = word;
    const id = newThreadId(this.#random.next);
    const by = names[this.#person]!;
    const atMs = this.#atMs;
    const body = this.#random.chance(0.5) ? this.#prose.sentence() : `"${passage}" → "${this.#prose.words(2)}"`;
    const source = writeComment({ name: by, time: `${new Date(atMs).toISOString().slice(0, 19)}Z`, thread: id }, body);
    const before = this.#textOf(note);
    const marks = this.#edit(note, [
      { from, insert: '{==' },
      { from: from + passage.length, insert: `==}${source}` },
    ]);
    if (!isResolved) return;
    this.#edit(note, marks.invert(before));
    const place = { passage, line, prefix: this.#prose.words(8), suffix: this.#prose.words(8) };
    const threads = {
      closed: [{ id, outcome: 'resolved' as const, by, atMs, ...place, comments: [source] }],
      retracted: [],
    };
    this.#log.commit(this.#member, { type: 'record-threads', note, sequence: this.#nextSequence(note), threads });
  }

  /** Finds a word in a paragraph without any markup. */
  #plainWord(note: NoteId): { from: number; passage: string; line: number } | null {
    const text = this.#textOf(note);
    for (let attempt = 0; attempt < 50; attempt += 1) {
      const line = text.line(1 + this.#random.below(text.lines));
      const [, before = '', passage] = /^([A-Z]\w* \w+ )(\w+)[\w .]+$/.exec(line.text) ?? [];
      if (passage !== undefined) return { from: line.from + before.length, passage, line: line.number };
    }
    return null;
  }

  #type(note: NoteId, start: number, text: string): void {
    this.#characters += text.length;
    for (const [offset, insert] of (this.#typesEachKey ? Array.from(text) : [text]).entries()) {
      const from = start + offset;
      const makesTypo = this.#random.chance(0.03);
      if (makesTypo) {
        this.#edit(note, { from, insert: 'x' });
        this.#edit(note, { from, to: from + 1 });
      }
      this.#edit(note, { from, insert });
    }
  }

  #edit(note: NoteId, spec: ChangeSpec): ChangeSet {
    const { text, version: base } = this.#log.state.document(note)!;
    const changes = ChangeSet.of(spec, text.length);
    const sequence = this.#nextSequence(note);
    this.#atMs += 200;
    this.#log.commit(this.#member, {
      type: 'edit-note',
      note,
      base,
      sequence,
      changes: changesToJson(changes),
      atMs: this.#atMs,
    });
    return changes;
  }

  get #member(): MemberId {
    return this.#log.members[this.#person]!;
  }

  #textOf(note: NoteId): Text {
    return this.#log.state.document(note)!.text;
  }

  #nextSequence(note: NoteId): number {
    return this.#log.state.lastSequence(note, this.#member) + 1;
  }
}
