import { describe, expect, it, onTestFinished } from 'vitest';
import type { VisitAccess } from '../../../src/api/contract.ts';
import type { Laptop } from '../support/laptop.ts';
import { Office } from '../support/office.ts';
import { VisitorPage } from './page.ts';
import { Reader } from './reader.ts';

const secret = '密';
const remark = `%%\nThe margin is ${secret}.\nGo down to 700 if needed.\n%%\n\n`;
const offer = `The price is 900.\n\n${remark}Valid until May.`;

/** Ana is the host. Her links are read-only by default. */
async function setUp(text = offer, title = 'Offer') {
  const office = await Office.open({ laptops: 3 });
  onTestFinished(() => office.close());
  const { time } = office;
  const [ana, bo] = office.laptops as [Laptop, Laptop];
  const note = await office.createNote(text, title);
  const readers: Reader[] = [];
  let link = '';
  const connect = async (): Promise<void> => {
    readers.push(new Reader(ana, link));
    await time.finish(readers.at(-1)!.connect());
    await time.pass(1_000);
  };
  const replace = async (laptop: Laptop, old: string, insert: string): Promise<void> => {
    const from = (await time.finish(laptop.call('notes.read', { note, local: true }))).text.indexOf(old);
    expect(from).not.toBe(-1);
    await time.finish(laptop.call('notes.edit', { note, splices: [{ from, to: from + old.length, insert }] }));
  };
  return {
    ...{ office, time, ana, bo, note, readers, connect, replace },
    share: async (access: VisitAccess = 'read'): Promise<void> => {
      link = (await time.finish(ana.call('visits.create', { scope: { type: 'note', note }, access }))).visit;
      await connect();
    },
    change: async (laptop: Laptop, old: string, insert: string): Promise<void> => {
      await replace(laptop, old, insert);
      await time.pass(6_000);
    },
    isolateBo: async (): Promise<void> => {
      office.arrange('AC', 'B');
      await time.pass(6_000);
    },
    restartAna: async (): Promise<void> => {
      await time.finish(ana.quit());
      await time.finish(ana.start());
      await time.pass(8_000);
    },
    resume: async (laptop = ana) => (await time.finish(laptop.call('visits.shareNow', { notes: [note] }))).shared,
    pauses: async () => (await time.finish(ana.call('visits.list', {}))).visits[0]?.pauses ?? [],
    newLines: async (laptop = ana) => (await time.finish(laptop.call('visits.previewResume', { note }))).lines,
    /** Resolves to the text, or to the error code. */
    shown: () =>
      time.finish(readers.at(-1)!.call('notes.open', { note })).then(
        (state) => state.text,
        (error: unknown) => (error as { code: string }).code,
      ),
    hasLeaked: () => readers.some((reader) => reader.hasSeen(secret)),
  };
}

describe('unclear marks', () => {
  it.each([
    ['list items', `Budget %%a\n- ${secret}\n%%`, 1],
    ['paragraphs', `Budget\n\nis <!-- a\n\n${secret} -->`, 3],
    ['an unclosed code fence', `Budget\n\n\`\`\`\n\n%%${secret}%%`, 3],
  ])('pause a read-only link: %s', async (_case, text, line) => {
    const { note, share, pauses, shown, hasLeaked } = await setUp(text);
    await share();
    expect(await pauses()).toEqual([{ note, reason: 'unclear', line }]);
    expect([await shown(), hasLeaked()]).toEqual(['note-paused', false]);
  });

  it('stop pausing it once the missing mark is added', async () => {
    const { bo, share, change, shown, hasLeaked } = await setUp('Tents cost 900');
    await share();
    await change(bo, 'Tents', `Tents %%${secret}`);
    expect(await shown()).toBe('note-paused');
    await change(bo, ' cost', '%% cost');
    expect([await shown(), hasLeaked()]).toEqual(['Tents  cost 900', false]);
  });
});

it('visitors get a title only up to its first mark, and cannot search the rest', async () => {
  const { time, ana, hasLeaked, readers } = await setUp('Budget', `Offer %%${secret} low%%`);
  const { visit } = await time.finish(ana.call('visits.create', { scope: { type: 'all' } }));
  const mia = new Reader(ana, visit);
  readers.push(mia);
  await time.finish(mia.connect());
  const search = async (text: string) => (await time.finish(mia.call('search', { text }))).hits?.length;
  expect([await search('offer'), await search('low')]).toEqual([1, 0]);
  expect([mia.titles, hasLeaked()]).toEqual([['Offer'], false]);
});

