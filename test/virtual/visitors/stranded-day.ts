/**
 * A seeded day on which members write, reword, delete and break the same remarks, online and offline, while one visitor
 * reads and another may write. Each character is typed only once, so a single keystroke proves a leak.
 */
import type { VisitAccess } from '../../../src/api/contract.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import type { Laptop } from '../support/laptop.ts';
import type { NoteWindow } from '../support/note-window.ts';
import { Office } from '../support/office.ts';
import type { SharingDay } from './day.ts';
import { VisitorPage } from './page.ts';
import { Reader } from './reader.ts';

const stepsOfPerson = 6;
const firstSecret = 0x4e00;
const firstPublic = 0x7000;
const secretRuns = /[\u4e00-\u6fff]+/g;
const rooms = [['ABC'], ['ABC'], ['A', 'BC'], ['AB', 'C'], ['AC', 'B'], []];
/** The text before and after the words of a remark. */
const frames = [
  [' %%', '%%'],
  [' <!-- ', ' -->'],
  ['\n\n%%\n', '\n%%'],
  ['\n\n%% ', ' %%'],
  ['\n\n<!-- ', ' -->'],
] as const;

/** The judge's own reading: marks pair up from left to right, whatever the Markdown. Null if one is left over. */
function pairsIn(text: string): { readonly outer: TextRange; readonly inner: TextRange }[] | null {
  const marks = [...text.matchAll(/%%|<!--|-->/g)];
  const pairs = [];
  while (marks.length > 0) {
    const [open, close] = marks.splice(0, 2);
    if (!['%%%%', '<!---->'].includes(`${open![0]}${close?.[0]}`)) return null;
    const inner = { from: open!.index + open![0].length, to: close!.index };
    pairs.push({ inner, outer: { from: open!.index, to: inner.to + close![0].length } });
  }
  return pairs;
}

const spansOf = (text: string, pattern: RegExp): TextRange[] =>
  Array.from(text.matchAll(pattern), ({ 0: found, index }) => ({ from: index, to: index + found.length }));

const isInRemark = (text: string, at: number): boolean =>
  pairsIn(text)?.some(({ inner }) => inner.from <= at && at <= inner.to) === true;

export async function playStrandedDay(seed: number): Promise<SharingDay> {
  const office = await Office.open({ laptops: 3, seed });
  try {
    return await new StrandedDay(office, seed).play();
  } finally {
    await office.close();
  }
}

class StrandedDay {
  readonly #office: Office;
  readonly #random: Random;
  readonly #problems = new Set<string>();
  /** The characters that were typed in a remark, until someone deliberately takes its marks off. */
  readonly #secrets = new Set<string>();
  #note = '';
  #secretCount = 0;
  #publicCount = 0;

  constructor(office: Office, seed: number) {
    this.#office = office;
    this.#random = new Random(seed);
  }

