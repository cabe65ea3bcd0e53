import type { Story } from './story.ts';

const formOf = (name: string): string => `\n## Visit\nPlace: office\nName: ${name}\nPaid: no\n`;
const emptyForm = formOf('');

/** Each of these stories once exposed a bug in Raftpad. */
export const regressionStories: readonly Story[] = [
  {
    name: '800 becomes 700 and 950',
    base: 'Costs\n\nCatering 800\n\nEnd\n',
    a: [{ after: 'Catering ', remove: '800', type: '700' }],
    b: [{ after: 'Catering ', remove: '800', type: '950' }],
    right: [],
    keep: ['Catering 700', 'Catering 950'],
  },
  {
    name: 'egg and eggplant in one empty item',
    base: 'Buy\n- milk\n- \n',
    a: [{ after: 'milk\n- ', type: 'egg' }],
    b: [{ after: 'milk\n- ', type: 'eggplant' }],
    right: ['Buy\n- milk\n- egg\n- eggplant\n', 'Buy\n- milk\n- eggplant\n- egg\n'],
    keep: ['- egg\n', '- eggplant\n'],
  },
  {
    name: 'Dan and Daniela in one cell',
    base: '| day | driver |\n| --- | --- |\n| Monday |  |\n',
    a: [{ after: 'Monday | ', type: 'Dan' }],
    b: [{ after: 'Monday | ', type: 'Daniela' }],
    right: [],
    keep: ['| Dan |', '| Daniela |'],
  },
  {
    name: 'two equal expenses',
    base: '| paid for | euros |\n| --- | --- |\n| bread | 4 |\n',
    a: [{ after: '| 4 |', type: '\n| bus ticket | 3 |' }],
    b: [{ after: '| 4 |', type: '\n| bus ticket | 3 |' }],
    right: ['| paid for | euros |\n| --- | --- |\n| bread | 4 |\n| bus ticket | 3 |\n| bus ticket | 3 |\n'],
    keep: ['bus ticket'],
  },
  {
    name: 'a tick, and another task in its place',
    base: '- [ ] Buy milk\n- [ ] Water the plants\n',
    a: [{ after: '] ', remove: 'Buy milk', type: 'Renew our insurance' }],
    b: [{ after: '- [', remove: ' ', type: 'x' }],
    right: [
      '- [ ] Renew our insurance\n- [ ] Water the plants\n',
      '- [x] Buy milk\n- [ ] Renew our insurance\n- [ ] Water the plants\n',
      '- [ ] Renew our insurance\n- [x] Buy milk\n- [ ] Water the plants\n',
    ],
    keep: ['Renew our insurance'],
    never: ['[x] Renew'],
  },
  {
    name: 'a heading in a paragraph, and a changed word',
    base: 'We leave on Friday at nine. The bus waits at the north gate. Lunch is soup and bread. Everyone pays twelve euros.\n',
    a: [{ after: 'gate.', remove: ' ', type: '\n\n## Food\n\n' }],
    b: [{ after: 'is ', remove: 'soup', type: 'rice' }],
    right: [
      'We leave on Friday at nine. The bus waits at the north gate.\n\n## Food\n\nLunch is rice and bread. Everyone pays twelve euros.\n',
    ],
    keep: ['## Food', 'is rice'],
  },
  {
    name: 'a heading in a paragraph, and a deleted sentence',
    base: 'We leave on Friday at nine. The bus waits at the north gate. Lunch is soup and bread. Everyone pays twelve euros.\n',
    a: [{ after: 'gate.', remove: ' ', type: '\n\n## Food\n\n' }],
    b: [{ after: 'bread.', remove: ' Everyone pays twelve euros.' }],
    right: ['We leave on Friday at nine. The bus waits at the north gate.\n\n## Food\n\nLunch is soup and bread.\n'],
    keep: ['## Food'],
  },
  {
    name: 'one adds words to a line, one deletes it',
    base: 'Friday\n\nWe take the bus to Porto\n\nSunday\n',
    a: [{ after: 'the bus', type: ' at nine' }],
    b: [{ after: '', remove: 'We take the bus to Porto\n' }],
    right: ['Friday\n\nWe take the bus at nine to Porto\n\nSunday\n'],
    keep: ['We take the bus at nine to Porto'],
  },
  {
    name: 'one corrects a sum, one deletes the task',
    base: '- Pay the farm 1200\n- Pack\n',
    a: [{ after: 'farm 12', remove: '00', type: '50' }],
    b: [{ after: '', remove: '- Pay the farm 1200\n' }],
    right: ['- Pay the farm 1250\n- Pack\n'],
    keep: ['Pay the farm 1250'],
  },
  {
    name: 'a task is moved and ticked',
    base: '- [ ] Buy milk\n- [ ] Book the bus\n- [ ] Pay the farm\n- [ ] Pack tents\n',
    a: [
      { after: '', remove: '- [ ] Pay the farm\n' },
      { after: '', paste: '- [ ] Pay the farm\n' },
    ],
    b: [{ after: 'bus\n- [', remove: ' ', type: 'x' }],
    right: ['- [x] Pay the farm\n- [ ] Buy milk\n- [ ] Book the bus\n- [ ] Pack tents\n'],
    keep: ['[x] Pay the farm'],
  },
  {
    name: 'a new column and a new row',
    base: '| who | owes |\n| --- | --- |\n| Ana | 12 |\n| Bo | 30 |\n',
    a: [
      { after: '| who', type: ' | paid' },
      { after: '| ---', type: ' | ---' },
      { after: '| Ana', type: ' | 5' },
      { after: '| Bo', type: ' | 0' },
    ],
    b: [{ after: '30 |', type: '\n| Dee | 70 |' }],
    right: ['| who | paid | owes |\n| --- | --- | --- |\n| Ana | 5 | 12 |\n| Bo | 0 | 30 |\n| Dee | | 70 |\n'],
    keep: ['Dee', '70', 'paid'],
  },
  {
    name: 'a word is replaced in a whole list, and one item changes',
    base: '- Day 1: sample 101 goes to Lisbon by noon\n- Day 2: sample 102 goes to Lisbon by noon\n- Day 3: sample 103 goes to Lisbon by noon\n- Day 4: sample 104 goes to Lisbon by noon\n- Day 5: sample 105 goes to Lisbon by noon\n',
    a: [
      { after: '101 goes to ', remove: 'Lisbon', paste: 'Porto' },
      { after: '102 goes to ', remove: 'Lisbon', paste: 'Porto' },
      { after: '103 goes to ', remove: 'Lisbon', paste: 'Porto' },
      { after: '104 goes to ', remove: 'Lisbon', paste: 'Porto' },
      { after: '105 goes to ', remove: 'Lisbon', paste: 'Porto' },
    ],
    b: [{ after: '103 goes to Lisbon by noon', type: ' (ask Eva)' }],
    right: [
      '- Day 1: sample 101 goes to Porto by noon\n- Day 2: sample 102 goes to Porto by noon\n- Day 3: sample 103 goes to Porto by noon (ask Eva)\n- Day 4: sample 104 goes to Porto by noon\n- Day 5: sample 105 goes to Porto by noon\n',
    ],
    keep: ['(ask Eva)', '103 goes to Porto'],
  },
  {
    name: 'a remark, and a similar line about someone else',
    base: '- Send the invoice to Meier\n- Order paper\n',
    a: [{ after: 'Meier', type: ' with 20 % off' }],
    b: [
      { after: '', remove: '- Send the invoice to Meier\n' },
      { after: 'paper', type: '\n- Send the invoice to Okafor' },
    ],
    // The new line could also be the old one, moved and corrected.
    right: [],
    keep: ['Meier with 20 % off', 'to Okafor\n'],
    never: ['Okafor with'],
  },
  {
    name: 'both paste a form and fill it in',
    base: '# ShareLinks\n',
    a: [
      { after: 'ShareLinks\n', paste: emptyForm },
      { after: 'Name: ', type: 'Meier' },
    ],
    b: [
      { after: 'ShareLinks\n', paste: emptyForm },
      { after: 'Name: ', type: 'Okafor' },
    ],
    right: [
      `# ShareLinks\n${formOf('Meier')}${formOf('Okafor')}`,
      `# ShareLinks\n${formOf('Okafor')}${formOf('Meier')}`,
    ],
    keep: [formOf('Meier'), formOf('Okafor')],
  },
  {
    name: 'a hard-wrapped paragraph is deleted and changed',
    base: 'Trip\n\nWe meet at the old north gate on\nFriday at nine, and leave by bus.\n\nEnd\n',
    a: [{ after: '', remove: 'We meet at the old north gate on\nFriday at nine, and leave by bus.\n\n' }],
    b: [{ after: 'Friday at ', remove: 'nine', type: 'ten' }],
    right: [],
    keep: ['We meet at the old north gate on', 'Friday at ten, and leave by bus.'],
  },
  {
    name: 'both add the first footnote',
    base: 'Cats purr.\n\nDogs bark.\n',
    a: [{ after: 'purr.', type: '[^1]\n[^1]: Cat book' }],
    b: [{ after: 'bark.', type: '[^1]\n[^1]: Dog book' }],
    right: [
      'Cats purr.[^1]\n[^1]: Cat book\n\nDogs bark.[^2]\n[^2]: Dog book\n',
      'Cats purr.[^2]\n[^2]: Cat book\n\nDogs bark.[^1]\n[^1]: Dog book\n',
    ],
    keep: ['Cat book', 'Dog book'],
  },
];
