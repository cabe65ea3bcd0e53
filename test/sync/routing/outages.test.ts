import { describe, expect, it } from 'vitest';
import { LocalWriter } from '../../../src/sync/drafts/local-writer.ts';
import { note } from '../../notes/support/commands.ts';
import { Office, type OfficeOptions } from './support/office.ts';
import type { TestLaptop } from './support/test-laptop.ts';

const paragraph = 'We leave at six. The camp is at the lake. Bring food.';
const everyone = 'ABCDE';
const hourMs = 3_600_000;

/** Five up-to-date laptops that have just been partitioned into these rooms. */
function parted(rooms: string[], options: Partial<OfficeOptions> = {}) {
  const office = new Office({ laptops: 5, text: paragraph, ...options });
  move(office, everyone);
  move(office, ...rooms);
  const [a, b, c] = office.laptops as [TestLaptop, TestLaptop, TestLaptop];
  return { office, a, b, c };
}

function move(office: Office, ...rooms: string[]): void {
  office.arrange(...rooms);
  office.wait(5_000);
}

/** Replaces the first `old` that follows `before`. */
function type(laptop: TestLaptop, before: string, insert: string, old = ''): void {
  const from = laptop.text(note)!.indexOf(before + old) + before.length;
  laptop.edit(note, { from, to: from + old.length, insert });
}

const merges = (office: Office): number =>
  office.log.filter(({ command }) => command.type === 'merge-note' && command.part === 0).length;
const committed = (office: Office): string => office.laptop('E').notes.note(note)!.text;

