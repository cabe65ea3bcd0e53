import { describe, expect, it } from 'vitest';
import { layOutFlags, shortWidth } from '../../../renderer/editor/people/flags.ts';
import * as en from '../../../renderer/i18n/en/grammar.ts';
import * as zhCN from '../../../renderer/i18n/zh-CN/grammar.ts';
import { distinctInitials, initialsOfNames } from '../../../renderer/ui/people/initials.ts';
import { colorOfJoiner, sortPeople, nextColor } from '../../../renderer/ui/people/person.ts';

const person = (name: string, color: number, number: number) => ({
  member: `member ${number}`,
  name,
  color,
  self: false,
});

describe('people who share a colour', () => {
  const initialsOf = (...names: string[]): string[] => [
    ...distinctInitials(names.map((name, number) => person(name, 0, number))).values(),
  ];

  it.each([
    [['Ana Silva', 'Amir Said', 'Bo'], 'AS Am Bo'],
    [['王伟', '王芳', '李娜'], '王 芳 李'],
    [['Lab 12', 'Lab 13', 'Room 113'], '12 13 Ro'],
    [['Bo', 'Bo', 'Bo', 'Bo'], 'Bo B B1 B2'],
  ])('get different initials: %j', (names, initials) => {
    expect(initialsOf(...names).join(' ')).toBe(initials);
  });

  it('have the same initials on every laptop, while someone with a unique colour needs none', () => {
    const people = [person('Marta', 0, 1), person('Mateo', 0, 2), person('Mei', 1, 3)];
    const expected = { 'member 1': 'Ma', 'member 2': 'Mt' };
    expect(Object.fromEntries(distinctInitials(people))).toEqual(expected);
    expect(Object.fromEntries(distinctInitials(people.reverse()))).toEqual(expected);
  });
});

describe('a group with more people than colours', () => {
  const people = Array.from({ length: 11 }, (_, number) => person(`Seat ${11 - number}`, number % 9, number));

  it('is listed by name, with this laptop first', () => {
    const names = sortPeople(people.map((each) => ({ ...each, self: each.name === 'Seat 7' }))).map(({ name }) => name);
    expect(names).toEqual([7, 1, 2, 3, 4, 5, 6, 8, 9, 10, 11].map((number) => `Seat ${number}`));
  });

  it('shows newcomers in the least used colours', () => {
    expect([nextColor(people), nextColor(people, 1), nextColor(people, 7)]).toEqual([2, 3, 0]);
  });
});

it.each([0, 1])("predicts a joining laptop's colour if a person has two laptops and colour %i", (color) => {
  const laptops = [
    { name: 'Ana', color },
    { name: 'Ana', color },
    { name: 'Bo', color: 2 },
  ];
  const predicted = [colorOfJoiner('Chen', laptops), colorOfJoiner('Dee', laptops, 1), colorOfJoiner('Ana', laptops)];
  expect(predicted).toEqual([3, 4, color]);
});

it('a sentence names up to four people, or three and a count of the rest', () => {
  const names = ['Ana', 'Bo', 'Chen', 'Dee', 'Eli'];
  expect(en.list(names.slice(0, 4))).toBe('Ana, Bo, Chen, and Dee');
  expect(en.verb(names, 'is offline', 'are offline')).toBe('Ana, Bo, Chen, and 2 others are offline');
  expect(zhCN.list(names)).toBe('Ana、Bo、Chen等 5 人');
});

describe('cursor labels', () => {
  const flags = (...places: (readonly [left: number, top: number])[]) =>
    layOutFlags(
      places.map(([left, top]) => ({ name: 'Maximiliane', left, top })),
      800,
    ).map(({ isShort, shift }) => (isShort ? shift : 'name'));

  it('show names where there is room, and otherwise initials side by side', () => {
    expect(flags([100, 0], [300, 0], [100, 27])).toEqual(['name', 'name', 'name']);
    expect(flags([105, 0], [100, 0], [100, 0], [400, 0])).toEqual([2 * shortWidth - 5, 0, shortWidth, 'name']);
  });

  it('do not collide at the right edge, where they point left', () => {
    expect(flags([600, 0], [750, 0])).toEqual([0, 0]);
  });

  it('show only initials when five people are in view', () => {
    expect(flags([0, 0], [0, 27], [0, 54], [0, 81], [0, 108])).toEqual([0, 0, 0, 0, 0]);
  });
});

it.each([
  [['小王', '小李', 'Bo'], '王 李 B'],
  [['小王', '老王', '王芳', '芳芳'], '王 老 王3 芳'],
  [['Ana', 'Amir', 'Bo'], 'An Am B'],
])('the avatars of %j are distinguishable without colour', (names, initials) => {
  expect(initialsOfNames(names).join(' ')).toBe(initials);
});
