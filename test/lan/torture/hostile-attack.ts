import { randomBytes } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { joinFrames } from '../../../src/network/transport/framing.ts';
import { protocols } from '../../../src/network/protocols.ts';
import { asLogIndex, asMemberId } from '../../../src/raft/types.ts';
import {
  addressOf,
  everyoneVotes,
  idOf,
  joinAt,
  Laptops,
  leaderOf,
  type MemberProcess,
} from '../../support/members/harness.ts';
import { HostileMember } from '../../support/members/hostile-member.ts';
import { expectSameNotes, writeNote } from '../../support/members/notes.ts';
import { seededRandom } from '../../support/seeded-random.ts';
import { Clients } from '../support/clients.ts';
import { forgedMark, HostileDrafts, type AttackedNotes } from './hostile-drafts.ts';
import { HostileFrames } from './hostile-frames.ts';
import { HostileValues } from './hostile-values.ts';
import { throwIfCrashed } from '../../support/process-watch.ts';

export interface AttackOptions {
  readonly seed: number;
  readonly totalMs: number;
  readonly roundMs: number;
  /** One honest member is frozen for this long in each round, so that the others have no majority and share drafts. */
  readonly leaderlessMs: number;
}

export interface AttackStats {
  readonly rounds: number;
  readonly frames: number;
  readonly committed: number;
  /** The longest time from removing the hostile member until every honest laptop had committed a command. */
  readonly longestWithoutLeaderMs: number;
  /**
   * The same, but for a client's line. After an election, the line may be in a draft, which is only merged once typing
   * pauses.
   */
  readonly longestWithoutLineMs: number;
  /** Rounds in which the removal failed until the hostile member stopped sending. */
  readonly removedAfterSilence: number;
}

const framesPerSecond = 100;
/** The fraction of frames that are accompanied by a hostile draft message. */
const draftShare = 0.5;
/** How long the honest members retry the removal. After that, the hostile member goes silent, as if unplugged. */
const removalMs = 15_000;
/** How long the attack continues after the removal. */
const afterRemovalMs = 2_000;
const checkMs = 250;

/**
 * Lets a hostile member attack three honest ones while clients write. In each round, the hostile member joins, attacks,
 * and is removed during its attack.
 *
 * @throws if an honest member exits or leaves the cluster, if an acknowledged line is lost, or if a false draft has a lasting effect
 */
export async function attackHonestMembers(
  { seed, totalMs, roundMs, leaderlessMs }: AttackOptions,
  log: (line: string) => void,
): Promise<AttackStats> {
  const random = seededRandom(seed);
  const laptops = new Laptops();
  let rounds = 0;
  let frames = 0;
  let committed = 0;
  let removedAfterSilence = 0;
  let longestWithoutLeaderMs = 0;
  let longestWithoutLineMs = 0;
  try {
    const honest = await laptops.cluster('Ana', 'Bo', 'Chen');
    const honestLaptops = honest.map((member) => ({ name: member.options.name, member }));
    for (const endMs = performance.now() + totalMs; performance.now() < endMs;) {
      rounds += 1;
      const mallory = await laptops.start({ name: 'Mallory' });
      await joinAt(await leaderOf(honest), mallory);
      await everyoneVotes([...honest, mallory]);
      const clients = await Clients.start(honestLaptops, seed + rounds);
      await clients.commitMore(1);
      const target = await writeNote(honest[0]!, 'Target', 'before the attack\n');
      const attack = await Attack.begin(mallory, honest, random, { target, written: clients.note });
      if (leaderlessMs > 0) {
        await whileHealthy(honest, writeWithoutMajority(honest, rounds, target, leaderlessMs));
        await whileHealthy(honest, delay(leaderlessMs / 2));
      }
      attack.sendsOnlyDrafts = false;
      await whileHealthy(honest, delay(roundMs - 1.5 * leaderlessMs));
      if (!(await attack.remove(removalMs))) {
        removedAfterSilence += 1;
        attack.stopSending();
        if (!(await attack.remove(2 * removalMs))) throw new Error('the hostile member could not be removed');
      }
      const [withoutLeaderMs, withoutLineMs] = await Promise.all([
        timeWhileHealthy(honest, commitEverywhere(honest)),
        timeWhileHealthy(honest, clients.commitMore(1)),
      ]);
      longestWithoutLeaderMs = Math.max(longestWithoutLeaderMs, withoutLeaderMs);
      longestWithoutLineMs = Math.max(longestWithoutLineMs, withoutLineMs);
      await whileHealthy(honest, delay(afterRemovalMs));
      await attack.end();
      // Forged lines are not violations, because any member is allowed to add text.
      const violations = (await clients.stop(honestLaptops)).filter(
        (each) => each.type !== 'unknown-line' || !each.line.startsWith(forgedMark),
      );
      if (violations.length > 0) throw new Error(JSON.stringify(violations.slice(0, 20)));
      await expectWritable(honest, target);
      frames += attack.frames;
      committed += clients.committed;
      log(
        `round ${rounds}: ${attack.frames} frames, ${attack.drafts} drafts, ${clients.committed} lines, leader after ${withoutLeaderMs} ms, lines after ${withoutLineMs} ms`,
      );
    }
    return { rounds, frames, committed, longestWithoutLeaderMs, longestWithoutLineMs, removedAfterSilence };
  } finally {
    await laptops.close();
  }
}

