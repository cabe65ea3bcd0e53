import { expect, it } from 'vitest';
import {
  isAbandoned,
  type OtherLaptops,
  type SeriesFacts,
} from '../../../src/import-export/automatic-backups/abandoned-backups.ts';

const today = 100;
const savedOn = (lastDay: number, tag = 'camp', laptop: string | null = 'bo'): SeriesFacts => ({
  laptop,
  tag,
  lastDay,
  lastAtMs: lastDay * 864e5,
});
const replacedOn = (day: number, isLost = false) => ({
  predecessor: { laptop: 'bo', replacedAtMs: (day + 0.5) * 864e5, isLost },
});

it.each<[string, boolean, SeriesFacts[], Partial<OtherLaptops>?]>([
  ['saved 34 days ago', false, [savedOn(66)]],
  ['saved 35 days ago', true, [savedOn(65)]],
  ['old, by a laptop that still backs up another group', false, [savedOn(1), savedOn(99, 'club')]],
  ['old, by an unknown laptop, beside another unknown one', true, [savedOn(1, 'a', null), savedOn(99, 'b', null)]],
  ['from release 0.9, beside a current store of the same member', false, [savedOn(1, 'camp', null), savedOn(99)]],
  [
    'from release 0.9, by a laptop that backs up another group',
    false,
    [savedOn(1, 'camp', null), savedOn(2), savedOn(99, 'club')],
  ],
  ['old, by a laptop that is connected', false, [savedOn(1)], { connected: new Set(['camp']) }],
  ['of a group that has removed their laptop', true, [savedOn(100)], { removed: new Set(['camp']) }],
  ['by a laptop that another group has removed', false, [savedOn(100, 'club')], { removed: new Set(['camp']) }],
  ['by a lost laptop that this one has replaced', true, [savedOn(98)], replacedOn(99, true)],
  ['by a laptop whose backup was restored here six days ago', false, [savedOn(90)], replacedOn(94)],
  ['by a laptop that has saved nothing in the week since a restore here', true, [savedOn(90)], replacedOn(91)],
  ['by a laptop that went on after a restore here', false, [savedOn(98), savedOn(100, 'club')], replacedOn(99, true)],
  ['by an unknown laptop, after a restore here', false, [savedOn(98, 'camp', null)], replacedOn(99, true)],
])('backups %s are offered for deletion: %s', (_which, expected, all, known = {}) => {
  const none = new Set<string>();
  const others = { removed: none, members: none, connected: none, predecessor: null, ...known };
  expect(isAbandoned(all[0]!, all, others, today)).toBe(expected);
});
