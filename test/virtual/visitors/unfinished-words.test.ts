import { describe, expect, it } from 'vitest';
import { VisitorPage } from './page.ts';
import { Reader } from './reader.ts';
import { setUpSharedTag } from './scene.ts';

/** Noor types into "Salaries", which must not get the shared tag `#work`. `⌫` is Backspace. */
async function typeAsVisitor(keys: string, { pauseMs = 200, colleagueTypes = false, start = '' } = {}) {
  const { time, office, ana, bo, call } = await setUpSharedTag('write');
  const note = await office.createNote(start || 'Plan\n\n', 'Plan');
  const { visit } = await call(ana, 'visits.create', { scope: { type: 'note', note }, access: 'write' });
  const noor = new Reader(ana, visit, 'Noor');
  await time.finish(noor.connect());
  const { window } = new VisitorPage(noor, note);
  await time.finish(window.session.open());
  const anchor = start === '' ? window.text.length : start.indexOf(']');
  window.update([window.state.update({ selection: { anchor } })]);
  for (const key of keys) {
    if (key === '⌫') window.replace({ from: window.cursor - 1, to: window.cursor, insert: '' });
    else window.type(key);
    if (colleagueTypes) await call(bo, 'notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'x' }] });
    await time.pass(pauseMs);
    const [, tagLink] = (await call(ana, 'visits.list', {})).visits;
    expect([tagLink?.scope, tagLink?.notes, tagLink?.waiting].flat()).not.toContain(note);
  }
  await time.pass(2_000);
  const { text } = await call(bo, 'notes.read', { note });
  expect(window.text).toBe(text);
  return { text: text.replace(/^x*Plan\n\n/, ''), wasTold: noor.hasSeen('-protected') };
}

describe('a visitor’s word that passes through a protected tag', () => {
  it.each(['See #workshop now.', '#templates', '#work-life', 'a `b #work` c'])('is kept: %s', async (keys) => {
    expect(await typeAsVisitor(keys)).toEqual({ text: keys, wasTold: false });
  });

  it.each([{ pauseMs: 1 }, { pauseMs: 30_000 }, { colleagueTypes: true }])('is kept with %j', async (options) => {
    expect(await typeAsVisitor('#workshop ', options)).toEqual({ text: '#workshop ', wasTold: false });
  });

  it('can be deleted with Backspace', async () => {
    expect(await typeAsVisitor('#works⌫⌫m')).toEqual({ text: '#worm', wasTold: false });
  });

  it('is kept in the properties', async () => {
    const { text } = await typeAsVisitor('workshop', { start: '---\ntags: []\n---\n' });
    expect(text).toBe('---\ntags: [workshop]\n---\n');
  });
});

it.each([
  ['#work is hard', 'work is hard'],
  ['#work/spain.', 'work/spain.'],
])('a finished protected tag loses only its #: %s', async (keys, text) => {
  expect(await typeAsVisitor(keys)).toEqual({ text, wasTold: true });
});

it('a protected tag that is left unfinished stays plain text', async () => {
  expect((await typeAsVisitor('#work')).text).toBe('\\#work');
});

it('a remark’s mark returns when the code around it is closed', async () => {
  expect((await typeAsVisitor('Use `a %% b` here')).text).toBe('Use `a %% b` here');
});
