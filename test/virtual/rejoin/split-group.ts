import { onTestFinished } from 'vitest';
import type { Method, Params, Results } from '../../../src/api/contract.ts';
import { GreetingEndpoint } from '../support/greeting-endpoint.ts';
import type { Laptop } from '../support/laptop.ts';
import { Office, type OfficeOptions } from '../support/office.ts';

const mergeBasesPath = '/data/snapshots/merge-bases';

/** An office whose laptops recover and rejoin. Each method advances virtual time until it is done. */
export class SplitGroup {
  readonly office: Office;

  static async open(options: OfficeOptions): Promise<SplitGroup> {
    const office = await Office.open({ endpoint: GreetingEndpoint, ...options });
    onTestFinished(() => office.close());
    return new SplitGroup(office);
  }

  private constructor(office: Office) {
    this.office = office;
  }

  get laptops() {
    return this.office.laptops as [Laptop, Laptop, Laptop, Laptop, Laptop];
  }

  addLaptop(): Promise<Laptop> {
    return this.office.addLaptop(GreetingEndpoint);
  }

  call<M extends Method>(laptop: Laptop, method: M, params: Params<M>): Promise<Results[M]> {
    return this.office.time.finish(laptop.call(method, params));
  }

  /** Like `Office.arrange`, but also waits until all laptops have noticed. */
  async arrange(...rooms: string[]): Promise<void> {
    this.office.arrange(...rooms);
    await this.office.time.pass(15_000);
  }

  async until(what: string, holds: () => boolean, stepMs = 100): Promise<void> {
    const { time, laptops } = this.office;
    for (const endMs = time.nowMs + 120_000; !holds(); await time.pass(stepMs)) {
      const [halt] = laptops.flatMap(({ halts }) => halts);
      if (halt !== undefined) throw halt;
      if (time.nowMs > endMs) throw new Error(`Timed out: ${what}`);
    }
  }

  /** Makes a call, and stops as soon as `witness` has logged its entry. The call itself may never be answered. */
  async untilLogged(witness: Laptop, call: () => Promise<unknown>): Promise<void> {
    const { consensus } = witness.member.lifecycle.requireCluster().parts;
    const { lastIndex } = consensus.status();
    call().catch(() => undefined);
    await this.until(`${witness.name} has the entry`, () => consensus.status().lastIndex > lastIndex, 1);
  }

  async recover(laptop: Laptop): Promise<void> {
    await this.call(laptop, 'recover', { clusterName: 'Office', lost: [] });
    await this.until('the recovery is logged', () => clusterOf(laptop).recovery !== null);
  }

  async beginRejoin(laptop: Laptop): Promise<void> {
    await this.until(`${laptop.name} sees another epoch`, () => clusterOf(laptop).elsewhere.length > 0);
    await this.call(laptop, 'rejoin', { epoch: clusterOf(laptop).elsewhere[0]!.epoch });
  }

  async rejoined(laptop: Laptop): Promise<void> {
    await this.until(
      `${laptop.name} is back`,
      () => phaseOf(laptop) === 'member' && laptop.member.status().waitingEdits === 0,
    );
    await this.office.time.pass(1_000);
  }

  async rejoin(laptop: Laptop): Promise<void> {
    await this.beginRejoin(laptop);
    await this.rejoined(laptop);
  }

  async read(laptop: Laptop, note: string): Promise<string> {
    return (await this.call(laptop, 'notes.read', { note, local: true })).text;
  }

  async replace(laptop: Laptop, note: string, old: string, insert: string): Promise<void> {
    const from = (await this.read(laptop, note)).indexOf(old);
    await this.call(laptop, 'notes.edit', { note, splices: [{ from, to: from + old.length, insert }] });
    await this.office.time.pass(200);
  }

  /** Deletes a note, and erases everything in the bin, whoever wrote it. */
  async purge(laptop: Laptop, note: string): Promise<void> {
    await this.call(laptop, 'notes.delete', { note });
    const { notes } = await this.call(laptop, 'bin.list', {});
    await this.call(laptop, 'bin.erase', { notes: notes.map((line) => line.note) });
  }

  /** Empties the bin, and waits until the purge has dropped the log and all older snapshots. */
  async compact(laptop: Laptop): Promise<void> {
    await this.purge(laptop, await this.create(laptop, 'Scrap', ''));
    await this.office.time.pass(6_000);
  }

  /** Restarts a laptop without its saved merge bases, which release 0.7 did not keep. */
  loseMergeBases(laptop: Laptop): Promise<void> {
    return this.restart(laptop, () => laptop.disk.removeTree(mergeBasesPath));
  }

  async restart(laptop: Laptop, changeFiles?: () => Promise<void>): Promise<void> {
    laptop.crash();
    await changeFiles?.();
    await this.office.time.finish(laptop.start());
    await this.office.time.pass(3_000);
  }

  async lead(laptop: Laptop): Promise<void> {
    if (clusterOf(laptop).role !== 'leader') await this.call(laptop, 'handOver', { to: laptop.member.self });
    await this.office.time.pass(2_000);
  }

  async create(laptop: Laptop, title: string, text: string): Promise<string> {
    const { note } = await this.call(laptop, 'notes.create', { title });
    if (text !== '') await this.replace(laptop, note, '', text);
    return note;
  }

  async remove(laptop: Laptop, removed: Laptop): Promise<void> {
    await this.call(laptop, 'remove', { members: [removed.member.self] });
  }

  /** The recovered texts on one laptop. */
  async recovered({ member: { recoveredTexts } }: Laptop): Promise<string[]> {
    const texts = recoveredTexts.list().map(({ id }) => recoveredTexts.read(id));
    return (await this.office.time.finish(Promise.all(texts))).sort();
  }

  /** The titles of the recovered texts on all laptops. */
  copies(): string[] {
    return this.laptops.flatMap(({ member }) => member.recoveredTexts.list().map(({ title }) => title));
  }
}

export const mergeBasesOn = ({ disk }: Laptop) => disk.paths().filter((path) => path.startsWith(`${mergeBasesPath}/`));
export const phaseOf = (laptop: Laptop) => laptop.member.lifecycle.phase().type;
export const clusterOf = (laptop: Laptop) => laptop.member.status().cluster!;
export const notesOn = (laptop: Laptop) => laptop.member.lifecycle.cluster!.parts.notes;
export const textsOn = (laptop: Laptop) =>
  notesOn(laptop)
    .texts()
    .map(({ text }) => text.toString())
    .sort();
export const binOn = (laptop: Laptop) =>
  notesOn(laptop)
    .deletedNotes()
    .map(({ note }) => notesOn(laptop).inBin(note)!.note.text.toString())
    .sort();
export const membersOn = (laptop: Laptop) =>
  clusterOf(laptop)
    .members.map(({ name }) => name)
    .sort();
