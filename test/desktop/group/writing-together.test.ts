import { expect, it } from 'vitest';
import { attachmentMarkdown } from '../../../src/api/attachments/attachments.ts';
import { everyoneVotes, type MemberProcess } from '../../support/members/harness.ts';
import { png } from '../../support/members/images.ts';
import { checkScreen } from '../support/appearance.ts';
import { patienceMs } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const desktop = setUpDesktop();
const patience = { timeout: patienceMs };

it('two of five laptops write a list with an image, which is committed when one of them reaches two others', async () => {
  const [ana, bo, others] = await Promise.all([
    desktop.start('Ana', '--no-mdns'),
    desktop.start('Bo', '--no-mdns'),
    desktop.members.cluster('Chen', 'Dee', 'Eli'),
  ]);
  await ana.join(others[0]!, 'Ana');
  await bo.join(others[0]!, 'Bo');
  await everyoneVotes(others, 5, patienceMs);
  await Promise.all(others.map((other) => other.end('SIGKILL')));
  for (const app of [ana, bo]) await app.untilHere(2, 5);

  await ana.createNote('Packing list');
  await ana.type('- tents\nrope');
  await bo.openNote('Packing list');
  await bo.untilText('- tents\n- rope');
  await ana.page.keyboard.press('ArrowUp');
  await ana.page.keyboard.press('End');
  await Promise.all([ana.page.keyboard.type(' and pegs'), bo.type('\nstove\n\n')]);
  const list = '- tents and pegs\n- rope\n- stove\n\n';
  await bo.untilText(list);
  // Undo reverts only Ana's own text.
  await ana.untilText(list);
  await ana.page.keyboard.press('ControlOrMeta+z');
  await bo.until(
    'her words are gone',
    async () => /^- tents.*(?<!pegs)\n- rope\n- stove\n\n$/.test(await bo.text()),
    () => bo.text(),
  );
  await ana.page.keyboard.press('ControlOrMeta+Shift+Z');
  await bo.untilText(list);
  await bo.get('person-cursor').waitFor();

  const map = png(320, 120);
  await ana.page.keyboard.press('ControlOrMeta+End');
  await ana.page.evaluate(`{
    const clipboardData = new DataTransfer();
    clipboardData.items.add(new File([new Uint8Array([${map.content.join()}])], 'map.png', { type: 'image/png' }));
    document.activeElement.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }`);
  const text = `${list}${attachmentMarkdown(map.name, 'map.png')}\n`;
  await bo.untilText(text);
  const widthShown = `document.querySelector('[data-testid=picture] img')?.naturalWidth`;
  await expect.poll(() => bo.page.evaluate(widthShown), patience).toBe(320);
  for (const app of [ana, bo]) {
    await app.get('saved').filter({ hasText: 'Saved here' }).waitFor();
    await expect
      .poll(async () => (await app.holders()).filter((line) => line.includes('Has')), patience)
      .toHaveLength(1);
  }
  expect(await bo.get('saved').getAttribute('data-standing')).toBe('waiting');
  await checkScreen(bo, 'two-of-five');

  await ana.close();
  const back = await Promise.all(others.slice(0, 2).map((other) => desktop.members.restart(other)));
  await bo.page
    .locator('[data-testid=saved][data-standing=safe]')
    .filter({ hasText: 'Safe with the others' })
    .waitFor();
  expect(await bo.text()).toBe(text);
  for (const laptop of back)
    await expect
      .poll(() => contentOf(laptop), patience)
      .toEqual({ title: 'Packing list', text, images: [map.name], authors: ['Ana', 'Bo'] });
});

/** Returns the committed state of the list, and the images on the laptop. */
async function contentOf(laptop: MemberProcess) {
  const { notes } = await laptop.call('notes.list', { linearizable: true });
  const note = notes.find(({ title }) => title === 'Packing list')?.note;
  if (note === undefined) return null;
  const { title, text } = await laptop.call('notes.read', { note });
  const { versions } = await laptop.call('history.list', { note });
  const { images } = await laptop.call('images.list', {});
  return {
    title,
    text,
    images: images.filter(({ here }) => here).map(({ name }) => name),
    authors: [...new Set(versions.flatMap(({ authors }) => authors.map(({ name }) => name)))].sort(),
  };
}
