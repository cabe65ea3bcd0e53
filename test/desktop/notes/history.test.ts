import { ChangeSet } from '@codemirror/state';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { changesToJson } from '../../../src/notes/text/change-json.ts';
import type { Command } from '../../../src/notes/types.ts';
import { fill } from '../../support/members/filled-log.ts';
import type { MemberProcess } from '../../support/members/harness.ts';
import { appendText, readText } from '../../support/members/notes.ts';
import { step, story } from '../../support/story.ts';
import { checkScreen } from '../support/appearance.ts';
import { patienceMs, type DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';

const note = 'a'.repeat(32);
/** A second note with the same history. Every test that uses it restores its text afterwards. */
const twin = 'b'.repeat(32);
const firstText = `We meet at the **harbour** at ten, next to the [old lighthouse](https://example.org). If it rains we take the tram and have breakfast first.

## Bring
- [x] Tents, two of them
- [x] Stove and gas
- [ ] Something to read on the boat

## Budget
| What | Euro | Who pays |
| --- | --- | --- |
| Hotel | 420 | Chen |

Ask Chen about the tickets.`;

/** Each revision is [minutes ago, old text, new text]. */
const revisions = [
  [1_500, '', firstText],
  [260, 'ten', 'nine'],
  [
    95,
    '\n\nAsk',
    '\n| Boat, half a day | 240 | Ana |\n| Dinner by the water | 180 | Bo |\n| Trams | 36 | Everyone |\n\nAsk',
  ],
  [31, '- [ ] S', '- [ ] Rope and a head torch\n- [ ] S'],
] as const;

const textAfter = (count: number): string =>
  revisions.slice(0, count).reduce((text, [, old, insert]) => text.replace(old, insert), '');

function* earlierWriting(note: string, title: string): Generator<Command> {
  yield { type: 'create-note', note, title };
  for (const [base, [minutes, old, text]] of revisions.entries()) {
    const before = textAfter(base);
    const from = before.indexOf(old);
    const isInsertion = old !== '' && text.endsWith(old);
    const splice = isInsertion
      ? { from, insert: text.slice(0, -old.length) }
      : { from, to: from + old.length, insert: text };
    const changes = changesToJson(ChangeSet.of(splice, before.length));
    yield { type: 'edit-note', note, base, sequence: base + 1, changes, atMs: Date.now() - minutes * 60_000 };
  }
}

describe('the history', () => {
  const desktop = setUpDesktop();
  let ana: DesktopApp;
  let bo: MemberProcess;

  const eventually = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: patienceMs });
  const marked = (tag: 'ins' | 'del') =>
    eventually(async () => (await ana.get('version-text').locator(tag).allTextContents()).join(' '));
  const press = (key: string) => ana.page.keyboard.press(key);

  beforeAll(async () => {
    bo = await desktop.members.start({ name: 'Bo', snapshotEntries: 6, trailingEntries: 0 });
    await bo.call('create', { clusterName: 'Design studio' });
    await bo.end('SIGTERM');
    await fill(bo, [...earlierWriting(note, 'Offsite in Lisbon'), ...earlierWriting(twin, 'Twin')]);
    bo = await desktop.members.restart(bo);
    await bo.until('the log is compacted', ({ cluster }) => (cluster?.snapshotIndex ?? 0) > 0);
    ana = await desktop.start('History', '--no-mdns');
    await ana.join(bo, 'Ana');
    await ana.resize(1280, 800);
  });

  beforeEach(async () => {
    if (bo.child.killed) bo = await desktop.members.restart(bo);
    await ana.untilHere(2, 2);
    if (await ana.get('history').isVisible()) await ana.get('history-button').click();
  });

  it('is empty for a new note, and updates as the user types', async () => {
    await ana.createNote('Groceries');
    await ana.get('history-button').click();
    await ana.get('no-versions').waitFor();
    await ana.type('Milk, bread');
    await ana.get('version').filter({ hasText: 'Created the note' }).waitFor();
  });

  it('says when older versions were dropped', async () => {
    const { note: status } = await bo.call('notes.create', { title: 'Status' });
    // Each replaced text takes 360 kB of the note's 8 MiB.
    const length = 120_000;
    for (let round = 0; round < 26; round += 1) {
      const insert = `${String.fromCharCode(0x4e00 + round).repeat(99)}\n`.repeat(length / 100);
      await bo.call('notes.edit', { note: status, splices: [{ from: 0, to: 0, insert }], committed: true });
      await bo.call('notes.edit', { note: status, splices: [{ from: 0, to: length, insert: '' }], committed: true });
    }
    await appendText(bo, status, 'All is well.');
    await ana.openNote('Status');
    await ana.get('history-button').click();
    await ana.get('versions-dropped').scrollIntoViewIfNeeded();
    await checkScreen(ana, 'history-dropped');
  });

  it("lets a new member read, compare and restore other people's versions", story, async () => {
    await step('reaches a new member, with authors and descriptions', async () => {
      await ana.openNote('Offsite');
      await ana.untilText(textAfter(4));
      await ana.page.mouse.move(0, 0);
      await ana.type(' Done.');
      await eventually(() => readText(bo, note)).toContain('Done.');
      await appendText(bo, note, ' Thanks!');
      await press('ControlOrMeta+Shift+H');
      await eventually(() => ana.get('version').locator('b').allTextContents()).toEqual([
        'You and Bo',
        'Bo',
        'Bo',
        'Bo',
        'Bo',
      ]);
      const descriptions = await ana.get('version').locator('small').allInnerTexts();
      expect(descriptions.map((text) => text.replace(/\s+/g, ' '))).toEqual([
        'Budget: + Done. Thanks!',
        'Bring: + Rope and a head torch',
        'Budget: + 3 lines',
        '− ten + nine',
        'Created the note',
      ]);
    });

    await step('shows any version and compares any two, by keyboard', async () => {
      await ana.get('version').first().and(ana.page.locator(':focus')).waitFor();
      for (const key of ['ArrowDown', 'ArrowDown']) await press(key);
      await marked('ins').toContain('Dinner by the water');
      await checkScreen(ana, 'history');
      for (const key of ['Tab', 'ArrowLeft']) await press(key);
      await marked('ins').toBe('nine');
      await marked('del').toBe('ten');
      for (const key of ['Tab', 'ArrowDown', 'ArrowDown']) await press(key);
      await marked('del').toMatch(/Rope.*Trams.*Thanks/s);
      await checkScreen(ana, 'history-compared');
    });

    await step('restores a version, merges a concurrent edit, and keeps the later versions', async () => {
      const { epoch, version, text } = await bo.call('notes.open', { note });
      for (const key of ['Tab', 'Enter']) await press(key);
      await eventually(() => readText(bo, note)).toBe(textAfter(2));
      const changes = changesToJson(ChangeSet.of({ from: text.indexOf(' and gas'), insert: ', pots' }, text.length));
      await bo.call('notes.push', { note, epoch, version, updates: [{ clientId: 'bo', changes, continues: false }] });
      await ana.untilText(textAfter(2).replace('Stove', 'Stove, pots'));

      await ana.get('version').filter({ hasText: 'Restored an earlier version' }).waitFor();
      await ana.get('version').filter({ hasText: ', pots' }).waitFor();
      expect(await ana.get('version').count()).toBe(7);
      await ana.get('version').nth(2).click();
      await ana.get('version-text').filter({ hasText: 'Done. Thanks!' }).waitFor();
      await ana.get('restore-version').click();
      await ana.untilText(text);
      await ana.get('version-text').waitFor({ state: 'detached' });
      await press('Escape');
      await ana.page.locator('[data-testid=editor]:focus').waitFor();
    });
  });

  it.each(['the history', 'the editor', 'a button'])(
    'undoes a restore from %s, and keeps what Bo has written since',
    async (where) => {
      const before = textAfter(4);
      await ana.openNote('Twin');
      await ana.untilText(before);
      await ana.get('history-button').click();
      await ana.get('version').filter({ hasText: 'Created the note' }).click();
      await ana.get('restore-version').click();
      await eventually(() => readText(bo, twin)).toBe(firstText);
      await bo.call('notes.edit', { note: twin, splices: [{ from: 0, to: 0, insert: 'Hi! ' }] });
      await ana.untilText(`Hi! ${firstText}`);
      if (where === 'the editor') await ana.get('editor').focus();
      await (where === 'a button' ? ana.get('toast-action').click() : press('ControlOrMeta+z'));
      await eventually(() => readText(bo, twin)).toBe(`Hi! ${before}`);
      await ana.get('toast').waitFor({ state: 'detached' });
      await bo.call('notes.edit', { note: twin, splices: [{ from: 0, to: 4, insert: '' }], committed: true });
      await ana.untilText(before);
    },
  );

  it('does not duplicate text that Bo restored before Ana pressed Ctrl+Z', async () => {
    const before = textAfter(4);
    await ana.openNote('Twin');
    await ana.untilText(before);
    await ana.get('editor').focus();
    for (const key of ['ControlOrMeta+a', 'x']) await press(key);
    await eventually(() => readText(bo, twin)).toBe('x');
    await bo.call('notes.edit', { note: twin, splices: [{ from: 0, to: 1, insert: before }] });
    await ana.untilText(before);
    await press('ControlOrMeta+z');
    await ana.untilText(before);
  });

  it('lists the versions of a note that was created and wiped without a majority, and restores one', async () => {
    await bo.end('SIGKILL');
    await ana.untilHere(1, 2);
    await ana.createNote('Minutes');
    const minutes = 'We meet on Friday.\nBo books the hall.\nAna brings the tents.';
    await ana.insert(minutes);
    for (const key of ['ControlOrMeta+a', 'x']) await press(key);
    await ana.get('history-button').click();
    const labelled = ana.get('version').filter({ hasText: /Waiting.*Created the note/s });
    await ana.page.evaluate('void raftpad.setSettings({ showRaftPanel: true })');
    await labelled.waitFor();
    await ana.page.evaluate('void raftpad.setSettings({ showRaftPanel: false })');
    await labelled.waitFor({ state: 'detached' });
    await ana.get('version').filter({ hasText: 'Created the note' }).click();
    await ana.get('version-text').filter({ hasText: 'Bo books the hall.' }).waitFor();
    await checkScreen(ana, 'history-waiting');
    await ana.get('restore-version').click();
    await ana.untilText(minutes);
  });
});
