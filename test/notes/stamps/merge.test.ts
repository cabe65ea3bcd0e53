import { describe, expect, it } from 'vitest';
import { covers, logWriter, maxWriters } from '../../../src/notes/stamps/version-vector.ts';
import { changeBetween } from '../../../src/notes/stamps/difference.ts';
import { decodeDraft, encodeDraft } from '../../../src/notes/stamps/encoding.ts';
import { stampedLinesOf } from '../../../src/notes/stamps/stamped-note.ts';
import type { StampedNote } from '../../../src/notes/stamps/stamped-note.ts';
import { restamp, retitle } from '../../../src/notes/stamps/steps.ts';
import { Random } from '../support/random.ts';
import { Laptop, laptops, noteWith } from '../support/stamps.ts';

const textOf = (note: StampedNote): string => note.text.toString();
const sortedLines = (note: StampedNote): string[] => note.text.toJSON().sort();
const idOf = (note: StampedNote, text: string): number => stampedLinesOf(note).find((line) => line.text === text)!.id;

describe('an edit', () => {
  it("preserves a line's ID if someone types before it and presses Enter", () => {
    const { ana } = laptops();
    const base = noteWith('We meet at nine');
    const after = ana.edit(ana.edit(base, { from: 0, insert: 'Plan' }), { from: 4, insert: '\n' });
    expect(idOf(after, 'We meet at nine')).toBe(idOf(base, 'We meet at nine'));
  });

  it('keeps the line ID on the longest part when it splits or joins lines', () => {
    const { ana } = laptops();
    const base = noteWith('Plan\nWe meet at nine');
    const id = idOf(base, 'We meet at nine');
    expect(idOf(ana.edit(base, { from: 4, to: 5 }), 'PlanWe meet at nine')).toBe(id);
    expect(idOf(ana.edit(base, { from: 7, insert: '\na pasted line that is longer\n' }), ' meet at nine')).toBe(id);
  });

  it('gives new lines unique IDs even if its editor and sequence number were used before', () => {
    const { ana } = laptops();
    const name = ana.nextEdit();
    const twice = ana.edit(
      ana.edit(noteWith('List'), { from: 4, insert: '\na\nb' }, name),
      { from: 0, insert: 'c\n' },
      name,
    );
    expect(new Set(stampedLinesOf(twice).map(({ id }) => id)).size).toBe(4);
  });

  it('produces the same lines in the log as in a draft', () => {
    const log = new Laptop(logWriter(1));
    const ana = new Laptop('ana');
    const random = new Random(2);
    let committed = noteWith('a\nb\nc');
    let draft = noteWith('a\nb\nc');
    for (let sequence = 1; sequence <= 600; sequence += 1) {
      const from = random.below(draft.text.length + 1);
      const changes = {
        from,
        to: Math.min(draft.text.length, from + random.pick([0, 0, 0, 1, 3])),
        insert: random.pick(['', 'a', 'bb', '\n']),
      };
      const name = { editor: 'ana', sequence, atMs: 0 };
      committed = log.edit(committed, changes, name);
      draft = ana.edit(draft, changes, name);
      const plain = (note: StampedNote): string =>
        stampedLinesOf(note)
          .map(({ id, stamp, edit }) => `${id} ${stamp.step} ${edit?.sequence}`)
          .join();
      expect(plain(committed)).toBe(plain(draft));
    }
  });

  it('changes only the stamps of its own lines in a long note', () => {
    const { ana } = laptops();
    const random = new Random(1);
    let note = noteWith('first');
    for (let i = 0; i < 1_500; i += 1) {
      const before = i % 70 === 0 ? stampedLinesOf(note) : null;
      const first = 1 + random.below(note.text.lines);
      const last = Math.min(note.text.lines, first + (i % 490 === 0 ? 300 : 0));
      note = ana.edit(note, {
        from: note.text.line(first).to,
        to: note.text.line(last).to,
        insert: `\n${'xyz'[i % 3]!.repeat(9)}${i}!`,
      });
      if (before === null) continue;
      const after = stampedLinesOf(note);
      expect([...after.slice(0, first), ...after.slice(first + 1)]).toEqual([
        ...before.slice(0, first),
        ...before.slice(last),
      ]);
    }
  });
});

