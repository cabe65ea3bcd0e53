import { inAnyOrder, paste, stories, type Action, type Notice, type Story } from './typing.ts';

/** Both people add the same lines at the end, once by typing and once by pasting. */
function bothAdd(name: string, base: string, added: string, times: 1 | 2): Story[] {
  const change = `${base}{>${added}}`;
  return [change, paste(change)].map((action, i) => {
    return [
      `${name}, ${i === 0 ? 'typed' : 'pasted'}`,
      base,
      [action],
      [action],
      base + added.repeat(times),
      'warning',
    ];
  });
}

// prettier-ignore
stories('identical new lines', [
  ...bothAdd('a list item is deduplicated', '- tea', '\n- milk', 1),
  ...bothAdd('a numbered item is deduplicated', '1. tea', '\n2. milk', 1),
  ...bothAdd('a Chinese item that begins with a numeral is deduplicated', '- 茶', '\n- 三明治', 1),
  ...bothAdd('a heading with a date is deduplicated', 'Log', '\n## 2026-03-14', 1),
  ...bothAdd('an expense is kept twice', '- stamps 5', '\n- bus ticket 3 EUR', 2),
  ...bothAdd('a row with an amount is kept twice', '| bread | 4 |', '\n| bus | 3 |', 2),
  ...bothAdd('a task with an amount is kept twice', '- [ ] Shop', '\n- [ ] Pay Eva 30', 2),
  ...bothAdd('a plain line with a time is kept twice', 'Calls', '\n14:30 Meier', 2),
  ...bothAdd('an amount in words is kept twice', '- tea', '\n- two coffees', 2),
  ...bothAdd('a Chinese amount is kept twice', '- 午饭', '\n- 打车三十元', 2),
  ...bothAdd('two expenses are each kept twice', '- stamps 5', '\n- bus 3\n- tea 2', 2),
  ['a completed form with an amount is kept twice', 'Log', [paste('g{>\n## Taxi\nFare: 30}')], [paste('g{>\n## Taxi\nFare: 30}')], 'Log\n## Taxi\nFare: 30\n## Taxi\nFare: 30', 'silent'],
  ['a list is deduplicated line by line', '- tea', [paste('a{>\n- milk\n- bus 3}')], [paste('a{>\n- milk\n- bus 3}')], '- tea\n- milk\n- bus 3\n- bus 3', 'warning'],
  ['an expense added in different places is kept twice', '- tea 1\n- jam 2', [paste('1{>\n- bus 3}')], [paste('2{>\n- bus 3}')], '- tea 1\n- bus 3\n- jam 2\n- bus 3', 'silent'],
  ['the same word typed into an empty item is deduplicated', '- ', ['- {>milk}'], ['- {>milk}'], '- milk', 'warning'],
  ['the same expense typed into an empty item is kept twice', '- ', ['- {>bus 3}'], [paste('- {>bus 3}')], '- bus 3\n- bus 3', 'warning'],
  ['the same expense pasted into an empty row is kept twice', '| | |', [paste('|{ | > bus | 3 }')], [paste('|{ | > bus | 3 }')], '| bus | 3 |\n| bus | 3 |', 'warning'],
  ['both copies are kept if they are under different headings', '# Mon\n# Tue', [paste('Mon{>\n- feed}')], [paste('Tue{>\n- feed}')], '# Mon\n- feed\n# Tue\n- feed', 'silent'],
  ['the same correction to an amount is applied once', 'Hall 800\nEnd', ['{800>700}'], ['{800>700}'], 'Hall 700\nEnd', 'silent'],
  ['the same correction is applied once even if both sides rewrite the line', 'Catering 800\nEnd', ['{Catering 800\n>}', paste('{>Catering 700\n}End')], ['{Catering 800\n>}', paste('{>Catering 700\n}End')], 'Catering 700\nEnd', 'warning'],
]);

/** Both people paste a form at the end, and fill it in. */
function form(name: string, empty: string, a: [string, string], b: [string, string], notice: Notice = 'silent'): Story {
  const fill = ([old, value]: [string, string]): Action[] => [paste(`ShareLinks{>${empty}}`), `{${old}>${value}}`];
  const results = inAnyOrder('ShareLinks', empty.replace(...a), empty.replace(...b));
  return [name, 'ShareLinks', fill(a), fill(b), results, notice];
}

