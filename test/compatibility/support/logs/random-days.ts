/** People edit, draft, merge, rename, link and delete a few notes. Their commands often arrive late, twice or damaged. */
import { ChangeSet, type ChangeSpec, type Text } from '@codemirror/state';
import { nextStamp } from '../../../../src/notes/stamps/version-vector.ts';
import { mergeVersions } from '../../../../src/notes/stamps/merge.ts';
import { newNote, type StampedNote } from '../../../../src/notes/stamps/stamped-note.ts';
import { repeatEdit, retitle } from '../../../../src/notes/stamps/steps.ts';
import type { Command } from '../../../../src/notes/types.ts';
import { Random } from '../../../notes/support/random.ts';
import { members, noteId, type LogAuthor } from './log-author.ts';

const titles = ['Plan', 'Trip', '帐篷', 'Minutes'];
const words = ['tent', 'rope', 'map', 'a', 'Monday', '帐篷', '😀', '😁', '- [ ]', '>', '{==nine==}{>>Ana: Why?<<}'];
const pausesMs = [0, 100, 100, 100, 2_000, 60_000, 300_000, 300_001, 4_000_000];

export function randomDays(log: LogAuthor, seed: number): void {
  const days = new RandomDays(log, new Random(seed));
  for (let turn = 1; turn <= 3_000; turn += 1) {
    // The first notes are created at feature level 1.
    if (turn === 150) log.raiseLevel();
    if (turn % 900 === 0) log.beginEpoch();
    days.takeTurn(Math.floor(turn / 250));
    if (turn % 50 === 0) log.check();
  }
}

class RandomDays {
  readonly #log: LogAuthor;
  readonly #random: Random;
  /** Keyed by member and note. */
  readonly #drafts = new Map<string, StampedNote>();
  readonly #late: { readonly member: string; readonly commands: readonly Command[] }[] = [];
  /** The member and note for the current turn. */
  #member = 'ana';
  #note = noteId(0);

  constructor(log: LogAuthor, random: Random) {
    this.#log = log;
    this.#random = random;
  }

  takeTurn(firstNote: number): void {
    const log = this.#log;
    const random = this.#random;
    log.nowMs += random.pick(pausesMs);
    if (random.chance(0.6)) this.#member = random.pick(members);
    if (random.chance(0.3)) this.#note = noteId(firstNote + random.below(3));
    const hasDrafts = log.state.featureLevel > 1;

    if (random.chance(0.1)) this.#deliverLate();
    else if (log.document(this.#note) === null) this.#create(hasDrafts);
    else if (hasDrafts && random.chance(0.55)) this.#workOnDraft();
    else if (random.chance(0.12)) this.#organize();
    else if (random.chance(0.15)) this.#updateLinks();
    else this.#edit();
  }

  #send(...commands: readonly Command[]): void {
    const fate = this.#random.pick(['now', 'now', 'now', 'now', 'now', 'now', 'late', 'twice', 'in two parts']);
    const cut = { now: commands.length, twice: commands.length, late: 0, 'in two parts': 1 }[fate]!;
    this.#log.run(this.#member, ...commands.slice(0, cut));
    const rest = fate === 'twice' ? commands : commands.slice(cut);
    if (rest.length > 0) this.#late.push({ member: this.#member, commands: rest });
  }

  #deliverLate(): void {
    const next = this.#late.shift();
    if (next !== undefined) this.#log.run(next.member, ...next.commands);
  }

  #create(hasDrafts: boolean): void {
    const log = this.#log;
    const random = this.#random;
    const note = this.#note;
    const title = random.pick(titles);
    if (hasDrafts && random.chance(0.5)) {
      const draft = newNote(title, log.nextDraftEdit(this.#member));
      this.#send(...log.bringing(note, this.#typedOn(draft)));
    } else {
      this.#send({ type: 'create-note', note, title, atMs: log.nowMs, ...(random.chance(0.5) && { dated: true }) });
    }
  }

  #edit(): void {
    const { text } = this.#log.document(this.#note)!;
    const edit = this.#log.editing(this.#member, this.#note, this.#change(text));
    this.#send({ ...edit, continues: this.#random.chance(0.5) });
  }

