import { expect, it } from 'vitest';
import { lanAddress } from '../support/phone.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { addNote, setUpPhones, share } from '../support/visits.ts';

const desktop = setUpDesktop();
const startPhone = setUpPhones();

it(
  'the banner about a missing host has no space between Chinese sentences',
  { tags: ['browser', 'linux'] },
  async () => {
    const ana = (await desktop.members.clusterOf([{ name: 'Ana', listen: `${lanAddress}:0` }]))[0]!;
    const note = await addNote(ana, 'Trip', 'Tents');
    const { url } = await share(ana, { scope: { type: 'note', note }, access: 'write' });
    const chen = await startPhone('zh-CN');
    await chen.scan(url, 'Chen');
    await chen.tapBehind('Tents');
    await ana.end('SIGTERM');
    await chen.type(' and rope');
    await expect.poll(() => chen.get('away').textContent()).toMatch(/链接已失效。\p{Script=Han}/u);
  },
);
