import { expect, it, vi } from 'vitest';
import { editTiming } from '../../../src/sync/timing.ts';
import { note } from '../../notes/support/commands.ts';
import { Office } from './support/office.ts';
import type { TestLaptop } from './support/test-laptop.ts';

const text = Array.from({ length: 700 }, (_, i) => `Paragraph ${i} tells of the camp by the lake.`).join('\n');
const withBoth = `${text.replace('Paragraph 0', 'Chapter 0')} It rained.`;

function move(office: Office, ...rooms: string[]): void {
  office.arrange(...rooms);
  office.wait(10_000);
}

function append(laptop: TestLaptop, insert: string): void {
  const { length } = laptop.text(note)!;
  laptop.edit(note, { from: length, to: length, insert });
}

/** A and B have changed a long note in these rooms. Their background jobs do not finish until `finishJobs`. */
function diverged(...rooms: string[]) {
  const office = new Office({ laptops: 5, text });
  const a = office.laptop('A');
  const b = office.laptop('B');
  move(office, 'ABCDE');
  move(office, ...rooms);
  a.edit(note, { from: 0, to: 'Paragraph'.length, insert: 'Chapter' });
  append(b, ' It rained.');
  // After a short outage, the edits would be rebased instead.
  office.wait(editTiming.longOutageMs);
  const held = [a, b].map((laptop) => vi.spyOn(laptop, 'stepJob').mockReturnValue(false));
  const jobs = () => [...a.jobs, ...b.jobs].map(({ type }) => type);
  return { office, a, b, jobs, finishJobs: () => held.forEach((spy) => spy.mockRestore()) };
}

it('a large merge runs in the background, and only once although the leader is lost meanwhile', () => {
  const { office, b, jobs, finishJobs } = diverged('ACDE');
  move(office, 'ABCDE');
  move(office, 'ACDE');
  expect(jobs()).toEqual(['merge']);
  b.jobs.shift()!.finish();
  move(office, 'ABCDE');
  expect(jobs()).toEqual([]);
  finishJobs();
  expect(office.laptop('E').text(note)).toBe(withBoth);
});

it('a large merge keeps what both sides type while it runs', () => {
  const { office, a, b, finishJobs } = diverged('ACDE');
  move(office, 'ABCDE');
  a.edit(note, { from: 0, to: 0, insert: 'First ' });
  append(b, ' We left.');
  office.wait(5_000);
  finishJobs();
  office.wait(10_000);
  expect(office.laptop('E').text(note)).toBe(`First ${withBoth} We left.`);
});

it("a sequencer's large merge keeps what both neighbours type while it runs", () => {
  const { office, a, b, jobs, finishJobs } = diverged('CDE');
  move(office, 'AB', 'CDE');
  expect(jobs()).toEqual(['merge']);
  a.edit(note, { from: 0, to: 0, insert: 'First ' });
  append(b, ' We left.');
  office.wait(5_000);
  finishJobs();
  office.wait(15_000);
  expect([a.text(note), b.text(note)]).toEqual(Array(2).fill(`First ${withBoth} We left.`));
});

it('a large version from a rejoin is merged in the background', () => {
  const { office, a, b, jobs, finishJobs } = diverged('ACDE');
  const done = vi.fn();
  a.local.bring(note, b.session(note).draft!.version, done);
  a.edit(note, { from: 0, to: 0, insert: 'First ' });
  office.wait(5_000);
  expect([jobs(), done.mock.calls]).toEqual([['merge'], []]);
  finishJobs();
  office.wait(10_000);
  expect(done.mock.calls).toEqual([[true]]);
  expect(office.laptop('E').text(note)).toBe(`First ${withBoth}`);
});

it("a neighbour's large draft is not proposed if its note is erased while the commands are prepared", () => {
  const office = new Office({ laptops: 5, text });
  const forwarder = office.laptop('E');
  move(office, 'ACDE');
  append(office.laptop('B'), `\n${text.replaceAll('camp', 'password')}`.repeat(7));
  const held = vi.spyOn(forwarder, 'stepJob').mockReturnValue(false);
  move(office, 'ACDE', 'BE');
  expect(forwarder.jobs.map(({ type }) => type)).toContain('merge-commands');
  const erased = office.log.push({ command: { type: 'erase-notes', notes: [note] }, member: 'C' });
  office.wait(1_000);
  held.mockRestore();
  office.wait(10_000);
  expect(office.log.slice(erased).map(({ command }) => command.type)).not.toContain('merge-note');
});
