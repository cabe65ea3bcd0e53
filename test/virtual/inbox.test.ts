import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Method, Params, Results } from '../../src/api/contract.ts';
import { OriginalLines } from '../../src/notebook/catalog/copied-lines.ts';
import { writeComment } from '../../src/notes/text/critic-marks.ts';
import { imageOf } from './support/disk-image.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

/** Longer than the delay before a member scans a changed note. */
const lookMs = 4_000;

const comment = (name: string, text: string, minute = 30): string =>
  writeComment({ name, time: `2026-03-14T08:${minute}:00Z`, thread: 'k3f9x2' }, text);

/** Ana has started a note, which Bo and Chen continue. */
async function minutes(firstText = 'Monday\n\n') {
  const office = await Office.open({ laptops: 3 });
  onTestFinished(() => office.close());
  const { time } = office;
  const [ana, bo, chen] = office.laptops as [Laptop, Laptop, Laptop];
  const note = await office.createNote(firstText, 'Minutes');
  const call = <M extends Method>(laptop: Laptop, method: M, params: Params<M>): Promise<Results[M]> =>
    time.finish(laptop.call(method, params));
  const inbox = (params: Params<'inbox.list'> = {}) => call(ana, 'inbox.list', params);
  return {
    ...{ office, time, ana, bo, chen, note, call, inbox },
    /** Replaces words or appends text, then waits until Ana's member has scanned the note. */
    write: async (laptop: Laptop, insert: string, replaced = ''): Promise<void> => {
      const { text } = await call(laptop, 'notes.read', { note, local: true });
      const from = text.lastIndexOf(replaced);
      await call(laptop, 'notes.edit', { note, splices: [{ from, to: from + replaced.length, insert }] });
      await time.pass(lookMs);
    },
    count: (): number => ana.member.lifecycle.requireNotes().parts.inbox.newCount,
    finishFirst: async (): Promise<string> => {
      const { mention } = (await inbox()).mentions.lines[0]!;
      await call(ana, 'inbox.setDone', { note, mention });
      return mention;
    },
    /** Returns the text of the open mentions, and of those marked as done. */
    words: async (): Promise<string[][]> => {
      const { mentions, done } = await inbox();
      return [mentions, done].map(({ lines }) => lines.map(({ text }) => text));
    },
  };
}