describe('a merge', () => {
  it('tells a new line from a deleted one, and lets a change win over a deletion', () => {
    const { ana, bo } = laptops();
    const base = noteWith('tent\nrope\nmap');
    const deleted = ana.edit(base, { from: 0, to: 10 });
    expect(textOf(ana.merge(deleted, bo.append(bo.edit(base, { from: 9, insert: 's' }), '\nmilk')))).toBe(
      'ropes\nmap\nmilk',
    );
  });

  it('leaves an empty line if each side deletes the line that the other kept', () => {
    const { ana, bo } = laptops();
    const base = noteWith('a\nb');
    expect(
      stampedLinesOf(ana.merge(ana.edit(base, { from: 0, to: 2 }), bo.edit(base, { from: 1, to: 3 }))),
    ).toMatchObject([{ text: '' }]);
  });

  it("keeps another person's committed word when an edit is replayed", () => {
    const { ana, bo } = laptops();
    const base = noteWith('Bring:');
    const name = ana.nextEdit();
    const ordered = bo.edit(bo.append(base, ' tents'), { from: 12, insert: ' milk' }, name);
    expect(textOf(bo.merge(ordered, ana.repeat(base, { from: 6, insert: ' milk' }, name)))).toContain('tents');
  });

  it('applies a replayed edit only once', () => {
    const { ana, bo } = laptops();
    const base = noteWith('List');
    const name = ana.nextEdit();
    const edit = { from: 4, insert: '\nmi' };
    const draft = ana.append(ana.repeat(base, edit, name), 'lk');
    expect(textOf(bo.merge(bo.edit(base, edit, name), draft))).toBe('List\nmilk');
  });

  it('adds no step if one version dominates the other, so that merging terminates', () => {
    const { ana, bo } = laptops();
    const base = noteWith('a\nb');
    const bos = bo.append(base, '2');
    const merged = ana.merge(ana.edit(base, { from: 1, insert: '1' }), bos);
    expect(bo.merge(bos, merged)).toBe(merged);
    expect(bo.merge(merged, bos)).toBe(merged);
  });

  it('produces a single conflict if two laptops merge the same line, in either order', () => {
    const { ana, bo, chen } = laptops();
    const base = noteWith('We meet');
    const ten = chen.append(base, ' at ten');
    const eight = ana.append(base, ' at eight');
    expect(textOf(chen.merge(ana.merge(ten, eight), bo.merge(eight, ten)))).toBe('We meet at eight\nWe meet at ten');
  });

  it('keeps a line that both sides wrote identically when one then deletes its own copy', () => {
    const { ana, bo, chen } = laptops();
    const base = noteWith('Plan\nWe meet');
    const anas = ana.append(base, ' at ten');
    const bos = bo.append(base, ' at ten');
    const both = chen.merge(anas, bos);
    for (const [laptop, own] of [
      [ana, anas],
      [bo, bos],
    ] as const)
      expect(textOf(chen.merge(both, laptop.edit(own, { from: 4, to: own.text.length })))).toBe('Plan\nWe meet at ten');
  });

  it('combines a select-all and paste with an edit and a deletion', () => {
    const { ana, bo } = laptops();
    const base = noteWith('one\n\ntwo\nthree\nfour');
    const pasted = ana.edit(base, { from: 0, to: 19, insert: 'ONE\n\ntwo\nthree\nFOUR' });
    expect(textOf(bo.merge(bo.edit(base, { from: 5, to: 14, insert: 'two!' }), pasted))).toBe('ONE\n\ntwo!\nFOUR');
  });

  it('produces two lines if two people type into the same empty line', () => {
    const { ana, bo, chen } = laptops();
    const base = noteWith('List\n');
    const merged = chen.merge(ana.append(base, 'milk'), bo.append(base, 'eggs'));
    expect(
      stampedLinesOf(merged, 1)
        .map(({ text, stamp }) => `${text} ${stamp.writer}`)
        .sort(),
    ).toEqual(['eggs bo', 'milk ana']);
  });

  it('takes the new title, or the later one if both sides renamed', () => {
    const { ana, bo, chen } = laptops();
    const base = noteWith('');
    bo.nowMs += 1;
    const anas = retitle(base, 'Trip', ana.nextStamp(), ana.nextEdit());
    const bos = retitle(base, 'Camp', bo.nextStamp(), bo.nextEdit());
    const merges = [chen.merge(chen.append(base, 'a'), anas), chen.merge(anas, bos), chen.merge(bos, anas)];
    expect(merges.map(({ title }) => title.text)).toEqual(['Trip', 'Camp', 'Camp']);
  });

  it('keeps lines that were restamped after a forged version vector claimed to have seen them', () => {
    const { ana, bo, chen } = laptops();
    const base = noteWith('List');
    const liar = { ...bo.append(base, '!'), vector: new Map([...base.vector, ['bo', 2], ['ana', 1e9]]) };
    const own = restamp(ana.append(base, '\nmilk'), ({ writer }) => writer === 'ana', chen.nextStamp());
    expect(textOf(chen.merge(liar, own))).toBe('List!\nmilk');
  });

  it('loses no lines when version vectors forget old writers, and dominates the version it merged', () => {
    const written = (name: string): StampedNote =>
      Array.from({ length: maxWriters }, (_, i) => new Laptop(`${name}${i}`)).reduce(
        (note, laptop) => laptop.append(note, `\n${laptop.name}`),
        noteWith('List'),
      );
    const a = written('a');
    const b = written('b');
    const merged = laptops().ana.merge(a, b);
    expect(merged.vector.size).toBeLessThan(maxWriters);
    expect(covers(merged.vector, b.vector)).toBe(true);
    expect(sortedLines(laptops().bo.merge(a, merged))).toEqual(
      [...new Set([...sortedLines(a), ...sortedLines(b)])].sort(),
    );
  });
});

