import { isConflictHeading, keepVersion, conflictAt } from '../../../src/text/second-version.ts';
import type { Laptop } from '../support/laptop.ts';
import type { Office } from '../support/office.ts';

export const tagRestoreMethods = ['warning', 'two versions', 'history', 'bin'] as const;
type WayBack = (typeof tagRestoreMethods)[number];

/** After a shorter outage, edits would merge by position. */
const offlineMs = 8_000;
const offer = 'We offer 12,000 for the tents #work';

/**
 * A note has lost `#work` and gained a secret. The tag then comes back without anyone typing it. No method advances
 * time.
 */
export class ReturningTag {
  readonly note: string;
  readonly #office: Office;
  readonly #way: WayBack;
  readonly #owner: Laptop;

  /** Call this before creating the link. A colleague who has edited the old text stays offline until `meet`. */
  static async prepare(office: Office, way: WayBack, owner: Laptop, secret: string): Promise<ReturningTag> {
    const [, bo, chen] = office.laptops as [Laptop, Laptop, Laptop];
    const colleague = owner === bo ? chen : bo;
    const { note } = await owner.call('notes.create', { title: 'Tender' });
    const scene = new ReturningTag(office, way, owner, note);
    await owner.call('notes.append', { note, text: `${offer}\n\nEnd`, committed: true });
    await colleague.call('notes.read', { note, linearizable: true });
    if (way !== 'history') {
      office.arrange(colleague === bo ? 'AC' : 'AB');
      await office.time.delay(offlineMs);
      await scene.#replace(colleague, '12,000', '13,000');
    }
    if (way === 'history') await owner.call('tags.remove', { tag: 'work', notes: [note] });
    if (way === 'warning') await scene.#replace(owner, 'tents #work', 'boats #staff');
    if (way === 'two versions') await scene.#replace(owner, offer, 'We offer 11,000 for the tents');
    await owner.call('notes.append', { note, text: secret, committed: true });
    if (way === 'bin') await owner.call('notes.delete', { note });
    await office.laptops[0]!.call('notes.list', { linearizable: true });
    return scene;
  }

  private constructor(office: Office, way: WayBack, owner: Laptop, note: string) {
    this.#office = office;
    this.#way = way;
    this.#owner = owner;
    this.note = note;
  }

  /** Resolves once the owner has the colleague's change. */
  async meet(): Promise<void> {
    await this.#office.time.delay(offlineMs);
    this.#office.arrange('ABC');
    await this.#until(async () => (await this.#textOn(this.#owner).catch(() => '')).includes('13,000'));
  }

  /** The owner notices the tag after `noticeMs`, and removes it. Nobody notices a note that is back from the bin. */
  async play(noticeMs: number): Promise<void> {
    if (this.#way === 'history') return this.#restoreAndUndo();
    await this.meet();
    if (this.#way === 'bin') return;
    await (this.#way === 'warning' ? this.takeOldSide() : this.#keepOldVersion());
    await this.#office.time.delay(noticeMs);
    await this.#owner.call('tags.remove', { tag: 'work', notes: [this.note] });
  }

  async takeOldSide(): Promise<void> {
    const { note } = this;
    const { doubt: warning, sides } = await this.#until(
      async () => (await this.#owner.call('doubts.list', { note })).doubts[0],
    );
    await this.#owner.call('doubts.settle', { note, doubt: warning, take: sides[0].text?.includes('#work') ? 0 : 1 });
  }

  async #keepOldVersion(): Promise<void> {
    const window = await this.#owner.open(this.note);
    const { doc } = window.state;
    const versions = conflictAt(doc, doc.line(doc.toJSON().findIndex(isConflictHeading) + 1))!;
    window.replace(keepVersion(versions, window.text.indexOf('13,000') < versions.firstTo ? 'first' : 'second'));
  }

  /** Visitors may get the old version, but not the text before or after it. */
  async #restoreAndUndo(): Promise<void> {
    const { note } = this;
    const { versions } = await this.#owner.call('history.list', { note });
    for (const { index } of [versions.at(-1)!, versions[0]!]) {
      await this.#owner.call('history.restore', { note, index });
      await this.#office.time.delay(500);
    }
  }

  async #replace(laptop: Laptop, old: string, insert: string): Promise<void> {
    const from = (await this.#textOn(laptop)).indexOf(old);
    await laptop.call('notes.edit', { note: this.note, splices: [{ from, to: from + old.length, insert }] });
  }

  async #textOn(laptop: Laptop): Promise<string> {
    return (await laptop.call('notes.read', { note: this.note, local: true })).text;
  }

  async #until<Value>(read: () => Promise<Value>): Promise<NonNullable<Value>> {
    for (let attempt = 0; attempt < 200; attempt++) {
      const value = await read();
      if (value) return value;
      await this.#office.time.delay(300);
    }
    throw new Error(`The scene with the ${this.#way} is stuck: ${JSON.stringify(await this.#textOn(this.#owner))}`);
  }
}
