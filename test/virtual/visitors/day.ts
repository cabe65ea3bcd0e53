/**
 * A seeded day with a host, two colleagues and two visitors. No visitor may be sent a word that was not meant for the
 * link.
 */
import { MemberError } from '../../../renderer/client/rpc.ts';
import type { SharingStep } from '../../../src/api/contract.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import type { Laptop } from '../support/laptop.ts';
import { Office } from '../support/office.ts';
import { Reader } from './reader.ts';
import { ReturningTag, tagRestoreMethods } from './returning-tag.ts';
import { Typist } from './typist.ts';

export interface SharingDay {
  readonly problems: readonly string[];
  /** How many words stayed secret, and how many were sent to visitors. */
  readonly words: { readonly secret: number; readonly sent: number };
  readonly trace: readonly string[];
}

/** Only a note's owner changes its tags, so the test always knows whether it was meant to be shared. */
interface OwnedNote {
  readonly note: string;
  readonly owner: Laptop;
  isMeant: boolean;
  /** The title and colleagues' words from before the note is first shared, or null once it has been. */
  early: string[] | null;
}

const stepsOfPerson = 3;
const wordPattern = /w\d+x/g;
const finishedTag = /#work(?![\w-])/;
const rooms = [['ABC'], ['ABC'], ['A', 'BC'], ['AB', 'C'], ['AC', 'B'], ['AC', 'BC'], ['AB', 'BC'], []];

export async function playSharingDay(seed: number): Promise<SharingDay> {
  const office = await Office.open({ laptops: 3, seed });
  try {
    return await new Day(office, seed).play();
  } finally {
    await office.close();
  }
}

class Day {
  readonly #office: Office;
  readonly #random: Random;
  /** The random source for the initial setup. */
  readonly #morning: Random;
  readonly #host: Laptop;
  readonly #notes: OwnedNote[] = [];
  readonly #secret = new Set<string>();
  readonly #sent = new Set<string>();
  readonly #problems = new Set<string>();
  #readers: Reader[] = [];
  #wordCount = 0;

  constructor(office: Office, seed: number) {
    this.#office = office;
    this.#random = new Random(seed);
    this.#morning = new Random(seed).fork();
    this.#host = office.laptops[0]!;
  }

