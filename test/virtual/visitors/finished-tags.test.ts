import { describe, expect, it } from 'vitest';
import type { Laptop } from '../support/laptop.ts';
import { Reader } from './reader.ts';
import { setUpSharedTag } from './scene.ts';

const both = ['Offer', 'Salaries'];

describe('a typed tag', () => {
  it.each(['ana', 'bo'] as const)(
    'shares nothing while it is the prefix of a longer one, even if %s pauses',
    async (name) => {
      const scene = await setUpSharedTag();
      const { time, salaries, mia } = scene;
      const typist = await scene.type(scene[name], salaries, '#work');
      await time.pass(15_000);
      await time.finish(typist.type('-'));
      await time.pass(15_000);
      await time.finish(typist.type('life '));
      await time.pass(15_000);
      expect([mia.titles, mia.hasSeen('71,000'), mia.hasSeen(salaries)]).toEqual([['Offer'], false, false]);
    },
  );

  it('shares its note ten seconds after the last cursor leaves it, and shows as waiting on every laptop until then', async () => {
    const { time, bo, chen, offer, salaries, mia, type, call } = await setUpSharedTag();
    await type(bo, salaries, '#work ');
    const second = await type(chen, salaries, '');
    await time.finish(second.moveTo(second.window.text.length - 3));
    await time.pass(15_000);
    expect((await call(bo, 'visits.list', {})).elsewhere).toMatchObject([{ notes: [offer], waiting: [salaries] }]);
    await time.finish(second.moveTo(0));
    await time.pass(9_800);
    expect(mia.titles).toEqual(['Offer']);
    await time.pass(2_000);
    expect(mia.titles).toEqual(both);
    expect((await call(chen, 'visits.list', {})).elsewhere![0]).not.toHaveProperty('waiting');
  });

  it('is not shared until a writer whose laptop slept mid-tag returns, even across a host restart', async () => {
    const { time, ana, bo, salaries, mia, type, restart } = await setUpSharedTag();
    const typist = await type(bo, salaries, '#work');
    bo.closeLid();
    await time.pass(20_000);
    await restart(ana);
    await time.pass(20_000);
    expect([mia.titles, mia.hasSeen('71,000')]).toEqual([['Offer'], false]);
    bo.openLid();
    await time.finish(typist.type(' '));
    await time.pass(15_000);
    expect(mia.titles).toEqual(both);
  });

  it('waits for a writer whom the host has never seen, until any member shares the note', async () => {
    const { time, ana, bo, chen, salaries, mia, type, call } = await setUpSharedTag();
    ana.closeLid();
    await time.pass(6_000);
    await type(bo, salaries, '#work');
    bo.closeLid();
    ana.openLid();
    await time.pass(25_000);
    expect((await call(ana, 'visits.list', {})).visits).toMatchObject([{ waiting: [salaries] }]);
    expect(await call(chen, 'visits.shareNow', { notes: [salaries] })).toEqual({ shared: [salaries] });
    await time.pass(500);
    expect(mia.titles).toEqual(both);
  });

  it('waits for a writer who was away when the link was made', async () => {
    const { office, time, ana, bo, salaries, type, call } = await setUpSharedTag();
    office.arrange('A', 'BC');
    await time.pass(7_000);
    await call(ana, 'visits.create', { scope: { type: 'tag', tag: 'plan' } });
    await type(bo, salaries, '#plan');
    await time.pass(1_000);
    bo.closeLid();
    office.arrange('ABC');
    await time.pass(25_000);
    expect((await call(ana, 'visits.list', {})).visits[0]).toMatchObject({ notes: [], waiting: [salaries] });
  });

  it('waits while the host knows that the writer kept typing, but does not have that text yet', async () => {
    const { office, time, ana, bo, chen, salaries, mia, type, call } = await setUpSharedTag();
    if ((await call(ana, 'status', {})).cluster!.leader !== bo.member.self)
      await call(ana, 'handOver', { to: bo.member.self });
    const typist = await type(bo, salaries, '#work');
    office.arrange('A', 'BC');
    await time.finish(typist.type('shop'));
    bo.closeLid();
    office.arrange('AC');
    await time.pass(150);
    chen.closeLid();
    await time.pass(25_000);
    expect([mia.titles, mia.hasSeen('71,000')]).toEqual([['Offer'], false]);
  });

  it('does not wait for a writer who finished it before leaving', async () => {
    const { time, bo, salaries, mia, type } = await setUpSharedTag();
    await type(bo, salaries, '#work and');
    bo.closeLid();
    await time.pass(12_000);
    expect(mia.titles).toEqual(both);
  });

  it('waits again if it was removed and retyped, even if the host never saw the removal', async () => {
    const { office, time, bo, offer, mia, type } = await setUpSharedTag();
    office.arrange('AC', 'B');
    const typist = await type(bo, offer, '');
    await time.finish(typist.backspace('#work'.length));
    await time.finish(typist.type('discount #work'));
    office.arrange('ABC');
    await time.pass(25_000);
    expect([mia.titles, mia.hasSeen('discount')]).toEqual([[], false]);
  });

  it('waits again if a single edit deletes it and inserts text that ends with it', async () => {
    const { time, bo, offer, mia, type } = await setUpSharedTag();
    const typist = await type(bo, offer, '');
    await time.finish(typist.replace(/#work/, 'discount #work'));
    await time.pass(15_000);
    expect([mia.titles, mia.hasSeen('discount')]).toEqual([[], false]);
  });
});

describe('an API call', () => {
  it('that adds a whole tag shares immediately, even from another laptop, and reports the note', async () => {
    const { office, time, bo, salaries, mia, call } = await setUpSharedTag();
    const plan = await office.createNote('', 'Plan');
    expect(await call(bo, 'tags.add', { tag: 'work/pay', notes: [salaries] })).toMatchObject({ shared: [salaries] });
    expect(await call(bo, 'notes.append', { note: plan, text: '#Work' })).toMatchObject({ shared: [plan] });
    expect(await call(bo, 'notes.append', { note: plan, text: '#work' })).not.toHaveProperty('shared');
    await time.pass(1_000);
    expect(mia.titles).toEqual(['Offer', 'Plan', 'Salaries']);
  });

  it('that adds part of a tag is treated like typing, however fast', async () => {
    const { time, ana, offer, mia, call } = await setUpSharedTag();
    await call(ana, 'notes.edit', { note: offer, splices: [{ from: 7, to: 12, insert: 'discount #wor' }] });
    const last = await call(ana, 'notes.edit', { note: offer, splices: [{ from: 20, to: 20, insert: 'k' }] });
    await time.pass(9_000);
    expect([last.shared, mia.titles, mia.hasSeen('discount')]).toEqual([undefined, [], false]);
  });

  it('confirms a typed tag only by adding that tag, not by changing something else', async () => {
    const { time, bo, chen, salaries, mia, type, call } = await setUpSharedTag();
    await type(bo, salaries, '#pay #work');
    await call(chen, 'tags.rename', { tag: 'pay', to: 'money' });
    await call(chen, 'notes.edit', { note: salaries, splices: [{ from: 0, to: 0, insert: '#new ' }] });
    expect(await call(chen, 'bin.restore', { note: salaries })).not.toHaveProperty('shared');
    await time.pass(15_000);
    expect(mia.titles).toEqual(['Offer']);
    expect(await call(chen, 'tags.add', { tag: 'work', notes: [salaries] })).toMatchObject({ shared: [salaries] });
  });

  it('does not share previously deleted words, even if the host was asleep at the time', async () => {
    const { time, ana, bo, offer, mia, call } = await setUpSharedTag();
    ana.closeLid();
    await time.pass(6_000);
    await call(bo, 'notes.edit', { note: offer, splices: [{ from: 7, to: 12, insert: 'discount' }], committed: true });
    await call(bo, 'notes.edit', { note: offer, splices: [{ from: 7, to: 15, insert: '#work' }], committed: true });
    ana.openLid();
    await time.pass(15_000);
    expect([mia.titles, mia.hasSeen('discount')]).toEqual([['Offer'], false]);
  });

  it('does not share words whose deletion is waiting for a majority', async () => {
    const { office, time, ana, salaries, mia, call } = await setUpSharedTag();
    office.arrange();
    await call(ana, 'notes.edit', { note: salaries, splices: [{ from: 0, to: 16, insert: '#work' }] });
    await time.pass(1_000);
    expect([mia.titles, mia.hasSeen('71,000')]).toEqual([both, false]);
  });

  it('does not share words that were briefly in the note while it was untagged', async () => {
    const { time, ana, offer, mia, call } = await setUpSharedTag();
    await call(ana, 'notes.edit', { note: offer, splices: [{ from: 7, to: 12, insert: 'discount' }] });
    await call(ana, 'notes.edit', { note: offer, splices: [{ from: 7, to: 15, insert: '#work' }] });
    await time.pass(1_000);
    expect([mia.titles, mia.hasSeen('discount')]).toEqual([['Offer'], false]);
  });
});

it('a host shares no deleted words if the decision to share reaches it before the deletion', async () => {
  const { office, time, ana, salaries, type, call } = await setUpSharedTag();
  const { cluster } = await call(ana, 'status', {});
  const leader = office.laptops.find(({ member }) => member.self === cluster?.leader)!;
  const [host, writer] = office.laptops.filter((laptop) => laptop !== leader) as [Laptop, Laptop];
  const { visit } = await call(host, 'visits.create', { scope: { type: 'tag', tag: 'work' }, access: 'read' });
  const noor = new Reader(host, visit, 'Noor');
  await time.finish(noor.connect());
  await time.pass(500);
  const { window } = await type(writer, salaries, '#work');
  await time.pass(500);

  // The host still gets the writer's decisions, but no longer the log.
  office.arrange(...[leader, host].map(({ name }) => name[0]! + writer.name[0]!));
  await call(writer, 'notes.edit', { note: salaries, splices: [{ from: 0, to: window.text.length, insert: '' }] });
  await call(writer, 'notes.append', { note: salaries, text: '#work Paid monthly.' });
  await time.pass(2_000);
  await office.gather();
  await time.pass(15_000);
  expect([noor.hasSeen('monthly'), noor.hasSeen('71,000')]).toEqual([true, false]);
});