it('a cursor stays on its line when a merge turns it into a conflict', () => {
  const { ana, bo } = laptops();
  const base = noteWith('We meet\nend');
  const ten = ana.edit(base, { from: 7, insert: ' at ten' });
  const merged = ana.merge(ten, bo.edit(base, { from: 7, insert: ' at eight' }));
  expect(merged.text.sliceString(0, changeBetween(ten, merged).mapPos(14))).toBe('We meet at eight\nWe meet at ten');
});

it('a draft round-trips through its encoding, and corrupt bytes give null or a usable draft', () => {
  const { ana, bo } = laptops();
  const base = noteWith('帐篷\nrope 😀\nmap');
  const draft = ana.merge(
    ana.repeat(base, { from: 0, to: 3, insert: 'a\nb' }, ana.nextEdit(), true),
    bo.append(base, 's'),
  );
  const bytes = encodeDraft(draft);
  const plain = (note: StampedNote): unknown => ({
    ...note,
    vector: [...note.vector],
    text: null,
    runs: stampedLinesOf(note),
  });
  expect(plain(decodeDraft(bytes)!)).toEqual(plain(draft));
  for (let at = 0; at < bytes.length; at += 1) {
    expect(decodeDraft(bytes.subarray(0, at))).toBeNull();
    for (const value of [0, 1, 10, 13, 127, 255]) {
      const damaged = decodeDraft(bytes.map((byte, i) => (i === at ? value : byte)));
      if (damaged !== null) expect(decodeDraft(encodeDraft(bo.merge(draft, bo.append(damaged, '\nx'))))).not.toBeNull();
    }
  }
});
