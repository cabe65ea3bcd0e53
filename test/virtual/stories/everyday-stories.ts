import type { Story } from './story.ts';

/** Stories that could tempt a merge to guess. They were written before being run for the first time. */
export const everydayStories: readonly Story[] = [
  // A shorter word is not necessarily a half-typed longer one.
  {
    name: 'pen and pencils on a packing list',
    base: 'Pack\n- ruler\n',
    a: [{ after: 'ruler', type: '\n- pen' }],
    b: [{ after: 'ruler', type: '\n- pencils' }],
    right: ['Pack\n- ruler\n- pen\n- pencils\n', 'Pack\n- ruler\n- pencils\n- pen\n'],
    keep: ['- pen\n', '- pencils\n'],
  },
  {
    name: 'room 1 and room 12',
    base: 'The exam is in room \n',
    a: [{ after: 'room ', type: '1' }],
    b: [{ after: 'room ', type: '12' }],
    right: [],
    keep: ['room 1\n', 'room 12\n'],
  },
  {
    name: 'Chinese: beef and beef noodles in one empty item',
    base: '要买\n- 青菜\n- \n',
    a: [{ after: '青菜\n- ', type: '牛肉' }],
    b: [{ after: '青菜\n- ', type: '牛肉面' }],
    right: ['要买\n- 青菜\n- 牛肉\n- 牛肉面\n', '要买\n- 青菜\n- 牛肉面\n- 牛肉\n'],
    keep: ['- 牛肉\n', '- 牛肉面\n'],
  },
  {
    name: 'Chinese: Wang Li and Wang Lihua in one cell',
    base: '| 日期 | 值班 |\n| --- | --- |\n| 周一 |  |\n',
    a: [{ after: '周一 | ', type: '王丽' }],
    b: [{ after: '周一 | ', type: '王丽华' }],
    right: [],
    keep: ['| 王丽 |', '| 王丽华 |'],
  },

  // Identical text does not imply the same line.
  {
    name: 'both note a coffee on the tally',
    base: 'Kitty\n- tea 2\n',
    a: [{ after: 'tea 2', type: '\n- coffee 3' }],
    b: [{ after: 'tea 2', type: '\n- coffee 3' }],
    right: ['Kitty\n- tea 2\n- coffee 3\n- coffee 3\n'],
    keep: ['- coffee 3'],
  },
  {
    name: 'one clears a bought item, one clears it and needs it again',
    base: 'Shop\n- rice\n- soap\n- salt\n',
    a: [{ after: 'Shop\n', remove: '- rice\n' }],
    b: [
      { after: 'Shop\n', remove: '- rice\n' },
      { after: 'salt', type: '\n- rice' },
    ],
    right: ['Shop\n- soap\n- salt\n- rice\n'],
    keep: ['- rice'],
  },
  {
    name: 'Chinese: both book the same taxi fare',
    base: '| 项目 | 金额 |\n| --- | --- |\n| 午饭 | 45 |\n',
    a: [{ after: '45 |', type: '\n| 打车 | 30 |' }],
    b: [{ after: '45 |', type: '\n| 打车 | 30 |' }],
    right: ['| 项目 | 金额 |\n| --- | --- |\n| 午饭 | 45 |\n| 打车 | 30 |\n| 打车 | 30 |\n'],
    keep: ['| 打车 | 30 |'],
  },
  {
    name: 'both write the same answer under different questions',
    base: 'Is the hall booked?\n\nIs the band paid?\n',
    a: [{ after: 'booked?', type: '\nYes.' }],
    b: [{ after: 'paid?', type: '\nYes.' }],
    right: ['Is the hall booked?\nYes.\n\nIs the band paid?\nYes.\n'],
    keep: [],
    mustEndRight: true,
  },

  // A deletion removes only what the deleter has seen.
  {
    name: 'one deletes a section, one adds a line to it',
    base: '## Old\n- sell the bike\n\n## New\n- paint the door\n',
    a: [{ after: '', remove: '## Old\n- sell the bike\n\n' }],
    b: [{ after: 'bike', type: '\n- return the key' }],
    right: ['- return the key\n\n## New\n- paint the door\n', '- return the key\n## New\n- paint the door\n'],
    keep: ['- return the key', '- paint the door'],
  },
  {
    name: 'Chinese: one deletes a task, one adds its deadline',
    base: '待办\n- 交房租\n- 取快递\n',
    a: [{ after: '待办\n', remove: '- 交房租\n' }],
    b: [{ after: '交房租', type: '，周五之前' }],
    right: ['待办\n- 交房租，周五之前\n- 取快递\n'],
    keep: ['交房租，周五之前'],
  },

  // A merge never says something that nobody wrote.
  {
    name: 'one signs a task, one replaces the task',
    base: 'Jobs\n- Wash the cups\n- Lock up\n',
    a: [{ after: 'cups', type: ' (done, Ines)' }],
    b: [{ after: '- ', remove: 'Wash the cups', type: 'Call a plumber' }],
    right: [
      'Jobs\n- Wash the cups (done, Ines)\n- Call a plumber\n- Lock up\n',
      'Jobs\n- Call a plumber\n- Wash the cups (done, Ines)\n- Lock up\n',
    ],
    keep: ['Wash the cups (done, Ines)', 'Call a plumber'],
    never: ['plumber (done'],
  },
  {
    name: 'Chinese: a tick, and another task in its place',
    base: '- [ ] 买牛奶\n- [ ] 浇花\n',
    a: [{ after: '] ', remove: '买牛奶', type: '续签保险' }],
    b: [{ after: '- [', remove: ' ', type: 'x' }],
    right: [
      '- [ ] 续签保险\n- [ ] 浇花\n',
      '- [x] 买牛奶\n- [ ] 续签保险\n- [ ] 浇花\n',
      '- [ ] 续签保险\n- [x] 买牛奶\n- [ ] 浇花\n',
    ],
    keep: ['续签保险'],
    never: ['[x] 续签'],
  },
  {
    name: 'one changes the amount, one the unit',
    base: 'Add 2 cups of flour.\n',
    a: [{ after: 'Add ', remove: '2', type: '3' }],
    b: [{ after: 'Add ', remove: '2 cups', type: '250 grams' }],
    right: [],
    keep: ['3 cups', '250 grams'],
    never: ['3 grams'],
  },
  {
    name: 'one changes the day, one writes five words into that line',
    base: 'We meet on Monday. Bring the maps.\n',
    a: [{ after: 'on ', remove: 'Monday', type: 'Friday' }],
    b: [{ after: 'the maps', type: ' and two very long ropes' }],
    right: ['We meet on Friday. Bring the maps and two very long ropes.\n'],
    keep: [],
    mustEndRight: true,
  },

  // Splits, joins and moves do not duplicate text.
  {
    name: 'one joins two lines, one changes the second',
    base: 'The ferry leaves at six.\nTickets are sold on board.\n',
    a: [{ after: 'six.', remove: '\n', type: ' ' }],
    b: [{ after: 'sold ', remove: 'on board', type: 'at the pier' }],
    right: ['The ferry leaves at six. Tickets are sold at the pier.\n'],
    keep: ['sold at the pier'],
  },
  {
    name: 'they split one paragraph at different places',
    base: 'Doors open at five. Dinner is at seven. Music ends at midnight.\n',
    a: [{ after: 'five.', remove: ' ', type: '\n\n' }],
    b: [{ after: 'seven.', remove: ' ', type: '\n\n' }],
    right: ['Doors open at five.\n\nDinner is at seven.\n\nMusic ends at midnight.\n'],
    keep: [],
    mustEndRight: true,
  },
  {
    name: 'Chinese: one splits a paragraph, one changes its last sentence',
    base: '我们周六出发。大巴在北门等。午饭吃面条。\n',
    a: [{ after: '北门等。', type: '\n\n' }],
    b: [{ after: '午饭吃', remove: '面条', type: '饺子' }],
    right: ['我们周六出发。大巴在北门等。\n\n午饭吃饺子。\n'],
    keep: ['午饭吃饺子'],
  },
  {
    name: 'one moves an item to the top, one adds words to it',
    base: 'Agenda\n- budget\n- summer trip\n- new members\n',
    a: [
      { after: 'trip\n', remove: '- new members\n' },
      { after: 'Agenda\n', paste: '- new members\n' },
    ],
    b: [{ after: 'members', type: ' and their keys' }],
    right: ['Agenda\n- new members and their keys\n- budget\n- summer trip\n'],
    keep: ['new members and their keys'],
  },

  // Two people who fix the same accident get the text once.
  {
    name: 'both delete a line that was pasted twice',
    base: 'Bring boots.\nThe path is steep.\nThe path is steep.\nStart early.\n',
    a: [{ after: 'boots.\n', remove: 'The path is steep.\n' }],
    b: [{ after: 'steep.\n', remove: 'The path is steep.\n' }],
    right: ['Bring boots.\nThe path is steep.\nStart early.\n'],
    keep: ['The path is steep.'],
  },
  {
    name: 'Chinese: both fix the same wrong character',
    base: '请大家明天在来开会。\n',
    a: [{ after: '明天', remove: '在', type: '再' }],
    b: [{ after: '明天', remove: '在', type: '再' }],
    right: ['请大家明天再来开会。\n'],
    keep: [],
    mustEndRight: true,
  },
];