  async play(): Promise<SharingDay> {
    const { time, laptops, trace } = this.#office;
    await time.finish(this.#begin());
    await time.finish(Promise.all(laptops.map((laptop) => this.#work(laptop))));
    await this.#end();
    const words = { secret: this.#secret.size, sent: this.#sent.size };
    return { problems: [...this.#problems], words, trace: trace.lines };
  }

  /** Each person has a shared note and a private one. Everyone writes in a line of their own. */
  async #begin(): Promise<void> {
    for (const owner of this.#office.laptops) {
      for (const isMeant of [true, false]) {
        const title = this.#newWord(!isMeant);
        const text = `Ana\n\nBo\n\nChen\n\n#staff-${owner.name}${isMeant ? ' #work' : ''}`;
        const note = await this.#create(owner, title, text);
        this.#notes.push({ note, owner, isMeant, early: isMeant ? null : [title] });
      }
    }
    const way = this.#morning.pick(tagRestoreMethods);
    const owner = this.#morning.pick(this.#office.laptops);
    this.#office.trace.add(`${owner.name} meets: ${way}`);
    const returning = await ReturningTag.prepare(this.#office, way, owner, this.#newWord(true));
    await this.#office.time.delay(200);
    const { visit } = await this.#host.call('visits.create', { scope: { type: 'tag', tag: 'work' } });
    this.#readers = ['Mia', 'Noor'].map((name) => new Reader(this.#host, visit, name));
    for (const reader of this.#readers) reader.onMessage = (json) => this.#watch(json);
    // Noor does not open notes automatically, but periodically requests all of them.
    this.#readers[1]!.opensNotes = false;
    await Promise.all(this.#readers.map((reader) => reader.connect()));
    await this.#office.time.delay(200);
    await returning.play(this.#morning.pick([500, 3_000, 8_000]));
  }

  #watch(json: string): void {
    for (const word of json.match(wordPattern) ?? []) {
      this.#sent.add(word);
      if (!this.#secret.has(word) || this.#problems.has(`a visitor was sent ${word}`)) continue;
      this.#problems.add(`a visitor was sent ${word}`);
      this.#office.trace.add(`LEAK ${word}: ${json.slice(Math.max(0, json.indexOf(word) - 300)).slice(0, 400)}`);
    }
  }

  async #work(laptop: Laptop): Promise<void> {
    const steps = {
      'types a longer tag': (own: OwnedNote) => this.#typeLongerTag(own),
      'takes the tag away': (own: OwnedNote) => this.#takeTagAway(own),
      'starts anew': (own: OwnedNote) => this.#takeTagAway(own).then(() => this.#typeLongerTag(own)),
      shares: (own: OwnedNote) => this.#share(own),
      'renames and merges': (own: OwnedNote) => this.#renameAndMerge(own),
      copies: (own: OwnedNote) => this.#copy(own),
      'writes elsewhere': () => this.#write(laptop, this.#random.pick(this.#notes.slice(0, 6))),
    };
    for (let step = 0; step < stepsOfPerson; step++) {
      const own = this.#random.pick(this.#notes.filter(({ owner }) => owner === laptop));
      const [name, run] = this.#random.pick(Object.entries(steps));
      this.#office.trace.add(`${laptop.name} ${name}: note ${this.#notes.indexOf(own)}`);
      await run(own);
      if (laptop === this.#host && this.#random.chance(0.1)) await this.#restartHost();
      await this.#interrupt(laptop, 0.3);
    }
  }

  /** People can stop at any character. `chance` is the probability of pausing, sleeping or walking to another room. */
  async #interrupt(laptop: Laptop, chance: number): Promise<void> {
    if (!this.#random.chance(chance)) return;
    const kind = this.#random.pick(['pause', 'sleep', 'walk']);
    if (kind !== 'pause' && this.#random.chance(0.7)) this.#office.arrange(...this.#random.pick(rooms));
    if (kind === 'sleep') laptop.closeLid();
    await this.#office.time.delay(this.#random.pick([300, 2_000, 13_000]));
    if (kind === 'sleep') laptop.openLid();
    this.#probe();
  }

  #probe(): void {
    const noor = this.#readers[1]!;
    if (!this.#host.isAwake) return;
    const { note } = this.#random.pick(this.#notes);
    for (const call of [noor.call('notes.open', { note }), noor.call('search', { text: 'w', all: true })])
      call.catch(() => undefined);
  }

  async #restartHost(): Promise<void> {
    this.#host.crash();
    await this.#host.start();
    await Promise.all(this.#readers.map((reader) => reader.connect()));
    await this.#settled(this.#host);
  }

  async #write(laptop: Laptop, target: OwnedNote): Promise<void> {
    const typist = await this.#open(laptop, target);
    // A colleague cannot know that the owner has just taken the tag away.
    const word = this.#newWord(laptop === target.owner ? !target.isMeant : target.early !== null);
    if (laptop !== target.owner) target.early?.push(word);
    await typist.replace(new RegExp(`(?<=^${laptop.name})`, 'm'), ` ${word}`);
  }

  async #typeLongerTag(own: OwnedNote): Promise<void> {
    await this.#write(own.owner, own);
    const typist = await this.#open(own.owner, own);
    const ending = this.#random.pick(['shop', 's', '-life']);
    await typist.type(' #work');
    await this.#interrupt(own.owner, 0.7);
    await typist.type(ending);
    if (this.#random.chance(0.7)) return typist.type(' ');
    await typist.backspace(ending.length);
    await this.#interrupt(own.owner, 0.5);
    await typist.backspace(' #work'.length);
  }

  async #takeTagAway(own: OwnedNote): Promise<void> {
    const typist = await this.#open(own.owner, own);
    if (this.#random.chance(0.3)) await own.owner.call('tags.remove', { tag: 'work', notes: [own.note] });
    await this.#settled(own.owner);
    while (finishedTag.test(typist.window.text)) await typist.replace(finishedTag);
    own.isMeant = false;
    await this.#write(own.owner, own);
  }

  /** The person may first delete a word that visitors must not get. */
  async #share(own: OwnedNote): Promise<void> {
    const { owner, note } = own;
    const typist = await this.#open(owner, own);
    const ownLine = new RegExp(`(?<=^${owner.name}) w\\d+x`, 'm');
    if (!own.isMeant && ownLine.test(typist.window.text)) await typist.replace(ownLine);
    await this.#settled(owner);
    this.#mean(own, typist.window.text);
    if (this.#random.chance(0.5)) return void (await owner.call('tags.add', { tag: 'work', notes: [note] }));
    await typist.moveTo(typist.window.text.length);
    await typist.type(' #work ');
    if (this.#random.chance(0.3)) await owner.call('visits.shareNow', { notes: [note] });
  }

  /** The user declines every confirmation, so none of these steps may share anything. */
  async #renameAndMerge({ owner }: OwnedNote): Promise<void> {
    await this.#settled(owner);
    const tag = `staff-${owner.name}`;
    const to = this.#random.pick(['work', 'work/plans', 'workshop']);
    try {
      const { change } = await owner.call('tags.rename', { tag, to });
      await this.#interrupt(owner, 0.3);
      if (!(await this.#wouldShare(owner, { type: 'undo-tags', change }))) await owner.call('tags.undo', { change });
    } catch (error) {
      if (!(error instanceof MemberError) || error.code !== 'shares-more') throw error;
    }
  }

  async #copy(own: OwnedNote): Promise<void> {
    const { owner } = own;
    const { text } = (await this.#open(owner, own)).window;
    const title = this.#newWord(true);
    if (await this.#wouldShare(owner, { type: 'new-notes', notes: [{ title, text }] })) return;
    this.#notes.push({ note: await this.#create(owner, title, text), owner, isMeant: false, early: [title] });
  }

  /** Checks that visitors received every note meant for them. Otherwise, a host that sent nothing would pass. */
  async #end(): Promise<void> {
    const { time, laptops } = this.#office;
    await time.finish(Promise.all(laptops.map((laptop) => laptop.call('presence.show', { selection: null }))));
    await this.#office.gather();
    const meant = this.#notes.filter(({ isMeant }) => isMeant).map(({ note }) => note);
    const { listed } = this.#readers[0]!;
    const isComplete = (): boolean => listed.size === meant.length && meant.every((note) => listed.has(note));
    if (!(await time.until(isComplete, 25_000)))
      this.#problems.add('the list of a visitor differs from what was meant');
  }

  #mean(own: OwnedNote, text: string): void {
    for (const word of [...(text.match(wordPattern) ?? []), ...(own.early ?? [])]) this.#secret.delete(word);
    own.isMeant = true;
    own.early = null;
  }

  #newWord(isSecret: boolean): string {
    const word = `w${++this.#wordCount}x`;
    if (isSecret) this.#secret.add(word);
    return word;
  }

  async #wouldShare(laptop: Laptop, step: SharingStep): Promise<boolean> {
    return (await laptop.call('visits.preview', { step })).notes.length > 0;
  }

  async #create(laptop: Laptop, title: string, insert: string): Promise<string> {
    const { note } = await laptop.call('notes.create', { title, timeoutMs: 100 });
    await laptop.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert }] });
    return note;
  }

  #open(laptop: Laptop, { note }: OwnedNote): Promise<Typist> {
    return Typist.open(this.#office.time, laptop, note);
  }

  /** Resolves when the windows and the member have the same texts. */
  async #settled(laptop: Laptop): Promise<void> {
    do await this.#office.time.delay(50);
    while (!laptop.hasSettledWindows);
  }
}
