import assert from 'node:assert';
import type { NoteSession } from '../../../src/sync/session/note-session.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { languages, ProseTypist } from '../stalls/prose-typist.ts';
import type { Laptop } from '../support/laptop.ts';
import { Office } from '../support/office.ts';
import { loads } from './loads.ts';
import { RadioNetwork } from './radio-network.ts';
import { idealRadio } from './radio.ts';

export interface ClassRun {
  readonly laptops: number;
  readonly load: keyof typeof loads;
  readonly seed: number;
  readonly language: keyof typeof languages;
  /** Whether each typist has their own line, or their own sentence in a shared paragraph. */
  readonly layout: 'lines' | 'paragraph';
  /** Whether every laptop has the live view open. */
  readonly isWatched: boolean;
  readonly loadMs?: number;
}

export interface ClassResult {
  readonly text: string;
  readonly wanted: string;
  /** Whether the note has a conflict or a merge warning. */
  readonly isMarked: boolean;
  readonly elections: number;
  /** The time from the end of the load until everything typed during it is committed. */
  readonly recoveryMs: number;
  /** The longest time for which a laptop had both a draft and a leader. */
  readonly longestMergeMs: number;
  readonly packetsPerSecond: number;
}

// prettier-ignore
const sentences = {
  English: ['The bus goes at six.', 'Our camp is by a lake.', 'Food is plain.', 'We return on Sunday.', 'Nights are cold.', 'Boats cost extra.', 'Tents are shared.', 'Phones stay home.', 'Rain is likely.', 'Parents may call.', 'That is all.'],
  Chinese: ['六点出发。', '营地靠山。', '饭很简单。', '周日回来。', '夜里很冷。', '船票另算。', '两人一间。', '手机留家。', '可能有风。', '家长可来。', '就是这些。'],
};
const maxTypists = 10;
const calmMs = 2_500;
const typingOnMs = 3_000;
const usualSyncMs = 5;

/**
 * Up to ten people type in one note before, during and after a load, with typos, Backspace and Enter. Everyone else
 * reads.
 */
export async function playClass(run: ClassRun): Promise<ClassResult> {
  const office = await Office.open({ laptops: run.laptops, seed: run.seed, network: RadioNetwork });
  const { network } = office;
  assert(network instanceof RadioNetwork);
  try {
    return await new Lesson(office, network, run).play();
  } finally {
    network.restoreTimers();
    await office.close();
  }
}

class Lesson {
  readonly #office: Office;
  readonly #network: RadioNetwork;
  readonly #run: ClassRun;
  readonly #random: Random;
  readonly #typists = new Map<Laptop, ProseTypist>();
  readonly #mergingSinceMs = new Map<Laptop, number>();
  #longestMergeMs = 0;
  #note = '';

  constructor(office: Office, network: RadioNetwork, run: ClassRun) {
    this.#office = office;
    this.#network = network;
    this.#run = run;
    this.#random = new Random(run.seed);
    this.#network.isUrgent = (name) => raftOf(office.laptops.find((each) => each.name === name)!).role !== 'follower';
  }

