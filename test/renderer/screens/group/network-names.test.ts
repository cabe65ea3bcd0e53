import { expect, it } from 'vitest';
import { en } from '../../../../renderer/i18n/en/index.ts';
import { aboutPeople } from '../../../../renderer/screens/group/network/connectivity-status.ts';

it('a network finding names a person with two laptops once', () => {
  const finding = aboutPeople({ weight: 'tells', type: 'members-away', names: ['Bo', 'Bo'] });
  expect(en.network.finding(finding, false).title).toMatch(/^\W?Bo\W? is not connected$/);
});