describe('the inbox', () => {
  it("counts other people's mentions, tasks and replies until the user has seen them", async () => {
    const { ana, bo, chen, call, inbox, write, count } = await minutes(`{==Nine==}${comment('Ana', 'Early?')} @Ana`);
    await write(bo, `${comment('Bo', 'No', 45)}\n`, ' @Ana');
    await write(chen, '\n- [ ] @ana books\n- [x] @Ana has paid\n- [ ] @Bo cooks\n\nAsk @Ana\n');
    await write(ana, '\n@Ana, think of it');
    expect(count()).toBe(3);
    const { tasks, mentions } = await inbox();
    expect(tasks.lines).toMatchObject([{ text: '@ana books', isNew: true, origin: { by: 'Chen' } }]);
    expect(mentions.lines).toMatchObject([
      { text: 'Ask @Ana', title: 'Minutes', isNew: true, origin: { by: 'Chen' } },
      { type: 'reply', isNew: true, origin: { by: 'Bo', atMs: Date.UTC(2026, 2, 14, 8, 45) } },
      { text: '@Ana, think of it', isNew: false, origin: { by: 'Ana' } },
    ]);
    const newSinceMs = mentions.lines[0]!.origin.atMs!;
    expect(newSinceMs).toBeGreaterThan(Date.UTC(2026, 2, 14, 9));

    await call(ana, 'inbox.see', {});
    expect(count()).toBe(0);
    expect((await inbox()).tasks.lines).toMatchObject([{ isNew: false }]);
    expect((await inbox({ newSinceMs })).tasks.lines).toMatchObject([{ isNew: true }]);
    expect((await inbox({ limit: 1 })).mentions).toMatchObject({ lines: [{ text: '@Ana, think of it' }], total: 3 });
  });

  it('does not count a comment that the person has copied', async () => {
    const { ana, write, count, words } = await minutes();
    await write(ana, `{==Nine==}${comment('Bo', 'Right, @Ana?')}`);
    expect([count(), await words()]).toEqual([0, [['Right, @Ana?'], []]]);
  });

  it('recognises a line that was copied from another note, but not once the original is long gone', async () => {
    const { time, bo, call, write, count } = await minutes();
    const addNote = async (text: string): Promise<string> => {
      const { note } = await call(bo, 'notes.create', { title: '' });
      await call(bo, 'notes.edit', { note, splices: [{ from: 0, to: 0, insert: text }] });
      await time.pass(lookMs);
      return note;
    };
    await write(bo, 'Ask @Ana');
    const copy = await addNote('Monday\n\nAsk @Ana');
    expect(count()).toBe(1);
    await call(bo, 'notes.edit', { note: copy, splices: [{ from: 8, to: 16, insert: '' }] });
    await write(bo, '', 'Ask @Ana');
    await time.pass(20 * 60_000);
    await addNote('Monday\n\nAsk @Ana');
    expect(count()).toBe(1);
  });

  it('does not read all earlier notes again for each new one', async () => {
    const { office, time } = await minutes();
    const added = vi.spyOn(OriginalLines.prototype, 'add');
    onTestFinished(() => added.mockRestore());
    for (let number = 1; number <= 12; number += 1) {
      added.mockClear();
      await office.createNote(`Report ${number}\n\nPlease review this, @Ana`);
      await time.pass(lookMs);
    }
    expect(added.mock.calls.filter(([, lines]) => lines.length > 0).length).toBeOneOf([1, 2]);
  });

  it('stops counting a line that is deleted or ticked, or whose note is deleted', async () => {
    const { time, ana, bo, note, call, write, count } = await minutes();
    await write(bo, 'Ask @Ana\n\n- [ ] @Ana books\n\n@Ana pays');
    await write(bo, '', 'Ask @Ana');
    expect(count()).toBe(2);
    await write(bo, '[x]', '[ ]');
    expect(count()).toBe(1);
    await call(bo, 'notes.delete', { note });
    await time.pass(lookMs);
    await call(ana, 'inbox.dismiss', { notes: [note] });
    expect(count()).toBe(0);
  });

  it("keeps a mention's done state and author when its line is edited or moved", async () => {
    const { ana, bo, chen, note, call, inbox, write, count, finishFirst, words } = await minutes();
    await write(bo, '@Ana plese call');
    const mention = await finishFirst();
    await write(chen, 'please call the printer', 'plese call');
    await write(chen, '', '@Ana please call the printer');
    await write(chen, '@Ana please call the printer\n\nMonday', 'Monday');
    expect([count(), await words()]).toEqual([0, [[], ['@Ana please call the printer']]]);
    await call(ana, 'inbox.setDone', { note, mention, done: false });
    expect((await inbox()).mentions.lines).toMatchObject([{ mention, isNew: false, origin: { by: 'Bo' } }]);
    await expect(call(ana, 'inbox.setDone', { note, mention: 'gone' })).rejects.toMatchObject({
      code: 'unknown-mention',
    });
  });

  it('treats the same words as new if someone writes them again', async () => {
    const { time, bo, write, count, finishFirst, words } = await minutes();
    await write(bo, '@Ana please check');
    await finishFirst();
    await write(bo, '\n\n@Ana please check');
    expect([count(), await words()]).toEqual([1, [['@Ana please check'], ['@Ana please check']]]);
    await write(bo, 'Monday', 'Monday\n\n@Ana please check');
    expect(await words()).toEqual([['@Ana please check'], []]);
    await finishFirst();
    await write(bo, '', '@Ana please check');
    await time.pass(11 * 60_000);
    await write(bo, '@Ana please check');
    expect([count(), await words()]).toEqual([1, [['@Ana please check'], []]]);
  });

  it('survives a restart, counts what arrived in the meantime, and stores no note text', async () => {
    const { time, ana, bo, write, count, finishFirst, words } = await minutes();
    await write(bo, '@Ana calls\n\n');
    await finishFirst();
    await write(bo, '@Ana books\n\n');
    ana.crash();
    await write(bo, '@Ana pays');
    await time.finish(ana.start());
    await time.pass(2 * lookMs);
    expect([count(), await words()]).toEqual([2, [['@Ana pays', '@Ana books'], ['@Ana calls']]]);
    const [, file] = [...imageOf(ana.disk)].find(([path]) => path.endsWith('inbox.json'))!;
    expect(Buffer.from(file).toString()).not.toMatch(/calls|books|pays|Minutes/);
  });

  it.each(['power cut', 'quit'])('saves its marks once a full disk has space again, before a %s', async (end) => {
    const { time, ana, bo, write, finishFirst, words } = await minutes();
    await write(bo, '@Ana calls\n\n@Ana books');
    ana.disk.spaceBytes = 0;
    await finishFirst();
    await finishFirst();
    await time.pass(lookMs);
    ana.disk.spaceBytes = Infinity;
    await (end === 'quit' ? time.finish(ana.member.stop()) : time.pass(lookMs));
    ana.cutPower();
    await time.finish(ana.start());
    await time.pass(lookMs);
    expect(await words()).toEqual([[], ['@Ana calls', '@Ana books']]);
  });

  it('does not count a line written before the laptop joined, even if its note changes right afterwards', async () => {
    const { office, time, ana, bo, call, write } = await minutes('- [ ] @Dee books\n');
    const dee = await office.addLaptop();
    office.arrange('ABCD');
    await call(dee, 'joinByInvite', { link: (await call(ana, 'createInvite', {})).link });
    await time.pass(1_000);
    await write(bo, '- [ ] @Dee pays\n');
    const { tasks } = await call(dee, 'inbox.list', {});
    expect(tasks.lines).toMatchObject([
      { text: '@Dee pays', isNew: true },
      { text: '@Dee books', isNew: false },
    ]);
  });

  it('counts a mention that was written offline only once', async () => {
    const { office, time, bo, inbox, write, count } = await minutes();
    office.arrange('A', 'B', 'C');
    await time.pass(10_000);
    await write(bo, '@Ana from the train');
    await office.gather();
    await time.pass(lookMs);
    expect(count()).toBe(1);
    expect((await inbox()).mentions.lines).toMatchObject([{ origin: { by: 'Bo' } }]);
  });
});

