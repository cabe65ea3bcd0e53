import { expect, it } from 'vitest';
import { membersOn, SplitGroup } from './rejoin/split-group.ts';

it('a name that is changed back before the first change is committed ends up as it was', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, bo] = group.laptops;
  await group.arrange('AC');
  await group.call(bo, 'setName', { name: 'Bob' });
  await group.call(bo, 'setName', { name: 'Bo' });
  await group.arrange('ABC');
  expect(membersOn(ana)).toEqual(['Ana', 'Bo', 'Chen']);
});

it('a name that is changed while a rejoining laptop waits for the log reaches the others', async () => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, , chen] = group.laptops;
  await group.arrange();
  await group.recover(ana);
  await group.compact(ana);
  await group.arrange('AC');
  await group.beginRejoin(chen);
  const status = () => chen.member.lifecycle.cluster?.parts.consensus.status();
  await group.until('Chen has a leader', () => status()?.leader === ana.member.self, 1);
  group.office.arrange();
  await group.call(chen, 'setName', { name: 'Chen Li' });
  // Chen's admission then reaches him in a snapshot.
  await group.compact(ana);
  await group.arrange('AC');
  await group.rejoined(chen);
  expect(membersOn(ana)).toEqual(['Ana', 'Chen Li']);
});
