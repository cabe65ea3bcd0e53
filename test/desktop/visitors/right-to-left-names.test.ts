import { describe, expect, it } from 'vitest';
import type { MemberProcess } from '../../support/members/harness.ts';
import { lanAddress } from '../support/phone.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { addNote, setUpPhones, share, textOf } from '../support/visits.ts';

const desktop = setUpDesktop();

it(
  'a right-to-left name or title keeps its place in a sentence, and is copied without marks',
  { tags: 'electron' },
  async () => {
    const [app, [dana]] = await Promise.all([
      desktop.start('Ana', '--no-mdns'),
      desktop.members.cluster('דנה') as Promise<[MemberProcess]>,
    ]);
    await app.join(dana, 'Ana');
    await app.untilHere(2, 2);
    await app.resize(1280, 800);
    const ana = await app.connectToMember();
    const { note } = await ana.call('notes.create', { title: 'خطة' });
    await ana.call('notes.append', { note, text: 'Tents', committed: true });
    await dana.call('notes.list', { linearizable: true });
    await dana.call('notes.delete', { note });
    await app.get('nav-for-me').click();
    await app.get('deletion').waitFor();

    const sentence = `document.querySelector('[data-testid=deletion] [data-testid=open-line] > span').lastChild`;
    const fromLeft = `['خطة', 'deleted', 'דנה'].map((word) => {
    const node = ${sentence};
    const range = new Range();
    range.setStart(node, node.data.indexOf(word));
    range.setEnd(node, node.data.indexOf(word) + word.length);
    return { word, left: range.getBoundingClientRect().left };
  }).sort((a, b) => a.left - b.left).map(({ word }) => word)`;
    expect(await app.page.evaluate(fromLeft)).toEqual(['דנה', 'deleted', 'خطة']);

    const copied = await app.page.evaluate(`{
    const node = ${sentence};
    node.parentElement.style.userSelect = 'text';
    getSelection().setBaseAndExtent(node, 0, node, node.length);
    const clipboardData = new DataTransfer();
    node.parentElement.dispatchEvent(new ClipboardEvent('copy', { clipboardData, bubbles: true, cancelable: true }));
    clipboardData.getData('text/plain');
  }`);
    expect(copied).toBe('דנה deleted “خطة”');
  },
);

describe('a visitor with a right-to-left name', { tags: ['browser', 'linux'] }, () => {
  const startPhone = setUpPhones();

  it('signs her comment without marks', async () => {
    const ana = (await desktop.members.clusterOf([{ name: 'Ana', listen: `${lanAddress}:0` }]))[0]!;
    const note = await addNote(ana, 'Kit', 'One tent');
    const rana = await startPhone();
    await rana.scan((await share(ana, { scope: { type: 'note', note }, access: 'write' })).url, 'رنا');
    await rana.tapBehind('tent');
    await rana.get('bar-comment').tap();
    await rana.get('comment-field').fill('The big one?');
    await rana.get('send-comment').tap();
    await expect.poll(() => textOf(ana, note)).toContain('رنا (visitor)');
    expect(await textOf(ana, note)).not.toMatch(/\p{Bidi_Control}/u);
  });
});