describe('a remark that loses a mark', () => {
  it.each([
    ['is deleted', remark, ''],
    ['is turned into code', remark, `\`\`\`\n${remark}\`\`\`\n`],
    ['has both marks split', remark, remark.replaceAll('%%', '% %')],
  ])('pauses the note until a member resumes it, if it %s', async (_case, old, insert) => {
    const { time, bo, note, share, change, pauses, shown, resume, hasLeaked } = await setUp();
    await share();
    await change(bo, old, insert);
    expect([await pauses(), await shown(), hasLeaked()]).toEqual([
      [{ note, reason: 'lost-mark' }],
      'note-paused',
      false,
    ]);
    expect(await resume(bo)).toEqual([note]);
    await time.pass(1_000);
    expect(await shown()).toContain('Valid until May.');
  });

  it('cannot be resumed during the first three seconds', async () => {
    const { time, ana, note, share, replace, pauses, resume } = await setUp();
    await share();
    await replace(ana, remark, '');
    await time.pass(2_000);
    expect([await resume(), await pauses()]).toEqual([[], [{ note, reason: 'lost-mark', isNew: true }]]);
    await time.pass(1_500);
    expect([await resume(), await pauses()]).toEqual([[note], []]);
  });

  it('hides the words that a colleague adds at the same moment, and shows them to members', async () => {
    const { time, ana, bo, note, share, newLines, hasLeaked } = await setUp('Net. %%Go down.%%');
    await share();
    const edit = (laptop: Laptop, from: number, to: number, insert: string) =>
      laptop.call('notes.edit', { note, splices: [{ from, to, insert }] });
    await time.finish(Promise.all([edit(ana, 4, 17, ''), edit(bo, 14, 14, ` ${secret}`)]));
    await time.pass(6_000);
    expect(hasLeaked()).toBe(false);
    for (const laptop of [ana, bo])
      expect(await newLines(laptop)).toMatchObject([{ line: 1, text: expect.stringContaining(secret) as string }]);
  });

  it.each([
    ['first', `%% Go down to 700 if needed.\nThe margin is ${secret}. %%`],
    ['last', `<!-- The margin is ${secret}.\nGo down to 700 if needed. -->`],
  ])('stays hidden if a conflict repeats its %s line', async (_case, text) => {
    const { office, ana, bo, share, isolateBo, change, shown, hasLeaked } = await setUp(`Net.\n\n${text}\n\nEnd.`);
    await share();
    await isolateBo();
    await change(ana, '700', `${secret}1`);
    await change(bo, '700', `${secret}2`);
    await office.gather();
    expect([await shown(), hasLeaked()]).toEqual(['note-paused', false]);
  });
});

describe('words that arrive after their remark was deleted', () => {
  it.each([false, true])('pause the note again (with restarts: %s)', async (restarts) => {
    const scene = await setUp();
    const { office, ana, bo, note, change } = scene;
    await scene.share();
    await scene.isolateBo();
    await change(bo, '700', secret);
    if (restarts) await scene.restartAna();
    await change(ana, remark, '');
    expect(await scene.resume()).toEqual([note]);
    if (restarts) await scene.restartAna();
    await office.gather();
    await scene.connect();
    expect([await scene.shown(), scene.hasLeaked()]).toEqual(['note-paused', false]);
    expect(JSON.stringify(await scene.newLines())).toContain(secret);
  });

  it.each([
    ['an earlier version', offer],
    ['no version', 'The price is 900.\n\nValid until May.'],
  ])('pause a link that was created after the deletion, if %s has the remark', async (_case, text) => {
    const scene = await setUp(text);
    const { office, time, ana, bo, change } = scene;
    if (text === offer) await time.pass(10 * 60_000);
    else await change(ana, 'Valid', `${remark}Valid`);
    await scene.isolateBo();
    await change(bo, '700', secret);
    await change(ana, remark, '');
    await scene.share();
    expect(await scene.shown()).toBe('The price is 900.\n\nValid until May.');
    await office.gather();
    expect([await scene.shown(), scene.hasLeaked()]).toEqual(['note-paused', false]);
  });
});

describe('the passage of a visitor’s closed thread', () => {
  const comment = '{>>Mia (visitor) · 2026-03-14T09:30:00Z · abc123: Why?<<}';

  async function setUpThread() {
    const scene = await setUp('Net. Tents cost 900. End.');
    const { time, note, readers } = scene;
    await scene.share('suggest');
    const mia = readers[0]!;
    const { window } = new VisitorPage(mia, note);
    await time.finish(window.session.open());
    window.replace({ from: 5, to: 19, insert: `{==Tents cost 900==}${comment}` });
    await time.pass(2_000);
    const passages = async () =>
      (await time.finish(mia.call('threads.closed', { note }))).threads.map(({ passage }) => passage);
    return { ...scene, passages };
  }

  it('is withheld while the note is paused', async () => {
    const { ana, change, resume, passages } = await setUpThread();
    await change(ana, `{==Tents cost 900==}${comment}`, 'Tents cost 900');
    expect(await passages()).toEqual(['Tents cost 900']);
    await change(ana, 'End.', 'End. %%low%%');
    expect(await passages()).toEqual(['']);
    await change(ana, ' %%low%%', '');
    await resume();
    expect(await passages()).toEqual(['Tents cost 900']);
  });

  it('stays withheld if it was deleted with a remark around it', async () => {
    const { ana, note, change, resume, passages, hasLeaked } = await setUpThread();
    await change(ana, '{==', '%%{==');
    await change(ana, ' End.', '%% End.');
    await change(ana, '900', secret);
    await change(ana, `%%{==Tents cost ${secret}==}${comment}.%%`, '');
    expect(await resume()).toEqual([note]);
    expect([await passages(), hasLeaked()]).toEqual([[''], false]);
  });
});

it('merges never pause a note whose only marks are code and arrows', async () => {
  const scene = await setUp('Bring 10 cups --> now.\n\n```mermaid\n%% old\n```');
  const { office, ana, bo, change } = scene;
  await change(ana, '%% old', '%% new');
  await scene.share();
  await scene.isolateBo();
  await change(bo, '10', '24');
  await change(ana, '10 cups -->', '35 cups');
  await change(ana, '%% new', '');
  await office.gather();
  expect([await scene.pauses(), await scene.shown()]).toEqual([[], expect.stringContaining('24')]);
});
