import { beforeAll, describe, expect, it } from 'vitest';
import { commonEnds } from '../../../src/notes/text/common-ends.ts';
import { editAtRandom } from '../../renderer/editor/support/random-editing.ts';
import type { MemberProcess } from '../../support/members/harness.ts';
import { fixedSeed } from '../../support/seeded-random.ts';
import { sampleSize } from '../../support/thorough.ts';
import { step, story } from '../../support/story.ts';
import { PhoneEditor } from '../support/phone-editor.ts';
import { editorView, lanAddress, type Phone } from '../support/phone.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { checkPhone, screenshot, setUpPhones, share } from '../support/visits.ts';

const accesses = ['write', 'suggest'] as const;
const table = '| What | Who |\n| --- | --- |\n| Tent | Ana ‸ |';

/** Mia composes a word at `‸` while the colleague replaces `old` with `next`. */
const changesAroundWord: readonly (readonly [name: string, picture: string, old: string, next: string])[] = [
  ['writes below', 'Monday ‸\n\nNext', 'Next', 'Next point'],
  ['writes before it', 'On Monday ‸ at nine', 'On', 'On a'],
  ['writes after it', 'On Monday ‸ at nine', 'nine', 'nine or ten'],
  ['writes directly before it', 'On ‸ at nine', 'On ', 'On ('],
  ['writes directly after it', 'On ‸ at nine', ' at', ') at'],
  ['splits the line before it', 'One. Two ‸ three', '. ', '.\n\n'],
  ['splits the line after it', 'One ‸ two. Three', '. ', '.\n\n'],
  ['joins its line with the one above', 'One\n\ntwo ‸ three', '\n\n', ' '],
  ['turns its line into a heading', 'One ‸', 'One', '# One'],
  ['makes it bold', 'One ‸ two** three', 'One', '**One'],
  ['adds an item above', '1. tent\n2. map ‸', 'tent', 'tent\n2. rope'],
  ['writes in its cell', table, 'Ana', 'Ana and'],
  ['adds a row above', table, '| Tent', '| Map | Bo |\n| Tent'],
  ['writes above its table', `Gear\n\n${table}`, 'Gear', 'Gear\n\nand more'],
];

/** Suggesting mode adds only the withholding of nearby edits, so it needs one change of each kind. */
const changesWhileSuggesting = changesAroundWord.filter(([name]) =>
  ['writes before it', 'writes directly after it', 'splits the line before it', 'writes in its cell'].includes(name),
);

