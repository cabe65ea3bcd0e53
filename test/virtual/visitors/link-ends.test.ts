import { describe, expect, it } from 'vitest';
import type { Laptop } from '../support/laptop.ts';
import { setUpSharedTag } from './scene.ts';

const minuteMs = 60_000;
const yearMs = 365 * 24 * 60 * minuteMs;

describe.each([
  ['forward', yearMs],
  ['back', -yearMs],
])('if a clock is set %s by a year', (_direction, errorMs) => {
  it.each(['ana', 'bo'] as const)(
    "on %s's laptop, a link lasts its full duration, and everyone lists it",
    async (name) => {
      const scene = await setUpSharedTag();
      const { office, time, ana, mia, visit, call, restart } = scene;
      const sleep = async (minutes: number): Promise<number[][]> => {
        for (const laptop of office.laptops) laptop.closeLid();
        await time.pass(minutes * minuteMs);
        for (const laptop of office.laptops) laptop.openLid();
        await time.pass(6_000);
        return time.finish(Promise.all(office.laptops.map(minutesLeft)));
      };
      scene[name].setDate(errorMs);
      expect(await sleep(20)).toEqual([[40], [40], [40]]);
      await restart(scene[name]);
      await call(ana, 'visits.extend', { visit });
      await time.pass(2_000);
      expect([await sleep(99), mia.socket.end]).toEqual([[[1], [1], [1]], null]);
      expect([await sleep(1), mia.socket.end]).toEqual([[[], [], []], 'ended']);
    },
  );

  it('while the host is off, its link expires, because the jump exceeds the time left', async () => {
    const { time, ana, bo } = await setUpSharedTag();
    ana.crash();
    ana.setDate(errorMs);
    await time.finish(ana.start());
    await time.pass(3_000);
    expect(await time.finish(Promise.all([ana, bo].map(minutesLeft)))).toEqual([[], []]);
  });

  it('while a colleague is off, that laptop still lists the link of a host who is away', async () => {
    const { office, time, bo, restart } = await setUpSharedTag();
    office.arrange('BC');
    await time.pass(1_000);
    bo.dateErrorMs = errorMs;
    await restart(bo);
    await time.pass(3_000);
    expect(await time.finish(minutesLeft(bo))).toEqual([60]);
  });
});

it.each([
  [10_000, 60],
  [10 * minuteMs, 50],
])(
  'setting the clock back by %i ms while the host is off shortens its link by only that much',
  async (stepMs, minutes) => {
    const { time, ana } = await setUpSharedTag();
    ana.crash();
    ana.setDate(-stepMs);
    await time.finish(ana.start());
    expect(await time.finish(minutesLeft(ana))).toEqual([minutes]);
  },
);

async function minutesLeft(laptop: Laptop): Promise<number[]> {
  const { visits, elsewhere = [] } = await laptop.call('visits.list', {});
  const nowMs = laptop.member.lifecycle.requireNotes().parts.clock.dateMs();
  return [...visits, ...elsewhere].map(({ expiresAtMs }) => Math.round((expiresAtMs - nowMs) / minuteMs));
}
