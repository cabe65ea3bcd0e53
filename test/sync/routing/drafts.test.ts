import { afterEach, describe, expect, it } from 'vitest';
import { DraftLink } from '../../../src/sync/drafts/link.ts';
import type { StampedNote } from '../../../src/notes/stamps/stamped-note.ts';
import { mergeCommands } from '../../../src/notes/state/merge-commands.ts';
import { limits } from '../../../src/notes/types.ts';
import { note, otherNote } from '../../notes/support/commands.ts';
import { Office, type OfficeOptions, type SentMessage } from './support/office.ts';
import type { TestLaptop } from './support/test-laptop.ts';

const { noteLength } = limits;
afterEach(() => void Object.assign(limits, { noteLength }));

/** Returns an office (five laptops by default) that has settled after being partitioned into these rooms. */
function officeIn(rooms: string[], options: Partial<OfficeOptions> = {}) {
  const office = new Office({ laptops: 5, text: 'Bring:\nWe meet at nine', ...options });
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

function record(office: Office): SentMessage[] {
  const sent: SentMessage[] = [];
  office.onSend = (each) => void sent.push(each);
  return sent;
}

const committed = (laptop: TestLaptop): string | undefined => laptop.notes.note(note)?.text;

describe('laptops without a majority', () => {
  it.each([
    ['in one room', ['ABC']],
    ['that reach each other only through a third one', ['AC', 'BC']],
  ])('%s can type at the same position without waiting or splitting words', (_name, rooms) => {
    const { office, a, b, c } = officeIn(rooms, { laptops: 7 });
    for (const [i, letter] of Array.from(' milk').entries()) {
      type(a, i === 0 ? 'Bring:' : ' milk'.slice(0, i).replace(/^ $/, 'Bring: '), letter);
      if (i === 0) type(b, 'Bring:', ' e');
      else type(b, ' eggs!'.slice(0, i + 1), 'ggs!'[i - 1]!);
      if (i > 0) office.drain();
    }
    expect([a, b, c].map((each) => each.text(note))).toEqual(Array(3).fill('Bring: milk eggs!\nWe meet at nine'));
    expect(committed(a)).toBe('Bring:\nWe meet at nine');
  });

  it('track which laptops hold their draft, and count their edits as pending until committed', () => {
    const { office, a, b } = officeIn(['AB']);
    type(b, 'Bring:', ' milk');
    expect([...b.session(note).holders]).toEqual([]);
    office.wait(500);
    expect([a, b].map((each) => [...each.session(note).holders])).toEqual([['B'], ['A']]);
    expect([a, b].map(({ local }) => local.waitingCount())).toEqual([0, 1]);
    expect(a.session(note).state().pending).toEqual([[6, 11]]);
    move(office, 'ABC');
    expect(b.local.waitingCount()).toBe(0);
    expect(b.session(note).settledCount).toBe(1);
  });

  it('share new notes and titles, which reach the log without their author', () => {
    const { office, a, b, c } = officeIn(['AB']);
    b.create(otherNote, 'Trip');
    b.edit(otherNote, { from: 0, to: 0, insert: 'Porto' });
    b.change(note, (session, atMs) => session.rename('Friday', atMs));
    office.drain();
    office.crash(a);
    move(office, 'ACD');
    expect(c.notes.note(otherNote)).toMatchObject({ title: 'Trip', text: 'Porto' });
    expect(c.notes.note(note)?.title).toBe('Friday');
    const { length } = office.log;
    move(office, 'ABCDE');
    expect(office.log).toHaveLength(length);
  });

  it('fetch the latest committed text from a neighbour, but only for notes that differ', () => {
    const { office, a, b } = officeIn(['ACD']);
    const ids = Array.from({ length: 300 }, (_, i) => `${i.toString(16).padEnd(31, 'f')}${i.toString(16).length}`);
    for (const id of ids) a.create(id, 'Old');
    move(office, 'ABCD');
    move(office, 'ACD');
    type(a, 'Bring:', ' milk');
    move(office);
    const sent = record(office);
    move(office, 'AB');
    expect(b.text(note)).toBe('Bring: milk\nWe meet at nine');
    expect(sent.flatMap(({ message }) => (message.type === 'version' ? message.note : []))).toEqual([note]);
  });

  it('collaborate with the majority through a neighbour that has a leader', () => {
    const { office, a, b, c } = officeIn(['ACD', 'BC']);
    type(b, 'Bring:', ' milk');
    type(a, 'at ', 'ten', 'nine');
    office.wait(2_000, 100);
    expect([b.text(note), committed(c)]).toEqual(Array(2).fill('Bring: milk\nWe meet at ten'));
    const { length } = office.log;
    office.wait(20_000);
    expect(office.log).toHaveLength(length);
  });

  it('carry on when the sequencer goes silent without closing its links', () => {
    const { office, a, b, c } = officeIn(['ABC'], { laptops: 7 });
    a.local.received = a.local.tick = () => undefined;
    type(c, 'Bring:', ' milk');
    office.wait(6_000);
    expect(b.text(note)).toBe('Bring: milk\nWe meet at nine');
  });

  it('resend a new note if its first message to the sequencer was lost', () => {
    const { office, a, c } = officeIn(['AB', 'BC'], { laptops: 7 });
    a.local.received = () => undefined;
    c.create(otherNote, 'Trip');
    office.drain();
    Reflect.deleteProperty(a.local, 'received');
    office.wait(11_000);
    expect(a.local.titleOf(otherNote)).toBe('Trip');
  });

  it.each([
    ['an edit', (laptop: TestLaptop) => type(laptop, 'Bring:', ' milk')],
    ['a new note', (laptop: TestLaptop) => laptop.create(otherNote, 'Trip')],
  ])('do not forward %s endlessly while the spanning tree has a cycle', (_name, change) => {
    const { office } = officeIn(['BCDE'], { laptops: 9 });
    const send = office.send.bind(office);
    const parents = { B: 'C', C: 'D', D: 'B', E: 'B' };
    // Each laptop has stale information about the others, and its own announcements are dropped.
    office.send = (from, to, message) => void (message.type === 'apart' || send(from, to, message));
    for (const [name, own] of Object.entries(parents))
      for (const [peer, parent] of Object.entries(parents))
        office.laptop(name).local.received(peer, { type: 'apart', sequencer: 'A', hops: peer === own ? 1 : 2, parent });
    office.drain();
    const sent = record(office);
    change(office.laptop('E'));
    office.drain();
    expect(sent.map(({ to }) => to).join('')).toBe('BCDBCDBCD');
  });

  it('neither write nor send the whole note for a keystroke, even through a forwarder', () => {
    const text = Array.from({ length: 1_000 }, (_, i) => `Line ${i} of a long note`).join('\n');
    const { office, a, b } = officeIn(['AB', 'AC', 'CDEF'], { laptops: 7, text });
    const press = (): void => {
      type(b, 'Line 500', 'x');
      office.wait(300, 100);
    };
    press();
    const sent = record(office);
    const written = a.writtenBytes + b.writtenBytes;
    press();
    const sizes = sent.map(({ message }) =>
      'bytes' in message ? message.bytes.length : JSON.stringify(message).length,
    );
    expect(committed(office.laptop('D'))).toContain('Line 500xx');
    expect(Math.max(...sizes, a.writtenBytes + b.writtenBytes - written)).toBeLessThan(text.length / 4);
  });
});

it('laptops that have a leader exchange no draft messages, and run no timer', () => {
  const { office, a } = officeIn(['ABCDE']);
  const sent = record(office);
  type(a, 'Bring:', ' milk');
  office.wait(10_000);
  expect(sent).toEqual([]);
  expect(office.laptops.filter(({ wantsTick }) => wantsTick)).toEqual([]);
});

describe('a merge', () => {
  it.each([
    ['by a sequencer', 'AB'],
    ['with the log', 'ABC'],
  ])('%s turns two changes to one word into a conflict, and reports it', (_name, room) => {
    const { office, a, b } = officeIn([]);
    type(a, 'at ', 'ten', 'nine');
    office.wait(500);
    type(b, 'at ', 'eight', 'nine');
    move(office, room);
    expect(a.text(note)).toMatch(/^Bring:\nWe meet at (ten|eight)\n> \*\*[AB] · .*\*\*\n> We meet at (ten|eight)\n?$/);
    expect([...a.notices, ...b.notices]).toContainEqual(expect.objectContaining({ hasConflict: true }));
  });

  it.each([
    ['hears from the leader first', ['BCDE'], 100],
    ['meets a neighbour first', ['BCDE'], 0],
    ['reaches only a neighbour', ['CDE', 'BE'], 0],
  ])('with the log warns both authors exactly once if the laptop with the draft %s', (_name, rooms, ms) => {
    const { office, a, b, c } = officeIn(['AB', 'CDE']);
    type(a, 'We ', 'eat', 'meet');
    type(c, 'at ', 'ten', 'nine');
    office.drain();
    office.arrange(...rooms);
    if (ms > 0) office.tick(ms);
    office.wait(5_000);
    move(office, 'ABCDE');
    expect(committed(b)).toBe('Bring:\nWe eat at ten');
    const told = office.laptops.map(({ notices }) =>
      notices.flatMap((each) => ('warningAt' in each ? each.warningAt : [])),
    );
    // B performed the merge.
    expect(told).toEqual([[7], [7], [7], [], []]);
  });

  it('leaves no stray text when it deletes a line that has a pending edit', () => {
    const { office, a, b } = officeIn([]);
    type(a, '', '', 'Bring:\n');
    type(b, 'at nine', ' sharp');
    office.drain();
    office.arrange('AB');
    for (let round = 0; round < 40 && !b.local.session(note)!.draft!.awaitsSequencer; round += 1) office.work();
    type(b, 'Bring:', ' milk');
    office.wait(4_000);
    expect(a.text(note)).toBe('Bring: milk\nWe meet at nine sharp');
  });

  it.each([
    ['changes both ends of the line', 'Well, we all meet at nine!', 'Well, we all go meet at nine!'],
    ["turns the line into a conflict's quoted version", 'We meet at ten', /\n> We all go meet at eight/],
  ])('leaves the cursor in place when it %s', (_name, theirs, expected) => {
    const { office, a, b } = officeIn([], { text: 'We meet at nine' });
    const window = b.window(note)!;
    type(a, '', theirs.replace(' all', ''), 'We meet at nine');
    office.wait(500);
    if (typeof expected !== 'string') type(b, 'at ', 'eight', 'nine');
    type(b, 'We', ' all');
    window.cursor = 'We all'.length;
    move(office, 'AB');
    b.edit(note, { from: window.cursor, to: window.cursor, insert: ' go' });
    expect(b.text(note)).toMatch(expected);
  });

  it('that the log rejects becomes recovered text, and is not reintroduced by a neighbour', () => {
    Object.assign(limits, { noteLength: 60 });
    const { office, a, b, c } = officeIn(['AB', 'CDE']);
    type(a, 'Bring:', ' milk'.repeat(6));
    type(c, 'nine', ' sharp'.repeat(5));
    office.drain();
    move(office, 'ACDE');
    expect(a.found).toEqual([`Bring:${' milk'.repeat(6)}\nWe meet at nine`]);
    move(office, 'AB');
    expect(a.text(note)).toBe(committed(c));
    expect(b.text(note)).toContain('milk');
  });
});

describe('an unacknowledged edit', () => {
  it("is withdrawn, and is not mixed into someone else's word later", () => {
    const { office, a, b } = officeIn(['ABC']);
    office.arrange('BCD');
    type(a, 'at ', 'ten', 'nine');
    office.wait(4_000);
    expect(a.proposals).toEqual([]);
    type(b, 'at ', 'eight', 'nine');
    move(office, 'ABCD');
    expect(
      committed(b)
        ?.match(/at \w+/g)
        ?.sort(),
    ).toEqual(['at eight', 'at ten']);
  });

  it.each([
    ['the log', 'ABC', 'ACD'],
    ['the sequencer', 'AB', ''],
  ])('that did reach %s does not come back after its author has replaced it', (_name, before, after) => {
    const { office, a, b } = officeIn([before]);
    b.stepLog = () => false;
    type(b, 'Bring:', '\nmilk');
    for (let round = 0; round < 40 && !a.text(note)!.includes('milk'); round += 1) office.work();
    office.arrange(after);
    type(b, 'Bring:\n', 'tea', 'milk');
    office.wait(5_000);
    Reflect.deleteProperty(b, 'stepLog');
    move(office, 'ABC');
    expect(committed(b)).toBe('Bring:\ntea\nWe meet at nine');
  });
});

it("a forged step with a huge number does not corrupt that laptop's draft", () => {
  const { office, b } = officeIn(['AB']);
  type(b, 'Bring:', ' milk');
  office.drain();
  const { draftId, text } = b.session(note);
  const edit = { editor: 'B', sequence: Number.MAX_SAFE_INTEGER, changes: [text.length], continues: false, atMs: 0 };
  b.local.received('A', { type: 'step', note, base: draftId!, writer: 'other', step: 1, ...edit });
  type(b, 'milk', '!');
  while (b.stepDisk());
  office.crash(b);
  expect(b.text(note)).toBe('Bring: milk!\nWe meet at nine');
});

it('a laptop restored from an old outbox never reuses a stamp', () => {
  const { office, a, b } = officeIn(['AB']);
  const backup = new Map(a.outbox);
  type(a, 'Bring:', ' milk');
  office.drain();
  move(office);
  office.crash(a, backup);
  type(a, 'nine', ' sharp');
  office.wait(5_000);
  move(office, 'ABC');
  expect(committed(b)).toBe('Bring: milk\nWe meet at nine sharp');
});

it('startup removes records of a finished draft that a crash left behind', () => {
  const { office, a } = officeIn([]);
  type(a, 'Bring:', ' milk');
  office.drain();
  const records = new Map(a.outbox);
  move(office, 'ABC');
  office.crash(a, new Map([...records, ...a.outbox]));
  office.drain();
  expect([...a.outbox.keys()]).toEqual([note]);
});

it('a draft of a permanently deleted note becomes recovered text', () => {
  const { office, a, c } = officeIn(['CDE']);
  type(a, 'Bring:', ' milk');
  c.change(note, (session, atMs) => session.delete(atMs));
  office.drain();
  office.log.push({ command: { type: 'empty-bin', upTo: Infinity }, member: 'C' });
  move(office, 'ACDE');
  expect([c.notes.texts(), a.found]).toEqual([[], ['Bring: milk\nWe meet at nine']]);
});

it("an offline deletion is committed only after the note's draft", () => {
  const { office, a, c } = officeIn(['AB']);
  type(a, 'Bring:', ' milk');
  a.change(note, (session, atMs) => session.delete(atMs));
  move(office, 'ABC');
  expect(c.notes.inBin(note)?.note.text.toString()).toBe('Bring: milk\nWe meet at nine');
});

it('recovery keeps draft lines that only the lost members had committed', () => {
  const { office, a, c } = officeIn(['CDE']);
  type(c, 'Bring:', '\nmilk');
  office.drain();
  move(office, 'AC');
  // A's log ends with different entries, which never reached a majority.
  const edit = { type: 'edit-note', note, base: 1, sequence: 1, changes: [22, [0, ' sharp']] } as const;
  office.log.splice(
    -1,
    1,
    { command: edit, member: 'B' },
    { command: { ...edit, changes: [22, [0, '!']] }, member: 'D' },
  );
  office.arrange();
  a.local.prepareRecovery(0);
  office.drain();
  office.crash(a);
  for (const lost of [c, office.laptop('D'), office.laptop('E')]) lost.stepLog = () => false;
  move(office, 'ABC');
  expect(committed(a)).toBe('Bring:\nmilk\nWe meet at nine sharp!');
});

describe('a forged version vector', () => {
  /** B tells its sequencer A that it has seen a million steps of `writer`. */
  function claim(a: TestLaptop, version: StampedNote, writer: string): void {
    const forged = { ...version, vector: new Map([...version.vector, [writer, 1e6]]) };
    const packed = new DraftLink().pack(note, { note: forged, findings: [] });
    a.local.received('B', { type: 'version', note, ...packed, follows: null, hops: 0 });
  }

  it.each(['the log', 'a laptop'])('that overstates the steps of %s does not suppress its later changes', (victim) => {
    const { office, a, b, c } = officeIn(['AB', 'CDE']);
    type(a, 'Bring:', ' milk');
    office.drain();
    const { version } = b.session(note).draft!;
    claim(a, version, victim === 'the log' ? a.notes.logWriter! : [...version.vector.keys()].at(-1)!);
    move(office, 'CDE');
    type(a, 'milk', '\ntea');
    type(c, 'nine', '\nBye');
    move(office, 'BCDE');
    move(office, 'ABCDE');
    expect(committed(c)).toBe('Bring: milk\ntea\nWe meet at nine\nBye');
    expect(office.laptops.filter(({ local }) => local.session(note)?.hasDraft)).toEqual([]);
  });

  it.each(['a neighbour', 'the log', 'a snapshot at the start'])(
    "that overstates a laptop's previous writer ID suppresses no changes when it comes from %s",
    (source) => {
      const { office, a, b, c } = officeIn(['AB']);
      type(a, 'Bring:', ' milk');
      office.drain();
      move(office);
      const { version } = b.session(note).draft!;
      const forged = { ...version, vector: new Map(version.vector).set([...version.vector.keys()].at(-1)!, 1e6) };
      type(a, 'milk', '\ntea');
      office.drain();
      office.crash(a);
      const saved = new Map(a.outbox);
      if (source === 'a neighbour') {
        move(office, 'AB');
        claim(a, forged, 'other');
        office.drain();
      } else {
        const commands = mergeCommands(note, forged, c.notes.find(note)?.stamped() ?? null, {
          onlyIfCovers: true,
          atMs: 0,
        });
        office.log.push(...commands.map((command) => ({ command, member: 'B' })));
        if (source !== 'the log') a.installSnapshot();
      }
      office.crash(a, source === 'a neighbour' ? undefined : saved);
      move(office, 'ABCDE');
      expect(committed(c)).toBe('Bring: milk\ntea\nWe meet at nine');
    },
  );
});

it('edits that are pending when the feature level rises are merged line by line', () => {
  const { office, a, b } = officeIn(['BCD'], { featureLevel: 1 });
  type(a, 'at ', 'ten', 'nine');
  type(b, 'at ', 'eight', 'nine');
  office.wait(500);
  office.crash(a);
  move(office, 'ABCD');
  expect(b.notes.hasStamps).toBe(true);
  expect(committed(b)).toBe('Bring:\nWe meet at eight\n> **A · 2026-03-14 09:30**\n> We meet at ten\n');
});