const visit = '\n\n## Visit\nPlace: office\nName: ?\nPaid: no';
const steps = '\n- [ ] Keys\n- [ ] Badge\n- [ ] Laptop';

// prettier-ignore
stories('similar new blocks are not interleaved', [
  form('a section', visit, ['?', 'Meier'], ['?', 'Okafor']),
  form('different fields', visit, ['?', 'Meier'], ['no', 'yes']),
  form('a form that one person leaves empty', visit, ['Name: ?', 'Name: Meier'], ['?', '']),
  form('a section with empty lines', visit.replaceAll('e\n', 'e\n\n'), ['?', 'Meier'], ['?', 'Okafor']),
  form('a Chinese form', '\n\n## 拜访\n地点：办公室\n姓名：？\n已付：否', ['？', '王丽'], ['？', '李明']),
  form('a table', '\n\n| what | value |\n| - | - |\n| Place | office |\n| Name | ? |', ['?', 'Meier'], ['?', 'Okafor']),
  form('an item with children', '\n- Visit\n  - office\n  - ?', ['?', 'Meier'], ['?', 'Okafor']),
  form('subsections', '\n\n## Visit\n### Place\noffice\n### Name\n?', ['?', 'Meier'], ['?', 'Okafor']),
  form('a list of fields', '\n- Place: office\n- Name: ?', ['?', 'Meier'], ['?', 'Okafor'], 'warning'),
  form('a checklist', steps, ['[ ] Keys', '[x] Keys'], ['[ ] Badge', '[x] Badge'], 'warning'),
  ['typed sections', 'Log', ['g{>\n## Call\nby phone\nMeier}'], ['g{>\n## Call\nby phone\nOkafor}'], inAnyOrder('Log', '\n## Call\nby phone\nMeier', '\n## Call\nby phone\nOkafor'), 'silent'],
  ['lines typed below identical pasted text', 'Log', [paste('g{>\n## Call\nby phone}'), 'phone{>\nMeier}'], [paste('g{>\n## Call\nby phone}'), 'phone{>\nOkafor}'], inAnyOrder('Log', '\n## Call\nby phone\nMeier', '\n## Call\nby phone\nOkafor'), 'silent'],
]);

const food = '## Food\n- tea\n- bread\n\n';
const costs = '## Costs\n- bus 3\n- tea 2\n\n';
const minutes = '## Decisions\n\nWe keep the hall for the 12 weeks of the summer.\n\n- Ines drives\n- Omar cooks';
const restore = (text: string): Action => paste(`{>${text}}##`);

// prettier-ignore
stories('text that two people paste appears once', [
  ['a paragraph, on both sides of an empty line', 'One.\n\nThree.', [paste('One.{>\n\nTwo.}')], [paste('{>Two.\n\n}Three')], 'One.\n\nTwo.\n\nThree.', 'warning'],
  ['an overwritten note', 'x', [paste(`{x>${minutes}}`)], ['{x>}', paste(`{>${minutes}}`)], minutes, 'warning'],
  ['a section that one person then edits', '## End', [restore(food)], [restore(food), 'tea{> and milk}'], `${food.replace('tea', 'tea and milk')}## End`, 'warning'],
  ['a section pasted in different places', '## A\n## B', [paste(`{>${food}}## A`)], [paste(`{>${food}}## B`)], [`${food}## A\n## B`, `## A\n${food}## B`], 'warning'],
]);

// prettier-ignore
stories('deleted text that two people restore appears once', [
  ['a row with an amount', '| bread | 4 |', [paste('4 |{>\n| bus | 3 |}')], [paste('4 |{>\n| bus | 3 |}')], '| bread | 4 |\n| bus | 3 |', 'warning'],
  ['a section with amounts', '## End', [restore(costs)], [restore(costs)], `${costs}## End`, 'warning'],
  ['a section to which each adds an item', '## End', [restore(food), 'tea{>\n- jam}'], [restore(food), 'bread{>\n- rice}'], '## Food\n- tea\n- jam\n- bread\n- rice\n\n## End', 'warning'],
], `| bus | 3 |\n${costs}${food}`);