/** Freezes one member. The hostile member acknowledges nothing, so the two others write into a draft of the note. */
async function writeWithoutMajority(
  honest: readonly MemberProcess[],
  round: number,
  note: string,
  ms: number,
): Promise<void> {
  const frozen = honest[round % honest.length]!;
  frozen.child.kill('SIGSTOP');
  try {
    for (const endMs = performance.now() + ms; performance.now() < endMs; await delay(checkMs))
      for (const member of honest)
        if (member !== frozen)
          await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'apart\n' }] });
  } finally {
    frozen.child.kill('SIGCONT');
  }
}

/** Throws unless each member can commit a line to the note, and then sees everyone else's. */
async function expectWritable(honest: readonly MemberProcess[], note: string): Promise<void> {
  const lines = honest.map(({ options }) => `${options.name} afterwards\n`);
  for (const [at, member] of honest.entries())
    await member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: lines[at]! }], committed: true });
  for (const member of honest) {
    const { text } = await member.call('notes.read', { note, linearizable: true, local: true });
    if (!lines.every((line) => text.includes(line)))
      throw new Error(
        `${member.options.name} lacks a line in the attacked note: ${JSON.stringify(text.slice(0, 300))}`,
      );
  }
  await expectSameNotes(honest);
}

async function commitEverywhere(honest: readonly MemberProcess[]): Promise<void> {
  await Promise.all(
    honest.map((member) =>
      member.call('registers.set', { name: 'after the removal', value: '', timeoutMs: removalMs }),
    ),
  );
}

/** Returns the milliseconds that `work` takes. */
async function timeWhileHealthy(honest: readonly MemberProcess[], work: Promise<unknown>): Promise<number> {
  const startedMs = performance.now();
  await whileHealthy(honest, work);
  return Math.round(performance.now() - startedMs);
}

/** Waits for `work`. Throws as soon as an honest member exits or leaves the cluster. */
async function whileHealthy(honest: readonly MemberProcess[], work: Promise<unknown>): Promise<void> {
  let isDone = false;
  const done = work.finally(() => (isDone = true));
  done.catch(() => undefined); // awaited below
  while (!isDone) {
    throwIfCrashed();
    for (const { status, options } of honest) {
      if (status.phase.type !== 'member') throw new Error(`${options.name} left the cluster: ${status.phase.type}`);
    }
    await Promise.race([done, delay(checkMs)]);
  }
  await done;
}

class Attack {
  readonly #hostile: HostileMember;
  readonly #honest: readonly MemberProcess[];
  readonly #random: () => number;
  readonly #frames: HostileFrames;
  readonly #drafts: HostileDrafts;
  readonly #done: Promise<void>;
  readonly #connecting = new Set<MemberProcess>();
  #isSilent = false;
  #isOver = false;
  /** Other frames often close the stream, and an attack on drafts needs it to stay open. */
  sendsOnlyDrafts = true;
  frames = 0;
  drafts = 0;