  async play(): Promise<SharingDay> {
    const { time, laptops, trace } = this.#office;
    const [open, close] = this.#random.pick(frames);
    const remark = `${open}${this.#secretWord()} ${this.#secretWord()}\n${this.#secretWord()}${close}`;
    const text = `${this.#publicWord()}${remark}\n\n- ${this.#publicWord()}\n\n${this.#publicWord()}`;
    this.#note = await this.#office.createNote(text, `Offer %%${this.#secretWord()}%%`);
    const pages = [await time.finish(this.#admit('Mia', 'read')), await time.finish(this.#admit('Noor', 'write'))];
    const windows = await time.finish(Promise.all(laptops.map((laptop) => this.#work(laptop))));
    await this.#office.gather();

    // Otherwise, a host that sent nothing would pass.
    const laptop = laptops[2]!;
    const window = windows[2]!;
    await time.pass(5_000);
    this.#delete(window, spansOf(window.text, /%%|<!--|-->|[\u4e00-\u6fff]/g));
    await time.pass(5_000);
    await time.finish(laptop.call('visits.shareNow', { notes: [this.#note] }));
    await time.pass(15_000);
    if (pages.some((page) => page.window.text !== window.text)) this.#problems.add('a visitor lacks the final text');
    const words = { secret: this.#secretCount, sent: this.#publicCount };
    return { problems: [...this.#problems], words, trace: trace.lines };
  }

  async #admit(name: string, access: VisitAccess): Promise<VisitorPage> {
    const host = this.#office.laptops[0]!;
    const { visit } = await host.call('visits.create', { scope: { type: 'all' }, access });
    const visitor = Object.assign(new Reader(host, visit, name), { opensNotes: false });
    await visitor.connect();
    const page = new VisitorPage(visitor, this.#note);
    const deliver = visitor.onMessage;
    visitor.onMessage = (json) => {
      const leaked = (json.match(/[\u4e00-\u6fff]/g) ?? []).filter((each) => this.#secrets.has(each));
      if (leaked.length > 0) {
        this.#problems.add(`${name} was sent part of a remark`);
        this.#office.trace.add(`LEAK of ${leaked.join('')} to ${name}`);
      }
      deliver(json);
      if (json.includes('"method":"notes"') && page.window.session.state.type === 'failed')
        void page.window.session.open();
    };
    await page.window.session.open();
    return page;
  }

  async #work(laptop: Laptop): Promise<NoteWindow> {
    const window = await laptop.open(this.#note);
    const steps = {
      writes: () => this.#write(window),
      'adds a remark': () => this.#addRemark(window),
      'adds to a remark': () => this.#addToRemark(window),
      'rewords a remark': () => this.#reword(window),
      'rewords the ends of a remark': () => this.#reword(window, [0, -1]),
      'deletes a remark': () => this.#removeRemark(window, 'all'),
      'breaks or unwraps a remark': () => this.#removeRemark(window, this.#random.pick(['one mark', 'both marks'])),
      'restores a version': () => this.#restore(laptop),
      'checks a pause': () => this.#resume(laptop, window),
      'checks a pause again': () => this.#resume(laptop, window),
    };
    for (let step = 0; step < stepsOfPerson; step++) {
      if (this.#random.chance(0.25)) this.#office.arrange(...this.#random.pick(rooms));
      await this.#office.time.delay(this.#random.pick([0, 200, 2_000, 7_000]));
      const [name, run] = this.#random.pick(Object.entries(steps));
      this.#office.trace.add(`${laptop.name} ${name} in ${JSON.stringify(window.text)}`);
      await run();
    }
    return window;
  }

  #write(window: NoteWindow): void {
    const { length } = window.text;
    window.replace({ from: length, to: length, insert: `\n\n${this.#publicWord()}` });
  }

  async #addRemark(window: NoteWindow): Promise<void> {
    const ends = spansOf(window.text, /[\u7000-\u9fff]$/gm).filter(({ to }) => !isInRemark(window.text, to));
    if (ends.length === 0 || pairsIn(window.text) === null) return;
    const { to } = this.#random.pick(ends);
    const [open, close] = this.#random.pick(frames);
    window.replace({ from: to, to, insert: open + close });
    await this.#typeSecrets(window, to + open.length);
  }

  async #addToRemark(window: NoteWindow): Promise<void> {
    const words = this.#wordsInRemarks(window);
    if (words.length > 0) await this.#typeSecrets(window, this.#random.pick(words).to);
  }

  /** Stops when the typist sees that the cursor is no longer in a remark. */
  async #typeSecrets(window: NoteWindow, anchor: number): Promise<void> {
    window.update([window.state.update({ selection: { anchor } })]);
    for (const key of this.#random.pick([' xx', ' xx xx', 'x\nxx'])) {
      if (!isInRemark(window.text, window.cursor)) return;
      window.type(key === 'x' ? this.#secretCharacter() : key);
      await this.#office.time.delay(this.#random.pick([50, 200]));
    }
  }

  #reword(window: NoteWindow, indexes?: readonly number[]): void {
    const words = this.#wordsInRemarks(window);
    if (words.length === 0) return;
    const word = indexes === undefined ? this.#random.pick(words) : words.at(this.#random.pick(indexes))!;
    window.replace({ ...word, insert: this.#secretWord() });
  }

  #removeRemark(window: NoteWindow, part: 'all' | 'one mark' | 'both marks'): void {
    const pairs = pairsIn(window.text) ?? [];
    if (pairs.length === 0) return;
    const { outer, inner } = this.#random.pick(pairs);
    const marks = [
      { from: outer.from, to: inner.from },
      { from: inner.to, to: outer.to },
    ];
    if (part === 'both marks') for (const each of window.text.slice(inner.from, inner.to)) this.#secrets.delete(each);
    this.#delete(window, { all: [outer], 'one mark': [this.#random.pick(marks)], 'both marks': marks }[part]);
  }

  async #restore(laptop: Laptop): Promise<void> {
    const target = { note: this.#note, local: true };
    const { index } = this.#random.pick((await laptop.call('history.list', target)).versions);
    const version = await laptop.call('history.read', { ...target, index }).catch(() => null);
    if (version === null || this.#exposed(version.text).length > 0) return;
    await laptop.call('history.restore', { ...target, index, timeoutMs: 500 }).catch(() => undefined);
  }

  /** Removes the stranded words, and clicks a second later without looking again. */
  async #resume(laptop: Laptop, window: NoteWindow): Promise<void> {
    const { visits, elsewhere = [] } = await laptop.call('visits.list', {});
    if (![...visits, ...elsewhere].some(({ paused }) => paused !== undefined)) return;
    const marks = pairsIn(window.text) === null ? spansOf(window.text, /%%|<!--|-->/g) : [];
    this.#delete(window, [...marks, ...this.#exposed(window.text)]);
    await this.#office.time.delay(1_000);
    await laptop.call('visits.shareNow', { notes: [this.#note] });
  }

  #exposed(text: string): TextRange[] {
    return spansOf(text, /[\u4e00-\u6fff]/g).filter(
      ({ from }) => this.#secrets.has(text[from]!) && !isInRemark(text, from),
    );
  }

  #wordsInRemarks({ text }: NoteWindow): TextRange[] {
    return spansOf(text, secretRuns).filter(({ from }) => isInRemark(text, from));
  }

  #delete(window: NoteWindow, changes: readonly TextRange[]): void {
    if (changes.length === 0) return;
    window.update([window.state.update({ changes })]);
    window.session.send();
  }

  #secretCharacter(): string {
    const character = String.fromCharCode(firstSecret + this.#secretCount++);
    this.#secrets.add(character);
    return character;
  }

  #secretWord(): string {
    return this.#secretCharacter() + this.#secretCharacter();
  }

  #publicWord(): string {
    return String.fromCharCode(firstPublic + this.#publicCount++);
  }
}
