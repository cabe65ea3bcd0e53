import { ChangeSet } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { ByteReader } from '../../../src/notes/encoding/byte-reader.ts';
import { ByteWriter } from '../../../src/notes/encoding/byte-writer.ts';
import { countRecordRanges, readOrigin, readRecord, writeEdit } from '../../../src/notes/recent-edits/edit-record.ts';
import { EditWindow } from '../../../src/notes/recent-edits/edit-window.ts';
import { countChangedRanges } from '../../../src/notes/text/change-json.ts';

describe('an edit window', () => {
  const recordOf = (version: number): Uint8Array => new Uint8Array(1 + (version % 7)).fill(version % 256);
  const recordsOf = (from: number, to: number): Uint8Array[] =>
    Array.from({ length: to - from }, (_, i) => recordOf(from + i + 1));

  it('keeps the latest edits within its limits, and returns those that it drops', () => {
    const window = new EditWindow({ length: 20, weight: 100 });
    const dropped: Uint8Array[] = [];
    for (let version = 1; version <= 500; version += 1) {
      dropped.push(...window.push(recordOf(version), version % 100 === 50 ? 90 : 2));
      expect(window.since(window.oldestVersion)).toEqual(recordsOf(window.oldestVersion, version));
      expect(window.since(window.oldestVersion - 1)).toBeNull();
      if (version === 450) expect([window.oldestVersion, window.weight]).toEqual([444, 100]);
    }
    expect(dropped).toEqual(recordsOf(0, 480));
  });

  it('is unaffected by another window initialised from its edits', () => {
    const limits = { length: 20, weight: 100 };
    const first = new EditWindow(limits);
    for (let version = 1; version <= 30; version += 1) {
      const second = new EditWindow(limits, first.capture());
      first.push(recordOf(version), 1);
      second.push(Uint8Array.of(0), 1);
      expect(first.since(first.oldestVersion)).toEqual(recordsOf(first.oldestVersion, version));
      expect(second.since(second.oldestVersion)).toEqual([
        ...recordsOf(first.oldestVersion, version - 1),
        Uint8Array.of(0),
      ]);
    }
  });

  it('frees the space used by a large edit once it is dropped', () => {
    const window = new EditWindow({ length: 100, weight: 1_000_000 });
    for (let version = 1; version <= 100; version += 1) window.push(recordOf(version), 1);
    window.push(new Uint8Array(1_000_000), 1_000_000);
    window.push(recordOf(1), 1);
    expect(window.capture().bytes.buffer.byteLength).toBeLessThan(1_000);
  });
});

describe('an encoded edit', () => {
  it.each([
    [[]],
    [[5]],
    [[2, 3]],
    [[[5]]],
    [[1, [0, 'ä😀', ''], 4]],
    [[[1], [1, 'x'], 1, [2]]],
    [[[0, 'x'], 5, [0, 'y']]],
  ])('reports the size and origin of the change %j without decoding it', (json) => {
    const changes = ChangeSet.fromJSON(json);
    const writer = new ByteWriter();
    writeEdit(writer, { author: 3, sequence: 200, continues: true, changes });
    const record = readRecord(new ByteReader(writer.view()));
    expect(countRecordRanges(record)).toBe(countChangedRanges(changes));
    expect(readOrigin(record)).toEqual({ author: 3, sequence: 200, continues: true, isEmpty: changes.empty });
  });
});