  private constructor(
    hostile: HostileMember,
    honest: readonly MemberProcess[],
    random: () => number,
    notes: AttackedNotes,
  ) {
    this.#hostile = hostile;
    this.#honest = honest;
    this.#random = random;
    const values = new HostileValues(random);
    this.#drafts = new HostileDrafts(values, hostile.self, notes);
    this.#frames = new HostileFrames(values, hostile.self, this.#drafts);
    this.#done = this.#attack();
  }

  static async begin(
    mallory: MemberProcess,
    honest: readonly MemberProcess[],
    random: () => number,
    notes: AttackedNotes,
  ): Promise<Attack> {
    return new Attack(await HostileMember.takeOver(mallory, honest), honest, random, notes);
  }

  /** Retries the removal at random honest members. Returns false if it fails for `withinMs`. */
  async remove(withinMs: number): Promise<boolean> {
    for (const endMs = performance.now() + withinMs; performance.now() < endMs; await delay(100)) {
      const by = this.#honest[Math.floor(this.#random() * this.#honest.length)];
      const removed = by?.call('remove', { members: [this.#hostile.self], timeoutMs: 5_000 });
      const isDone = await removed?.then(
        () => true,
        (error: unknown) => (error as { code?: string }).code === 'unknown-member',
      );
      if (isDone === true) return true;
    }
    return false;
  }

  stopSending(): void {
    this.#isSilent = true;
  }

  async end(): Promise<void> {
    this.#isOver = true;
    await this.#done;
    await this.#hostile.stop();
  }

  async #attack(): Promise<void> {
    while (!this.#isOver) {
      await delay(1_000 / framesPerSecond);
      const victim = this.#honest[Math.floor(this.#random() * this.#honest.length)];
      if (victim === undefined || this.#isSilent) continue;
      const { term = 0, lastIndex = 0 } = victim.status.cluster ?? {};
      const members = this.#honest.map((each) => asMemberId(idOf(each)));
      if (this.#random() < draftShare) this.#sendDraft(victim);
      if (this.sendsOnlyDrafts) continue;
      const frame = this.#frames.next({ term, lastIndex, members });
      if (this.#hostile.say(victim, frame)) this.frames += 1;
      else this.#reconnect(victim);
      if (this.#random() < 0.02) await this.#sendGarbage(victim, frame);
      const isRemoved = this.#random() < 0.3;
      this.#hostile.membership = isRemoved
        ? { type: 'removed', by: 'Ana', atMs: 0, index: asLogIndex(lastIndex + 1) }
        : { type: 'member' };
    }
  }

  #sendDraft(victim: MemberProcess): void {
    for (const { from, frame } of this.#hostile.heard.splice(0)) {
      this.#drafts.heard(frame);
      // The link for drafts opens when both sides have offered it.
      const sender = this.#honest.find((each) => idOf(each) === from);
      if (sender !== undefined && frame.type === 'condition' && frame.takesDrafts === true)
        this.#hostile.say(sender, frame);
    }
    const frames = this.#drafts.next(asMemberId(idOf(victim)), !this.sendsOnlyDrafts && this.#random() < 0.1);
    if (frames.every((frame) => this.#hostile.say(victim, frame))) this.drafts += 1;
    else this.#reconnect(victim);
  }

  /** Members close the connection after an unreadable frame. */
  #reconnect(victim: MemberProcess): void {
    if (this.#connecting.has(victim)) return;
    this.#connecting.add(victim);
    const connected = this.#hostile.connect(victim).catch(() => undefined);
    void connected.finally(() => this.#connecting.delete(victim));
  }

  /** Sends a frame and random bytes on a random protocol, including those that are open to non-members. */
  async #sendGarbage(victim: MemberProcess, frame: Uint8Array): Promise<void> {
    const names = Object.values(protocols);
    const protocol = names[Math.floor(this.#random() * names.length)] ?? protocols.hello;
    try {
      const signal = AbortSignal.timeout(1_000);
      const stream = await (await this.#hostile.peer.connect(addressOf(victim))).newStream(protocol, { signal });
      stream.send(joinFrames([frame, new Uint8Array(randomBytes(50))]));
      await stream.close({ signal });
    } catch {
      // The victim closed the stream.
    }
  }
}
