import { afterEach, describe, expect, it } from 'vitest';
import type { Laptop } from './support/laptop.ts';
import type { NoteWindow } from './support/note-window.ts';
import { Office } from './support/office.ts';

let office: Office;
let note: string;
afterEach(() => office.close());

const sentences = ['The bus goes.', 'Our camp is near.', 'Food is plain.', 'We return soon.', 'Nights are cold.'];
// prettier-ignore
const additions = [
  ' Drivers want everybody outside before sunrise because roadworks near Kassel usually cost another hour',
  ' Please pack warm jumpers and dry socks since evenings up there get surprisingly damp during summer too',
  ' Breakfast means porridge with apples while supper depends entirely upon whoever catches enough trout',
  ' Parents may wait at the station from four onwards unless somebody phones them about some longer delay',
  ' Blankets can be borrowed in our hut for a small deposit which you will receive back when they are clean',
];
const clusterOf = (laptop: Laptop) => laptop.member.status().cluster!;
const roomOf = (laptops: readonly Laptop[]): string => laptops.map(({ name }) => name.charAt(0)).join('');
const hasDraft = (laptop: Laptop): boolean =>
  laptop.member.lifecycle.requireCluster().parts.documents.local(note)!.hasDraft;

/** Each laptop keeps typing after its own sentence in a shared paragraph. The leader is listed first. */
class Typists {
  readonly laptops = [...office.laptops].sort(
    (a, b) => Number(clusterOf(b).role === 'leader') - Number(clusterOf(a).role === 'leader'),
  );
  readonly windows: NoteWindow[] = [];
  #keys = 0;

  static async open(laptops: number): Promise<Typists> {
    office = await Office.open({ laptops });
    note = await office.createNote(sentences.join(' '));
    const typists = new Typists();
    for (const [i, laptop] of typists.laptops.entries()) {
      const window = await office.time.finish(laptop.open(note));
      const at = window.text.indexOf(sentences[i]!) + sentences[i]!.length;
      window.replace({ from: at, to: at, insert: '' });
      typists.windows.push(window);
    }
    await typists.type(1_000);
    return typists;
  }

  typedBy(typist: number): string {
    return typist < this.windows.length ? additions[typist]!.slice(0, this.#keys) : '';
  }

  async type(durationMs: number, afterEachKey = (): void => undefined): Promise<void> {
    for (const endMs = office.time.nowMs + durationMs; office.time.nowMs < endMs; this.#keys++) {
      for (const [i, window] of this.windows.entries()) {
        window.type(additions[i]![this.#keys]!);
        await office.time.pass(Math.ceil(250 / this.windows.length));
      }
      afterEachKey();
    }
  }

  async expectExactText(): Promise<void> {
    const [shown] = await office.gather();
    expect(shown!.text).toBe(sentences.map((sentence, i) => sentence + this.typedBy(i)).join(' '));
  }
}

describe('slowness is not an outage', () => {
  it('CPU-starved laptops do not start a draft', async () => {
    const typists = await Typists.open(3);
    for (const [i, { hardware }] of typists.laptops.entries()) {
      const pauseMs = 1_350 + 250 * i;
      for (let atMs = 0; atMs < 16_000; atMs += pauseMs + 20) office.time.after(atMs, () => hardware.pause(pauseMs));
      hardware.syncMs = () => 30;
    }
    await typists.type(18_000, () => expect(typists.laptops.filter(hasDraft)).toHaveLength(0));
    await typists.expectExactText();
  });

  it('the status reports a slow group while an edit is overdue', async () => {
    const typists = await Typists.open(3);
    const follower = typists.laptops[1]!;
    for (const { hardware } of typists.laptops) hardware.syncMs = () => 2_500;
    await typists.type(4_000);
    expect([clusterOf(follower).slow, hasDraft(follower)]).toEqual([true, false]);
    for (const { hardware } of typists.laptops) hardware.syncMs = null;
    await typists.expectExactText();
    expect(clusterOf(follower).slow).toBeUndefined();
  });

  it('two prices typed during a four-second stall become a conflict', async () => {
    office = await Office.open({ laptops: 3 });
    note = await office.createNote('Price: 10');
    const [ana, bo] = await office.time.finish(Promise.all(office.laptops.map((laptop) => laptop.open(note))));
    office.arrange();
    await office.time.pass(2_000);
    ana!.replace({ from: 7, to: 9, insert: '15' });
    bo!.replace({ from: 7, to: 9, insert: '20' });
    await office.time.pass(2_500);
    expect((await office.gather())[0]!.text.match(/Price: \d+/g)!.sort()).toEqual(['Price: 15', 'Price: 20']);
  });

  it('but two laptops that really are partitioned soon start sharing a draft', async () => {
    const typists = await Typists.open(5);
    office.arrange(roomOf(typists.laptops.slice(0, 3)), roomOf(typists.laptops.slice(3)));
    await typists.type(2_000);
    const typed = typists.typedBy(3);
    await typists.type(5_000);
    expect(typists.windows[4]!.text).toContain(typed);
  });
});

describe('a leader whose fsyncs take a second', () => {
  it.each([
    ['hands over to a faster laptop', 1, 1],
    ['remains leader if all disks are equally slow', 3, 0],
  ])('%s', async (_name, slowDisks, elections) => {
    const typists = await Typists.open(3);
    const leader = typists.laptops[0]!;
    const { term } = clusterOf(leader);
    for (const { hardware } of typists.laptops.slice(0, slowDisks)) hardware.syncMs = () => 1_000;
    await typists.type(15_000);
    expect(clusterOf(leader).term - term).toBe(elections);
    await typists.expectExactText();
  });
});

it('a pair that reconnects while everyone is typing in one paragraph gets priority for its merge', async () => {
  const typists = await Typists.open(5);
  office.arrange(roomOf(typists.laptops.slice(0, 3)), roomOf(typists.laptops.slice(3)));
  await typists.type(9_000);
  for (const { hardware } of typists.laptops) hardware.syncMs = () => 100;
  office.arrange('ABCDE');
  await typists.type(8_000);
  expect(typists.laptops.filter(hasDraft)).toHaveLength(0);
  await typists.expectExactText();
});