  #organize(): void {
    const log = this.#log;
    const random = this.#random;
    const numbered = log.numbered(this.#member, this.#note);
    const base = Math.max(0, log.document(this.#note)!.version - random.pick([0, 0, 1, 3]));
    this.#send(
      random.pick<Command>([
        { type: 'begin-revision', ...numbered },
        { type: 'rename-note', ...numbered, title: random.pick(titles) },
        { type: 'pin-note', ...numbered, pinned: random.chance(0.5) },
        { type: 'delete-note', ...numbered, base },
        { type: 'delete-note', ...numbered, base },
        { type: 'restore-note', ...numbered },
        { type: 'empty-bin', upTo: Math.max(0, log.index - random.pick([0, 30])) },
      ]),
    );
  }

  #updateLinks(): void {
    const log = this.#log;
    const random = this.#random;
    const note = this.#note;
    const { text, version: base } = log.document(note)!;
    const links = [...text.toString().matchAll(/(?<=\[\[)[^\]|#[\n]+/g)];
    const oldTitle = links.length === 0 ? 'Plan' : random.pick(links)[0];
    const places = links.filter(([title]) => title === oldTitle).map(({ index }) => index);
    const target = random.pick([note, ...log.state.notes().map((each) => each.note)]);
    const { title: newTitle = 'Trip', index: titledIndex = 0 } = (log.state.find(target)?.titles ?? []).at(-1) ?? {};
    this.#send({ type: 'update-links', note, sequence: 0, base, places, oldTitle, newTitle, target, titledIndex });
  }

  #workOnDraft(): void {
    const log = this.#log;
    const random = this.#random;
    const note = this.#note;
    const member = this.#member;
    const key = `${member} ${note}`;
    const draft = this.#drafts.get(key) ?? log.committed(note);
    const stamp = nextStamp(draft.vector, member);
    const deed = random.pick(['type', 'type', 'type', 'type', 'meet', 'follow', 'other', 'bring', 'bring', 'bring']);
    if (deed === 'bring') return this.#bring(draft);

    let next: StampedNote;
    if (deed === 'type') next = this.#typedOn(draft);
    else if (deed === 'follow') next = mergeVersions(log.committed(note), draft, () => stamp);
    else if (deed === 'meet')
      next = mergeVersions(this.#drafts.get(`${random.pick(members)} ${note}`) ?? draft, draft, () => stamp);
    else if (random.chance(0.3)) next = retitle(draft, random.pick(titles), stamp, log.nextDraftEdit(member));
    else next = this.#withUnansweredEdit(draft);
    this.#drafts.set(key, next);
  }

  #typedOn(draft: StampedNote): StampedNote {
    const editor = this.#random.chance(0.05) ? 'stranger' : this.#member;
    return this.#log.drafted(draft, this.#change(draft.text), this.#member, editor);
  }

  /** Sends an edit to the log, and replays it in the draft. */
  #withUnansweredEdit(draft: StampedNote): StampedNote {
    const log = this.#log;
    const note = this.#note;
    const editor = this.#member;
    const stamp = nextStamp(draft.vector, editor);
    const committed = log.committed(note);
    const change = this.#change(committed.text);
    const command = log.editing(editor, note, change);
    this.#send(command);
    const name = { editor, sequence: command.sequence, atMs: log.nowMs };
    const changes = ChangeSet.of(change, committed.text.length);
    return repeatEdit(committed, changes, stamp, name, this.#random.chance(0.8));
  }

  #bring(draft: StampedNote): void {
    const random = this.#random;
    const finding = { kind: random.pick(['warning', 'two-versions'] as const), line: 1, editors: ['ana', 'bo'] };
    const options = { onlyIfCovers: random.chance(0.25), findings: random.chance(0.1) ? [finding] : [] };
    const commands = this.#log.bringing(this.#note, draft, options);
    if (random.chance(0.9)) return this.#send(...commands);
    const hit = random.pick(commands);
    const at = random.below(hit.data.length);
    const data = hit.data.map((byte, i) => (i === at ? byte ^ random.pick([1, 2, 64]) : byte));
    this.#send(...commands.map((command) => (command === hit ? { ...hit, data } : command)));
  }

  #change(text: Text): ChangeSpec {
    const random = this.#random;
    const line = text.line(1 + random.below(text.lines));
    const last = text.line(Math.min(text.lines, line.number + random.below(text.lines > 25 ? 15 : 3)));
    const letters = Array.from(line.text);
    const within = line.from + letters.slice(0, random.below(letters.length + 1)).join('').length;
    const block = text.sliceString(line.from, last.to).split('\n');
    const reworded = block.map((each) => random.pick([each, `${each} ${this.#word()}`, `> ${each}`, this.#line()]));
    return random.pick<ChangeSpec>([
      { from: within, insert: this.#word() },
      { from: line.to, insert: ` ${this.#word()}` },
      { from: within, to: line.to },
      { from: within, insert: '\n' },
      { from: line.to, to: Math.min(text.length, line.to + 1) },
      { from: line.to, insert: `\n${this.#line()}` },
      { from: line.from, insert: `${this.#line()}\n${this.#line()}\n` },
      { from: line.from, to: Math.min(text.length, last.to + 1) },
      { from: line.from, to: last.to, insert: reworded.join('\n') },
      { from: line.from, to: last.to, insert: [...reworded.slice(1), reworded[0]].join('\n') },
      [
        { from: 0, insert: `${this.#word()} ` },
        { from: text.length, insert: `\n${this.#line()}` },
      ],
    ]);
  }

  #line(): string {
    return Array.from({ length: this.#random.pick([0, 1, 1, 2, 4, 12]) }, () => this.#word()).join(' ');
  }

  #word(): string {
    const random = this.#random;
    return random.chance(0.12) ? `[[${random.pick(titles)}${random.pick(['', '|here', '#top'])}]]` : random.pick(words);
  }
}
