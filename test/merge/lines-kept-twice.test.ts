/** A line that no rule recognises on the other side is kept in both forms, which must never go unnoticed. */
import { describe, expect, it } from 'vitest';
import type { StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { committed, edited, log, mergedBy, replaced, type Change } from './apart.ts';
import { typed } from './typing.ts';

const writers = [
  [log, 'Bo'],
  ['Ana', log],
  ['Ana', 'Bo'],
] as const;
const flagged = ({ warnings }: StampedNote): string => warnings.map(({ text }) => text).join('\n');

function results(base: string, ofAna: Change[], ofBo: Change[]): StampedNote[] {
  const start = committed(base);
  return writers.map(([ana, bo]) => mergedBy('Chen', edited(start, 'Ana', ofAna, ana), edited(start, 'Bo', ofBo, bo)));
}

it.each([
  ['- Rent 900', '- Rent 950', '- Rent 800'],
  ['- Rent 900', '- Rent 950', '- Fee 900'],
  ['- 900', '- 950', '- 800'],
  ['- 租 900', '- 租 950', '- 租 800'],
  ['| Rent | 900 |', '| Rent | 950 |', '| Rent | 800 |'],
])('%j is flagged if it is moved as %j and changed to %j', (line, moved, changed) => {
  const ofAna = [`{${line}\n>}`, `Water{>\n${moved}}`];
  for (const note of results(`# Flat\n${line}\n- Power\n- Water`, ofAna, [`{${line}>${changed}}`]))
    expect(flagged(note)).toContain(changed);
});

it('a change to a line that was only deleted is not flagged', () => {
  for (const note of results('- Rent 900\n- Power', ['{- Rent 900\n>}', 'Power{> 40}'], ['{900>800}']))
    expect([note.text.toString(), flagged(note)]).toEqual(['- Rent 800\n- Power 40', '']);
});

it('a word that one side joins to a line and the other retypes elsewhere is flagged', () => {
  const base = committed('Eat.\nPay.\nGo home.\nSleep.');
  const bo = typed(base, 'Bo', ['{Pay.\n>}', 'Sleep.{>\nPay.}']);
  expect(flagged(mergedBy('Chen', typed(base, 'Ana', ['Eat.{\n> }'], log), bo))).toContain('Pay.');
});

it('a joined item that the other side moves into a second join is flagged', () => {
  const ofAna = ['Tent{\n- > }', 'Pack{\n- > }'];
  const ofBo = ['[{ >x}]', 'Tent{\n- Rope>}', 'Pack{>\n- Rope}'];
  for (const note of results('- Tent\n- Rope\n- [ ] Pack\n- the red bag', ofAna, ofBo))
    expect(flagged(note)).toContain('Rope');
});

it('a repeated word is flagged even if another warning lies between its copies', () => {
  const ofAna = ['Tent{ >\n- }', 'Tent{\n- Rope>}', 'Pack{>\n- Rope}'];
  const ofBo = ['Rope{>\n- and the big red bag}', 'Rope{\n- > }'];
  // Line IDs decide whether Ana's `- Tent` goes above or below Bo's line, and differ in every run.
  for (let run = 0; run < 10; run++)
    for (const note of results('- Tent Rope\n- [ ] Pack\n- Maps', ofAna, ofBo))
      expect(flagged(note).split('\n')).toEqual(expect.arrayContaining(['- Tent', '- Rope']));
});

it('a word that each side has written in a different line is not flagged', () => {
  for (const note of results('Eat the soup.\nPay.', ['Eat{> all}'], ['Pay{> all the bills}']))
    expect(flagged(note)).toBe('');
});

describe.each(writers)('a suggestion that %s and %s both accept appears once', (ana, bo) => {
  it.each([
    ['- ', '- tents\n- [ ] oil'],
    ['- ', '- oil\n- tents'],
    ['', 'Oil first\ntents'],
  ])('if the same edit adds a line to %j', (marker, lines) => {
    const line = `${marker}{==red rope==}{>>Eva · 2026-03-14T09:00:14Z · aaaaaa: "red rope" → "tents"<<}`;
    const base = committed(`# Trip\n${line}\n- maps`);
    const note = mergedBy('Chen', replaced(base, ana, [line, lines]), replaced(base, bo, [line, `${marker}tents`]));
    expect([note.text.toString(), flagged(note)]).toEqual([`# Trip\n${lines}\n- maps`, '']);
  });
});