describe('a comment without a mention', () => {
  it.each(['ABC', 'AC', 'AB'])("appears in the inbox of the passage's author (connected: %s)", async (room) => {
    const { office, time, ana, bo, chen, note, call, write, count } = await minutes('We meet at nine. Bring tea.');
    await write(chen, ' Lock up.');
    office.arrange(room);
    await time.pass(2 * lookMs);
    await write(bo, `{==Lock==}${comment('Bo', 'Who?')}`, 'Lock');
    await call(bo, 'suggestions.add', { note, from: 11, to: 15, insert: 'ten' });
    await time.pass(lookMs);
    await office.gather();
    const linesOn = async (laptop: Laptop) => (await call(laptop, 'inbox.list', {})).mentions.lines;
    expect(await linesOn(ana)).toMatchObject([
      {
        onMyText: 'suggestion',
        text: '"nine" → "ten"',
        suggestion: { before: 'nine', after: 'ten' },
        isNew: true,
        origin: { by: 'Bo' },
      },
    ]);
    expect(await linesOn(chen)).toMatchObject([{ onMyText: 'comment', text: 'Who?' }]);
    expect([await linesOn(bo), (await call(ana, 'mentions.list', {})).total, count()]).toEqual([[], 0, 1]);
    await call(chen, 'suggestions.acceptAll', { note });
    await time.pass(lookMs);
    expect(count()).toBe(0);
  });
});

describe('a task that appears in another note', () => {
  const task = '- [ ] @Ana books the room';

  it.each([
    { way: 'duplicated', steps: ['paste'], text: `Monday\n\n${task}`, news: 0, listed: 2 },
    { way: 'cut and pasted', steps: ['cut', 'paste'], text: `Friday\n\n${task}`, news: 0, listed: 1 },
    { way: 'pasted and then deleted', steps: ['paste', 'cut'], text: `Friday\n\n${task}`, news: 0, listed: 1 },
    { way: 'given again', steps: ['paste'], text: `Friday\n\n${task}`, news: 1, listed: 2 },
  ])('adds $news to the unread count if it is $way', async ({ steps, text, news, listed }) => {
    const { time, ana, bo, call, inbox, write, count } = await minutes();
    await write(bo, task);
    await call(ana, 'inbox.see', {});
    const { note } = await call(bo, 'notes.create', { title: 'Other' });
    for (const step of steps) {
      await (step === 'cut' ? write(bo, '', task) : call(bo, 'notes.append', { note, text }));
      await time.pass(lookMs);
    }
    expect([count(), (await inbox()).tasks.total]).toEqual([news, listed]);
  });
});

it('after people are renamed, all laptops agree on who a task is for, and no inbox item is reopened or marked new', async () => {
  const { time, ana, bo, chen, call, inbox, write, count, finishFirst } = await minutes();
  await call(ana, 'setName', { name: 'Ána Berg' });
  await write(bo, '- [ ] @Ana Berg books\n- [ ] @ANA orders\n\nAsk @Ana');
  await finishFirst();
  await call(ana, 'inbox.see', {});
  await call(ana, 'setName', { name: 'Annie' });
  await call(bo, 'setName', { name: 'Bob' });
  await time.pass(lookMs);
  const { tasks, done } = await inbox();
  expect([count(), done.total, tasks.lines.map(({ origin }) => origin.by)]).toEqual([0, 1, ['Bob', 'Bob']]);
  expect((await call(chen, 'tasks.list', {})).tasks.map(({ people }) => people)).toEqual([['Annie'], ['Annie']]);
  const { cluster } = await call(chen, 'status', {});
  expect(cluster!.members.find(({ name }) => name === 'Annie')!.formerNames).toEqual(['Ana', 'Ána Berg']);
});
