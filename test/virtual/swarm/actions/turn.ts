import { crc32 } from 'node:zlib';
import type { Method, Params, Results } from '../../../../src/api/contract.ts';
import { Random } from '../../../../src/simulation/shared/random.ts';
import type { Laptop } from '../../support/laptop.ts';
import type { Attempt, Ledger } from '../model/ledger.ts';
import { isMember } from '../model/member-state.ts';
import { randomWord } from '../model/words.ts';
import { Skip, type World } from '../model/world.ts';

export type Action = (turn: Turn) => Promise<unknown>;
export type Actions = Readonly<Record<string, Action>>;

interface TurnStep {
  readonly id: number;
  readonly action: string;
  readonly seed: number;
}

/**
 * One step taken by one person. Its random choices depend only on its own seed, so they mostly stay the same when
 * shrinking removes other steps.
 */
export class Turn {
  readonly world: World;
  readonly ledger: Ledger;
  readonly step: TurnStep;
  readonly random: Random;
  laptop: Laptop;
  readonly #words = new Set<string>();

  constructor(world: World, step: TurnStep, laptop: Laptop) {
    this.world = world;
    this.ledger = world.ledger;
    this.step = step;
    this.random = new Random(step.seed);
    this.laptop = laptop;
  }

  newWord(): string {
    const word = randomWord(this.random, this.step.id);
    if (this.#words.has(word)) return this.newWord();
    this.#words.add(word);
    return word;
  }

  async call<M extends Method>(method: M, params: Params<M>, laptop = this.laptop): Promise<Results[M]> {
    const result = await laptop.call(method, params);
    this.world.succeededMethods.add(method);
    return result;
  }

  say(details = ''): void {
    this.world.log(`${this.laptop.name}: ${this.step.action} ${details}  [${this.step.id}]`);
  }

  /** Returns an attempt for the ledger, which counts as acknowledged once `work` has succeeded. */
  attempt(work: Promise<unknown>, note = ''): Attempt {
    const attempt = this.#newAttempt(note);
    this.world.begin(
      `step ${this.step.id}`,
      work.then(() => (attempt.isAcknowledged = true)),
    );
    return attempt;
  }

  /** Records a bulk edit. It wins over a concurrent deletion, but promises nothing, because it may skip any note. */
  mayEdit(notes: readonly string[]): void {
    for (const note of notes) this.ledger.assigns(this.#newAttempt(note), 'exists', true);
  }

  /**
   * Picks an item by rendezvous hashing, so that the choice is stable when other items come or go. Skips the step if
   * there are none.
   */
  choose<Choice>(items: readonly Choice[], keyOf: (item: Choice) => string): Choice {
    if (items.length === 0) throw new Skip();
    const rank = (item: Choice): number => new Random(crc32(keyOf(item)) + this.step.seed).next();
    return items.reduce((best, item) => (rank(item) > rank(best) ? item : best));
  }

  chooseLaptop(fits: (laptop: Laptop) => boolean): Laptop {
    return this.choose(this.world.laptops.filter(fits), ({ name }) => name);
  }

  /** Hands the step to a member that is able to take it. Used for steps that would otherwise rarely be possible. */
  passTo(isAble: (laptop: Laptop) => boolean): void {
    this.laptop = this.chooseLaptop((laptop) => isMember(laptop) && !this.world.occupied.has(laptop) && isAble(laptop));
  }

  /** Keeps the person from starting other steps until `work` is done. */
  async occupiedWith(work: Promise<unknown>): Promise<void> {
    this.world.occupied.add(this.laptop);
    await work.finally(() => this.world.occupied.delete(this.laptop));
  }

  #newAttempt(note: string): Attempt {
    return { by: this.laptop, note, round: this.ledger.round, atMs: this.world.time.nowMs, isAcknowledged: false };
  }
}
