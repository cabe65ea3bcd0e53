import { describe, expect, it } from 'vitest';
import { en } from '../../../../renderer/i18n/en/index.ts';
import { safetySentence } from '../../../../renderer/screens/group/members/safety-sentence.ts';
import { distinctNames } from '../../../../renderer/ui/people/distinct-names.ts';
import type { MemberLine } from '../../../../src/api/contract.ts';

describe('the names of laptops', () => {
  const laptop = (name: string, position: number) => ({ member: `id${position}`, name, fingerprint: `f${position}` });
  const shown = (...names: string[]): string[] => [...distinctNames(names.map(laptop)).values()];

  it('get a fingerprint only if they could be confused', () => {
    expect(shown('Ana', 'Bo', 'Ana', '')).toEqual(['Ana (f0)', 'Bo', 'Ana (f2)', 'f3']);
  });

  it.each([
    ['Ana’s Air', "ana's  air"],
    ['Zoë', 'Zoe\u0308'],
    ['Bo', 'B\u200bo'],
  ])('%s and %s look the same', (first, second) => {
    expect(shown(first, second)).toEqual([`${first} (f0)`, `${second} (f1)`]);
  });

  it('do not treat a laptop that is listed twice as two', () => {
    expect([...distinctNames([laptop('Ana', 0), laptop('Ana', 0)]).values()]).toEqual(['Ana']);
  });
});

describe('the Laptops page', () => {
  const { safety } = en.people;
  const kinds = {
    online: { vote: true, connected: true },
    offline: { vote: true, connected: false },
    guest: { vote: false, connected: true },
  };

  it.each([
    [['online'], true, safety.onlyHere],
    [['online', 'online', 'online'], true, safety.spare(1)],
    [['online', 'online', 'offline'], true, safety.noSpare],
    [['online', 'online', 'offline'], false, safety.reconnecting],
    [['online', 'offline', 'offline'], false, safety.tooFew],
    [['guest', 'online', 'guest'], true, safety.dependsOn('laptop 1')],
  ] as const)('explains in everyday words whether changes are safe with %j (leader: %s)', (laptops, writable, text) => {
    const members = laptops.map(
      (kind, position) => ({ member: `laptop ${position}`, self: position === 0, ...kinds[kind] }) as MemberLine,
    );
    const sentence = safetySentence(en, { members, writable, leader: writable ? 'laptop 0' : null }, String);
    expect(sentence).toBe(text);
    expect(sentence).not.toMatch(/vote|leader|majority/i);
  });
});
