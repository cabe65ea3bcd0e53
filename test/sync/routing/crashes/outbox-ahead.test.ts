import { expect, it } from 'vitest';
import { note } from '../../../notes/support/commands.ts';
import { Office } from '../support/office.ts';

/** In 0.6, a crash could leave the outbox referring to an entry that the restarted laptop has not applied. */
function restartBehindOutbox() {
  const before = new Office({ laptops: 3, text: 'tents' });
  before.arrange('ABC');
  before.laptop('B').edit(note, { from: 0, to: 0, insert: 'Two ' });
  before.wait(2_000);
  before.laptop('A').edit(note, { from: 9, to: 9, insert: ' and maps' });
  while (before.laptop('A').stepDisk());

  const office = new Office({ laptops: 3, text: 'tents' });
  const ana = office.laptop('A');
  office.crash(ana, before.laptop('A').outbox);
  const meet = (): void => {
    office.arrange('ABC');
    office.wait(10_000);
  };
  return { office, ana, meet, missing: before.log.slice(office.log.length) };
}

it('pending text is merged if the missing entries arrive before the note is opened', () => {
  const { office, ana, meet, missing } = restartBehindOutbox();
  office.log.push(...missing);
  meet();
  expect([office.laptop('B').text(note), ana.found]).toEqual(['Two tents and maps', []]);
});

it('the note opens without the missing entries, and its pending text is recovered', () => {
  const { office, ana, meet, missing } = restartBehindOutbox();
  ana.edit(note, { from: 5, to: 5, insert: '\nRope' });
  office.log.push(...missing);
  meet();
  expect([office.laptop('B').text(note), ana.found]).toEqual(['Two tents\nRope', [' and maps']]);
});

it('pending text is recovered if the group has lost the missing entries', () => {
  const { ana, meet } = restartBehindOutbox();
  meet();
  expect([ana.local.waitingCount(), ana.found]).toEqual([0, [' and maps']]);
});