  async play(): Promise<ClassResult> {
    const office = this.#office;
    const { radio } = this.#network;
    const { load, loadMs = 16_000 } = this.#run;
    const { time, laptops } = office;
    this.#relax();
    await this.#openNote();
    await this.#pass(calmMs, 'typing');

    const leader = laptops.find((laptop) => raftOf(laptop).role === 'leader')!;
    const firstTerm = raftOf(leader).term;
    const firstPacket = radio.packets;
    const endMs = time.nowMs + loadMs;
    radio.conditions = { ...idealRadio, ...loads[load]({ time, laptops, leader, random: this.#random.fork(), endMs }) };
    await this.#pass(loadMs, 'typing');
    const packetsPerSecond = Math.round((1_000 * (radio.packets - firstPacket)) / loadMs);
    this.#relax();

    const sessions = [...this.#typists.keys()].map(
      (laptop) => partsOf(laptop).documents.local(this.#note) as NoteSession,
    );
    const typedUnderLoad = sessions.map(({ accepted }) => accepted);
    const isThrough = (): boolean => sessions.every(({ settledCount }, i) => settledCount >= typedUnderLoad[i]!);
    await this.#pass(typingOnMs, 'typing', isThrough);
    await this.#pass(60_000, 'resting', isThrough);
    const recoveryMs = time.nowMs - endMs;
    await this.#pass(typingOnMs - recoveryMs, 'typing');

    const { text } = (await office.gather())[0]!;
    return {
      text,
      wanted: this.#noteWith([...this.#typists.values()].map(({ typed }) => typed)),
      isMarked: /^> /m.test(text) || office.warningsIn(this.#note).length > 0,
      elections: raftOf(leader).term - firstTerm,
      recoveryMs,
      longestMergeMs: this.#longestMergeMs,
      packetsPerSecond,
    };
  }

  #noteWith(added: readonly string[]): string {
    const { language, layout } = this.#run;
    // Enter consumes the space after the cursor.
    const ending = (typed = ''): string => {
      if (layout === 'lines') return `${typed}\n`;
      return typed.includes('\n') ? typed : typed + languages[language].space;
    };
    return `Trip\n\n${sentences[language].map((sentence, i) => sentence + ending(added[i])).join('')}\n\nEnd\n`;
  }

  async #openNote(): Promise<void> {
    const { time, laptops } = this.#office;
    const { language, isWatched } = this.#run;
    const note = (this.#note = await this.#office.createNote(this.#noteWith([])));
    for (const laptop of laptops.slice(0, -maxTypists)) {
      const { epoch, version } = await time.finish(laptop.call('notes.open', { note }));
      await time.finish(laptop.call('presence.show', { selection: { note, epoch, version, anchor: 0, head: 0 } }));
    }
    for (const [i, laptop] of laptops.slice(-maxTypists).entries()) {
      const window = await time.finish(laptop.open(note));
      this.#typists.set(
        laptop,
        new ProseTypist(window, sentences[language][i]!, languages[language], this.#random.fork()),
      );
    }
    if (isWatched)
      for (const laptop of laptops)
        await time.finish(laptop.call('subscribe', { topics: ['document', 'notice', 'trace'] }));
    await time.pass(5_000);
  }

  #relax(): void {
    this.#network.radio.conditions = idealRadio;
    for (const { hardware } of this.#office.laptops)
      Object.assign(hardware, { throttle: 1, syncMs: () => usualSyncMs });
  }

  async #pass(durationMs: number, people: 'typing' | 'resting', isDone = () => false): Promise<void> {
    const { time } = this.#office;
    for (const endMs = time.nowMs + durationMs; time.nowMs < endMs && !isDone();) {
      for (const [laptop, typist] of this.#typists) {
        if (people === 'typing') this.#goOn(laptop, typist);
        this.#watchMerge(laptop);
      }
      await time.pass(1 + this.#random.below(30));
    }
  }

  #goOn(laptop: Laptop, typist: ProseTypist): void {
    const { time } = this.#office;
    const { typed, window } = typist;
    typist.goOn(time.nowMs);
    if (typist.typed === typed) return;
    time.after(100, () => {
      const { selection } = window.session;
      if (selection) void laptop.call('presence.show', { selection });
    });
  }

  #watchMerge(laptop: Laptop): void {
    const { nowMs } = this.#office.time;
    const isMerging = partsOf(laptop).documents.local(this.#note)!.hasDraft && raftOf(laptop).leader !== null;
    if (!isMerging) this.#mergingSinceMs.set(laptop, nowMs);
    this.#longestMergeMs = Math.max(this.#longestMergeMs, nowMs - this.#mergingSinceMs.get(laptop)!);
  }
}

const partsOf = (laptop: Laptop) => laptop.member.lifecycle.requireCluster().parts;
const raftOf = (laptop: Laptop) => partsOf(laptop).consensus.status();
