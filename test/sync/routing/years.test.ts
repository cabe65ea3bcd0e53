import { expect, it } from 'vitest';
import { encodeDraft } from '../../../src/notes/stamps/encoding.ts';
import { note } from '../../notes/support/commands.ts';
import { Office } from './support/office.ts';
import type { TestLaptop } from './support/test-laptop.ts';

const maxLines = 100;
/**
 * The number of lines at the top that are edited only every 60 days, long after their writers have been dropped from
 * the version vector.
 */
const oldLines = 10;

/**
 * Each day, five people start their laptops offline. Each adds, changes and deletes a line, and then they all
 * reconnect.
 */
class Years {
  readonly office = new Office({ laptops: 5, text: 'Log\n' });
  readonly wanted = new Set<string>();

  live(day: number): void {
    const { office, wanted } = this;
    office.arrange();
    for (const laptop of office.laptops) laptop.restart();
    this.meet();
    const free = [...wanted].slice(day % 60 === 0 ? 0 : oldLines);
    const take = () => free.splice(day % 60 === 0 ? 0 : office.random.below(free.length), 1)[0];
    for (const laptop of office.laptops) {
      const changed = take();
      const deleted = wanted.size > maxLines ? take() : undefined;
      if (changed !== undefined) this.replace(laptop, changed, changed.replace(/v\d+$/, `v${day}`));
      if (deleted !== undefined) this.replace(laptop, deleted, null);
      const { length } = laptop.text(note)!;
      const added = `${laptop.name} wrote item${day}${laptop.name} v0`;
      laptop.edit(note, { from: length, to: length, insert: `${added}\n` });
      wanted.add(added);
    }
    if (day % 3 === 0) this.meet('AB', 'CD');
    this.meet('ABCDE');
    while (office.laptops.some(({ local }) => local.waitingCount() > 0)) office.wait(1_000, 1_000);
  }

  meet(...rooms: string[]): void {
    this.office.arrange(...rooms);
    this.office.wait(4_000, 1_000);
  }

  replace(laptop: TestLaptop, old: string, line: string | null): void {
    const from = laptop.text(note)!.indexOf(`\n${old}\n`) + 1;
    laptop.edit(note, { from, to: from + old.length + 1, insert: line === null ? '' : `${line}\n` });
    this.wanted.delete(old);
    if (line !== null) this.wanted.add(line);
  }
}

it(
  'a note that five people edit offline for 750 days keeps the right text, and its stamps stop growing',
  { timeout: 900_000 },
  () => {
    const years = new Years();
    const ana = years.office.laptop('A');
    const sizes = new Map<number, number>();
    for (let day = 1; day <= 750; day += 1) {
      years.live(day);
      const lines = ana.text(note)!.split('\n').slice(1, -1);
      expect(lines.sort(), `day ${day}`).toEqual([...years.wanted].sort());
      if (day % 250 === 0) sizes.set(day, encodeDraft(ana.notes.find(note)!.stamped()!).length);
    }
    expect(sizes.get(750)).toBeLessThan(1.05 * sizes.get(250)!);
  },
);
