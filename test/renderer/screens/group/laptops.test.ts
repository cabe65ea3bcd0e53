import { describe, expect, it } from 'vitest';
import { en } from '../../../../renderer/i18n/en/index.ts';
import { safetySentence } from '../../../../renderer/screens/group/members/safety-sentence.ts';
import { distinctNames, namesOfPeople } from '../../../../renderer/ui/people/distinct-names.ts';
import type { MemberLine } from '../../../../src/api/contract.ts';

describe('the names of laptops', () => {
  const laptop = (name: string, position: number, label?: string) => ({
    member: `id${position}`,
    name,
    ...(label !== undefined && { label }),
  });
  const shown = (...names: string[]): string[] => [
    ...distinctNames(names.map((name, i) => laptop(name, i, `L${i}`))).values(),
  ];

  it('get a label only if they could be confused', () => {
    expect(shown('Ana', 'Bo', 'Ana')).toEqual(['Ana (L0)', 'Bo', 'Ana (L2)']);
  });

  it.each([
    ['Ana’s Air', "ana's  air"],
    ['Zoë', 'Zoe\u0308'],
    ['Bo', 'B\u200bo'],
  ])('%s and %s look the same', (first, second) => {
    expect(shown(first, second)).toEqual([`${first} (L0)`, `${second} (L1)`]);
  });

  it('are numbered by ID if their labels are the same or missing', () => {
    const laptops = [laptop('Ana', 1, 'Air'), laptop('Ana', 0, 'air'), laptop('Bo', 2), laptop('Bo', 3)];
    expect([...distinctNames(laptops).values()]).toEqual(['Ana (Air 2)', 'Ana (air 1)', 'Bo (1)', 'Bo (2)']);
  });

  it('keep their numbers beside a former laptop', () => {
    const names = distinctNames([laptop('Ana', 1), laptop('Ana', 2)], [laptop('Ana', 0), laptop('Ana', 2)]);
    expect(Object.fromEntries(names)).toEqual({ id1: 'Ana (1)', id2: 'Ana (2)', id0: 'Ana (3)' });
  });

  it('do not treat a laptop that is listed twice as two', () => {
    expect([...distinctNames([laptop('Ana', 0), laptop('Ana', 0)]).values()]).toEqual(['Ana']);
  });

  it('name a person once if a sentence is about all their laptops', () => {
    const group = [laptop('Ana', 0, 'Office'), { ...laptop('Ana', 1, 'Home'), person: 'id0' }, laptop('Bo', 2, 'Air')];
    expect(namesOfPeople(['id0', 'id1', 'id2'], group)).toEqual(['Ana', 'Bo']);
    expect(namesOfPeople(['id1', 'id2'], group)).toEqual(['Ana (Home)', 'Bo']);
    const guests = [laptop('Li', 0, 'Air'), laptop('Li', 1, 'Pro')];
    expect(namesOfPeople(['id0', 'id1'], guests)).toEqual(['Li (Air)', 'Li (Pro)']);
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
    [['online', 'online', 'offline'], true, safety.noSpare(['laptop 2'])],
    [['online', 'online', 'offline'], false, safety.reconnecting],
    [['online', 'offline', 'offline'], false, safety.tooFew(['laptop 1', 'laptop 2'])],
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