describe('a phone keyboard', { tags: ['browser', 'linux'] }, () => {
  const desktop = setUpDesktop();
  const startPhone = setUpPhones();
  let ana: MemberProcess;
  const urls = { write: '', suggest: '' };

  beforeAll(async () => {
    [ana] = (await desktop.members.clusterOf([{ name: 'Ana', listen: `${lanAddress}:0` }])) as [MemberProcess];
    for (const access of accesses) urls[access] = (await share(ana, { scope: { type: 'all' }, access })).url;
  });

  async function visit(access: (typeof accesses)[number] = 'write') {
    const mia = await startPhone();
    await mia.scan(urls[access], 'Mia');
    const editor = await PhoneEditor.start(mia, ana);
    const open = async (picture: string): Promise<void> => {
      await editor.open(picture.replace('‸', ''));
      await editor.select(picture.indexOf('‸'), picture.indexOf('‸'));
    };
    /** Makes a minimal edit, as a person would. */
    const colleagueWrites = async (old: string, next: string): Promise<void> => {
      const at = (await mia.text()).indexOf(old);
      if (next.startsWith(old)) return editor.colleagueInserts(at + old.length, next.slice(old.length));
      if (next.endsWith(old)) return editor.colleagueInserts(at, next.slice(0, -old.length));
      return editor.colleagueReplaces(at, at + old.length, next);
    };
    return { mia, editor, open, colleagueWrites };
  }

  it("can pause mid-word while the page shows other people's edits", story, async () => {
    const { mia, editor, open, colleagueWrites } = await visit();
    for (const [name, picture, old, next] of changesAroundWord)
      await step(`a colleague ${name}`, async () => {
        await open(picture);
        for (const letters of ['y', 'ye']) await editor.setWord(letters);
        await colleagueWrites(old, next);
        await editor.setWord('yes');
        const expected = picture.replace(old, next).replace('‸', 'yes');
        await expect.poll(() => editor.textOfHost(), { interval: 10 }).toBe(expected);
        await editor.commit('Yes');
        await editor.untilText(expected.replace('yes', 'Yes'));
      });

    await step('the keyboard resumes composing an existing word', async () => {
      await open('On Mon‸ at nine');
      await editor.setWord('Mon', [3, 6]);
      await colleagueWrites('On', 'On a');
      await editor.commit('Monday');
      await editor.untilText('On a Monday at nine');
    });

    await step("a composed word is escaped like typed text, even after a colleague's edit", async () => {
      await open(table);
      await editor.setWord('a');
      await colleagueWrites('Tent', 'Tents');
      await editor.commit('a|b');
      await editor.untilText(table.replace('Tent', 'Tents').replace('‸', 'a\\|b'));
    });

    await step('a word fills the empty passage of a comment', async () => {
      const comment = '{>>Bo · 2026-03-20T09:20:00Z · 20a001: Which?<<}';
      await open(`Bring {====}${comment}‸ along`);
      await editor.compose('soup');
      await editor.untilText(`Bring {==soup==}${comment} along`);
    });

    await step('an edit inside the word ends the composition, and so does a button', async () => {
      const isComposing = (): Promise<boolean> => mia.page.evaluate(`${editorView}.compositionStarted`);
      await open('On ‸');
      await editor.setWord('Mnday');
      await colleagueWrites('M', 'Mo');
      expect(await isComposing()).toBe(false);
      await editor.commit(' ');
      await editor.setWord('noon');
      await editor.press('task');
      expect(await isComposing()).toBe(false);
      await editor.commit('!');
      await editor.untilText('- [ ] On Monday noon!');
    });
    expect(mia.errors).toEqual([]);
  });

  it('can pause mid-word while suggesting, whatever a colleague changes around the word', story, async () => {
    const { mia, editor, open } = await visit('suggest');
    for (const [name, picture, old, next] of changesWhileSuggesting)
      await step(`a colleague ${name}`, async () => {
        await open(`${picture}\n\nThe end`);
        await editor.spell('y', 'ye');
        const at = picture.replace('‸', '').indexOf(old);
        const { start, end } = commonEnds(old, next);
        await editor.colleagueMayBeWithheld(at + start, at + old.length - end, next.slice(start, next.length - end));
        await editor.spell('yex', 'ye', 'yes');
        await editor.commit('Yes');
        await expect.poll(async () => (await mia.text()).match(/\w*ye\w*/gi)).toEqual(['Yes']);
      });

    await step('a withheld edit of the word that the keyboard has resumed ends the composition', async () => {
      await open('On Mnday‸ at nine');
      await editor.setWord('Mnday', [3, 8]);
      await editor.sendAsColleague(4, 4, 'o');
      await editor.untilText('On Monday at nine');
      expect(await mia.page.evaluate(`${editorView}.compositionStarted`)).toBe(false);
      await editor.commit('s');
      await editor.untilText('On Mondays at nine');
    });
    expect(mia.errors).toEqual([]);
  });

  it.each(accesses)('loses no input on a %s link while a colleague types continuously', async (access) => {
    const { mia, editor, open } = await visit(access);
    await open('One, two, start ‸');
    const lines = access === 'write' ? 8 : 3;
    let isTyping = true;
    let letters = 0;
    const colleague = (async () => {
      for (; isTyping; letters += 1) await editor.sendAsColleague(0, 0, 'x');
    })();
    for (let line = 0; line < lines; line += 1) {
      for (const letter of ['s', 'so', 'sou']) await editor.setWord(letter);
      await editor.commit('soups');
      await editor.press('Backspace');
      await editor.press('Enter');
    }
    isTyping = false;
    await colleague;
    await editor.untilText(`${'x'.repeat(letters)}One, two, start ${'soup\n'.repeat(lines)}`);
    expect(mia.errors).toEqual([]);
  });

  it.each(accesses)('neither drops nor duplicates a keystroke on a %s link', story, async (access) => {
    const { mia, editor, open } = await visit(access);
    // Simulate the parser and autocompletion, which update the editor from timers.
    await mia.page.evaluate(`addEventListener('input', () => ${editorView}.dispatch({}))`);

    await step('Enter', async () => {
      await open('Tent‸');
      await editor.press('Enter');
      await editor.commit('1');
      await editor.untilText('Tent\n1');
    });

    await step('Enter in a list, during a composition', async () => {
      await open('- hot ‸');
      await editor.setWord('tea');
      await editor.press('Enter');
      await editor.setWord('m');
      await editor.commit('map');
      await editor.untilText('- hot tea\n- map');
    });

    await step('a space and Backspace that arrive as a composition ends', async () => {
      await open('Hot ‸');
      await editor.setWord('te');
      await Promise.all([editor.commit('tea'), editor.commit(' ')]);
      await editor.setWord('no');
      await Promise.all([editor.commit('nows'), editor.press('Backspace')]);
      await editor.untilText('Hot tea now');
    });

    await step('Backspace in an existing word that the keyboard has resumed', async () => {
      await open('Cross the brige‸ today.');
      await editor.setWord('brige', [10, 15]);
      await editor.spell('brig', 'bri', 'brid', 'bridg', 'bridge');
      await editor.commit('bridge');
      await editor.untilText('Cross the bridge today.');
      await expect.poll(() => editor.acceptedTextOfHost()).toBe('Cross the bridge today.');
    });

    await step('Backspace in a new word that has already been sent', async () => {
      await open('At the mill‸ today.');
      await editor.commit(' ');
      await editor.spell('p', 'po', 'pom');
      await expect.poll(() => editor.textOfHost()).toContain('pom');
      await editor.spell('po', 'pon', 'pond');
      await editor.commit('pond');
      await editor.untilText('At the mill pond today.');
      await expect.poll(() => editor.acceptedTextOfHost()).toBe('At the mill pond today.');
    });
    expect(mia.errors).toEqual([]);
  });

  it('keeps the current line visible in landscape', story, async () => {
    const { mia, editor, open } = await visit();
    const wide = `| ${'Kilograms | '.repeat(7)}\n|${' --- |'.repeat(7)}\n|${' 12 |'.repeat(7)}`;
    await open(`${wide}\n\n${'A point\n\n'.repeat(6)}Budget‸\n\nLast point`);
    await checkPhone(mia, 'wide-table');

    for (const height of [130, 100])
      await step(`the keyboard leaves ${height} px`, async () => {
        await mia.page.setViewportSize({ width: 740, height });
        await mia.type('s');
        await expect.poll(() => isInSight(mia, 'Budgets')).toBe(true);
      });
    await mia.page.setViewportSize({ width: 740, height: 130 });
    await checkPhone(mia, 'sideways');

    await step('the comment field is visible too', async () => {
      await mia.get('bar-comment').tap();
      await mia.type('How much?');
      const { y, height } = (await mia.get('comment-field').boundingBox())!;
      expect([y >= 0, y + height <= 130]).toEqual([true, true]);
      await screenshot(mia, 'sideways-comment');
      await mia.get('send-comment').tap();
      await expect.poll(() => editor.textOfHost()).toContain('How much?');
    });
  });

  const seeds = Array.from({ length: sampleSize(3) }, (_, index) => fixedSeed(1) + index);

  it.each(seeds)('never changes hidden text unintentionally during random editing (seed %i)', async (seed) => {
    const { mia, editor } = await visit();
    expect(await editAtRandom(editor, seed, 15)).toBe(null);
    expect(mia.errors).toEqual([]);
  });
});

function isInSight(phone: Phone, text: string): Promise<boolean> {
  return phone.page.evaluate(`(() => {
    const line = [...document.querySelectorAll('.cm-line')].find((each) => each.textContent.includes('${text}'));
    const { left, top, bottom } = line.getBoundingClientRect();
    return [top + 3, bottom - 3].every((y) => line.contains(document.elementFromPoint(left + 10, y)));
  })()`);
}
