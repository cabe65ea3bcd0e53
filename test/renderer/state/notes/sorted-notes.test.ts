import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { groupNotes, updateNoteList, withLine, type ListChange } from '../../../../renderer/state/notes/note-list.ts';
import { SortedNotes } from '../../../../renderer/state/notes/sorted-notes.ts';
import { inListOrder } from '../../../../src/api/notes/note-order.ts';
import type { NoteLine } from '../../../../src/api/contract.ts';
import { sampleSize } from '../../../support/thorough.ts';

const midnightMs = new Date(2026, 2, 14).getTime();

const lineOf = (number: number, fields: Partial<NoteLine> = {}): NoteLine => ({
  note: String(number),
  title: `Note ${number}`,
  pinned: false,
  version: 0,
  preview: '',
  changedIndex: number,
  changedBy: 'Ana',
  changedByMember: 'ana',
  changedAtMs: midnightMs + number,
  waiting: false,
  draftHolders: null,
  ...fields,
});

const changeOf = (line: NoteLine): ListChange => ({ type: 'changed', notes: [line], deleted: [] });

it.each<[string, (step: number) => Partial<NoteLine>]>([
  ['with a majority', (step) => ({ changedIndex: step, changedAtMs: midnightMs + step, waiting: step % 2 === 1 })],
  ['offline', (step) => ({ changedAtMs: midnightMs + step, waiting: true })],
  [
    'on two laptops whose clocks differ',
    (step) => ({ changedIndex: step, changedAtMs: midnightMs + step + (step % 2) * 5_000 }),
  ],
])('typing %s does not access other notes in the list after the first keystroke', (_name, fieldsAt) => {
  let reads = 0;
  const counted: ProxyHandler<NoteLine> = {
    get(line, field: keyof NoteLine) {
      reads += 1;
      return line[field];
    },
  };
  const lines = Array.from({ length: 100 }, (_, number) => new Proxy(lineOf(number), counted));
  let sorted = SortedNotes.of(inListOrder(lines)).with([changeOf(lineOf(7, fieldsAt(100)))]);
  reads = 0;
  for (let step = 101; step < 110; step += 1) {
    const typed = lineOf(7, fieldsAt(step));
    sorted = sorted.with([changeOf(typed)]);
    expect(sorted.find('7')).toBe(typed);
  }
  expect(reads).toBe(0);
});

it('the list and its groups always match a full re-sort', async () => {
  const noteCount = 4;
  const rarely = fc.nat(7).map((number) => number === 3);
  const anyEdit = fc.record({
    number: fc.oneof(fc.constant(0), fc.nat(noteCount - 1)),
    skewMs: fc.integer({ min: -8, max: -3 }),
    isCommitted: fc.boolean(),
    waiting: fc.boolean(),
    pinned: rarely,
    isRenamed: rarely,
    isDated: rarely,
    isAhead: rarely,
  });
  await fc.assert(
    fc.property(fc.array(anyEdit, { minLength: 30, maxLength: 30 }), (edits) => {
      let expected: readonly NoteLine[] = inListOrder(
        Array.from({ length: noteCount }, (_, number) => lineOf(number, { changedAtMs: 0 })),
      );
      let sorted = SortedNotes.of(expected);
      for (const [step, { number, skewMs, isCommitted, isRenamed, isDated, isAhead, ...fields }] of edits.entries()) {
        const line = lineOf(number, {
          ...fields,
          changedIndex: isCommitted ? noteCount + step : sorted.find(String(number))!.changedIndex,
          changedAtMs: midnightMs + step + skewMs,
          ...(isRenamed && { title: 'Renamed' }),
          ...(isDated && { dated: true }),
          ...(isAhead && { isClockAhead: true }),
        });
        expected = updateNoteList(expected, changeOf(line));
        sorted = sorted.with([changeOf(line)]);
        expect(sorted.lines()).toEqual(expected);
        expect(sorted.order.map(({ title }) => title)).toEqual(expected.map(({ title }) => title));
        const groups = groupNotes(sorted.order, midnightMs).map(({ heading, rows }) => ({
          heading,
          rows: rows.map((row) => withLine(row, sorted.newest!)),
        }));
        expect(groups).toEqual(groupNotes(expected, midnightMs));
      }
    }),
    { numRuns: sampleSize(750) },
  );
});