describe('after a short outage', () => {
  it('edits to different sentences are rebased rather than merged', () => {
    const { office, a, b } = parted(['ACDE']);
    type(a, 'six.', ' Be early.\nWe wait for nobody.');
    type(b, 'lake.', ' It is cold.\nPack socks.');
    type(b, 'Bring ', 'soup', 'food');
    move(office, everyone);
    expect(committed(office)).toBe(
      'We leave at six. Be early.\nWe wait for nobody. The camp is at the lake. It is cold.\nPack socks. Bring soup.',
    );
    expect(merges(office)).toBe(0);
  });

  it('a keystroke that already reached the log is applied only once', () => {
    const { office, a, b } = parted([everyone]);
    type(b, 'lake.', ' I');
    b.stepDisk();
    b.stepDisk();
    const [{ command }] = b.proposals as [(typeof b.proposals)[number]];
    move(office, 'ACDE');
    type(b, 'lake. I', 't is cold.');
    type(a, 'six.', '\nBe early.');
    office.drain();
    office.log.push({ command, member: 'B' });
    move(office, everyone);
    expect(committed(office)).toBe('We leave at six.\nBe early. The camp is at the lake. It is cold. Bring food.');
    expect(merges(office)).toBe(0);
  });

  it.each([
    ['a restart', (office: Office) => office.crash(office.laptop('B'))],
    ['a new title', (office: Office) => office.laptop('B').change(note, (session, atMs) => session.rename('Go', atMs))],
    ['an hour', (office: Office) => office.wait(hourMs, 60_000)],
  ])('followed by %s, the merge still puts both edits in the right places', (_name, happen) => {
    const { office, a, b } = parted(['ACDE']);
    type(a, 'six.', ' Be early.\nWe wait.');
    type(b, 'lake.', ' It is cold.\nPack socks.');
    office.drain();
    happen(office);
    move(office, everyone);
    expect(committed(office)).toBe(
      'We leave at six. Be early.\nWe wait. The camp is at the lake. It is cold.\nPack socks. Bring food.',
    );
    expect(merges(office)).toBe(1);
  });

  describe.each([
    ['one laptop reconnects', ['ACDE']],
    ['both laptops reconnect at once', []],
  ])('if %s, the merge rules still apply', (_name, rooms) => {
    it('to two edits of the same word', () => {
      const { office, a, b } = parted(rooms, { text: 'Price: 1' });
      type(a, 'Price: 1', '0');
      type(b, 'Price: 1', '5');
      move(office, everyone);
      expect(committed(office)).toMatch(/^Price: 1[05]\n> .*\n> Price: 1[05]\n$/);
    });

    it('to a sentence in which one side replaces a word', () => {
      const { office, a, b } = parted(rooms, { text: 'Invoice to Meier today' });
      type(a, 'to ', 'Okafor', 'Meier');
      type(b, 'today', ' with a discount');
      move(office, everyone);
      expect(merges(office)).toBe(1);
    });

    it('to words that both add to one sentence', () => {
      const { office, a, b } = parted(rooms, { text: 'The gate may be opened' });
      type(a, 'may', ' not');
      type(b, 'opened', ' by nobody');
      move(office, everyone);
      expect(merges(office)).toBe(1);
    });

    it('to identical items in different places', () => {
      const { office, a, b } = parted(rooms, { text: '- tea\n- rice\n- salt' });
      type(a, 'tea', '\n- milk');
      type(b, 'salt', '\n- milk');
      move(office, everyone);
      expect(committed(office).match(/milk/g)).toHaveLength(1);
    });
  });

  it('people who were taking turns can add words to the same sentence', () => {
    const { office, a, b } = parted([everyone], { text: `Ana: ${'and '.repeat(10)}Bo:` });
    for (let turn = 0; turn < 8; turn++) {
      if (turn === 4) move(office, 'ACDE');
      type(a, 'Ana:', ' x');
      office.wait(200, 200);
      type(b, 'Bo:', ' y');
      office.wait(200, 200);
    }
    move(office, everyone);
    expect(committed(office)).toBe(`Ana:${' x'.repeat(8)} ${'and '.repeat(10)}Bo:${' y'.repeat(8)}`);
    expect(merges(office)).toBe(0);
  });

  it('conflicting edits are still detected if both laptops restart', () => {
    const { office, a, b } = parted([everyone], { text: 'Price: 1' });
    office.arrange();
    type(a, 'Price: 1', '0');
    type(b, 'Price: 1', '5');
    office.drain();
    for (const laptop of [a, b]) office.crash(laptop);
    move(office, everyone);
    expect(committed(office)).toMatch(/^Price: 1[05]\n> .*\n> Price: 1[05]\n$/);
  });

  it('keystrokes from people taking turns at one position are merged character by character', () => {
    const { office, a, b, c } = parted([everyone], { text: 'Names: ' });
    const eachTypes = (): void => {
      for (const laptop of [a, b, c]) {
        const end = laptop.text(note)!.length;
        laptop.edit(note, { from: end, to: end, insert: laptop.name });
        office.wait(200, 200);
      }
    };
    for (let turn = 0; turn < 4; turn++) eachTypes();
    office.arrange();
    for (let turn = 0; turn < 8; turn++) eachTypes();
    office.arrange(everyone);
    office.wait(500);
    expect(committed(office)).toMatch(/^Names: [ABC]{36}$/);
  });
});

describe('a shared draft', () => {
  it('starts only once neighbours have been present for three seconds', () => {
    const { office, a, b } = parted([]);
    type(a, 'six.', ' Be early.');
    office.arrange('AB');
    office.wait(2_000);
    expect(b.text(note)).toBe(paragraph);
    office.wait(2_000);
    expect(b.text(note)).toContain('Be early.');
  });

  it('is merged without waiting for a pause, and keeps a cursor with its word after a new line break', () => {
    const { office, a, b, c } = parted(['AB', 'CDE'], { text: `${paragraph} Ask me.` });
    const window = c.window(note)!;
    type(a, 'six.', ' Our driver wants everybody outside before the sun rises over the hills.\nBe early.');
    type(b, 'lake.', '\nIt is cold.');
    type(c, 'Ask', ' only');
    office.wait(1_000);
    window.cursor = c.text(note)!.indexOf(' me.');
    office.arrange(everyone);
    office.wait(500);
    c.edit(note, { from: window.cursor, to: window.cursor, insert: ' Chen or' });
    expect(c.text(note)).toMatch(
      /hills\.\nBe early\. The camp is at the lake\.\nIt is cold\. Bring food\. Ask only Chen or me\.$/,
    );
  });
});

it('the largest possible draft sequence number can be encoded in a message', () => {
  expect(new LocalWriter(() => 1 - Number.EPSILON).newSequences() + 2 ** 32).toBeLessThan(2 ** 48);
});

describe('older and newer text by the same author does not conflict', () => {
  it('if a neighbour commits the sequencer’s text from between two keystrokes', () => {
    const { office, a, b, c } = parted(['AB', 'CDE']);
    type(c, 'food.', '\nAnd water.');
    type(a, 'six.', '\nThe bu');
    office.drain();
    office.arrange('BCDE');
    type(a, 'The bu', 's');
    type(a, 'The bus', ' waits.\nRun.');
    office.wait(5_000);
    expect(b.text(note)).toContain('The bu ');
    type(c, 'lake.', ' It is cold.');
    move(office, everyone);
    expect(committed(office)).toBe(
      'We leave at six.\nThe bus waits.\nRun. The camp is at the lake. It is cold. Bring food.\nAnd water.',
    );
  });

  it('if two people started their words the same way, and one keystroke was in flight', () => {
    const { office, a, b } = parted([everyone]);
    type(a, 'six.', ' m');
    type(b, 'lake.', ' ');
    office.drain();
    type(b, 'lake. ', 'm');
    b.stepDisk();
    b.stepDisk();
    const [{ command }] = b.proposals as [(typeof b.proposals)[number]];
    move(office, 'ACD', 'BE');
    office.log.push({ command, member: 'B' });
    type(b, 'lake. m', 'ilk');
    type(a, 'six. m', 'aps');
    office.wait(5_000);
    move(office, everyone);
    expect(committed(office)).toBe('We leave at six. maps The camp is at the lake. milk Bring food.');
  });

  it("if the log's only change is a delayed keystroke from the same draft, so the merge need not wait", () => {
    const { office, b } = parted([everyone]);
    type(b, 'lake.', ' M');
    b.stepDisk();
    b.stepDisk();
    const [{ command }] = b.proposals as [(typeof b.proposals)[number]];
    move(office, 'ACD', 'BE');
    office.log.push({ command, member: 'B' });
    type(b, 'lake. M', 'ilk.');
    office.wait(5_000);
    office.arrange(everyone);
    office.wait(1_000);
    expect(committed(office)).toBe('We leave at six. The camp is at the lake. Milk. Bring food.');
  });

  it('if a keystroke is on its way to the sequencer when the leader returns', () => {
    const { office, a, b, c } = parted(['AB', 'CDE']);
    type(c, 'food.', ' And water.');
    type(b, 'lake.', ' It i');
    office.drain();
    type(b, 'It i', 's');
    office.arrange(everyone);
    b.hearsLeader = true;
    b.local.reachChanged('leader');
    type(b, 'It is', ' cold.\nBrr.');
    type(a, 'six.', '\nBe early.');
    office.wait(8_000);
    expect(committed(office)).toBe(
      'We leave at six.\nBe early. The camp is at the lake. It is cold.\nBrr. Bring food. And water.',
    );
  });
});

it('two near-duplicate sentences in a split paragraph stay in place, with a merge warning', () => {
  const { office, a, b } = parted(['ACDE']);
  type(a, 'six.', '\nPlease pack warm socks for the night.\nThanks.');
  type(b, 'lake.', ' Please pack warm socks for each night.\nSee you.');
  move(office, everyone);
  expect(committed(office)).toBe(
    'We leave at six.\nPlease pack warm socks for the night.\nThanks. The camp is at the lake. Please pack warm socks for each night.\nSee you. Bring food.',
  );
  expect(a.notes.find(note)?.warnings ?? []).toHaveLength(1);
});

it('two changes to one word during a one-second outage are not run together', () => {
  const { office, a, b } = parted([everyone]);
  office.arrange();
  office.wait(500);
  type(a, 'leave at ', 'ten', 'six');
  type(b, 'leave at ', 'nine', 'six');
  move(office, everyone);
  expect(
    committed(office)
      .match(/leave at \w+/g)
      ?.sort(),
  ).toEqual(['leave at nine', 'leave at ten']);
});
