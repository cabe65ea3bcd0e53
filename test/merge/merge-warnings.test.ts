import { describe, expect, it } from 'vitest';
import { positionMerger } from '../../src/merge/merge-by-position.ts';
import { decodeDraft, encodeDraft } from '../../src/notes/stamps/encoding.ts';
import type { StampedNote } from '../../src/notes/stamps/stamped-note.ts';
import { warningReasonOf } from '../../src/text/warning-reasons.ts';
import { committed, edited, log, merge, type Change } from './apart.ts';

type Example = [base: string, ana: Change[], bo: Change[]];

function merged([base, ana, bo]: Example): StampedNote {
  const start = committed(base);
  return merge(edited(start, 'Ana', ana, log), edited(start, 'Bo', bo)).note;
}

describe('a merge stores a warning', () => {
  it.each<[string, Example, (string | null)[]]>([
    [
      'for a sentence that nobody wrote',
      ['Invoice to Meier', ['{Meier>Okafor}'], ['Meier{> with 20 % off}']],
      ['Invoice to Okafor with 20 % off', 'Invoice to Okafor', 'Invoice to Meier with 20 % off'],
    ],
    [
      'for just the affected sentence of a paragraph',
      ['Go at nine. The hut costs 80. Bring tea.', ['{nine>ten}', '{hut>inn}'], ['{80>95}', '{tea>soup}']],
      ['The inn costs 95.', 'The inn costs 80.', 'The hut costs 95.'],
    ],
    [
      'for a Chinese sentence',
      ['周六出发。大门可以打开。带水。', ['{打开>关闭}'], ['大门{>不}']],
      ['大门不可以关闭。', '大门可以关闭。', '大门不可以打开。'],
    ],
    [
      'for a name that differs in one letter',
      ['Invoice to Meier by post', ['{Meier>Meyer}'], ['{post>mail}']],
      ['Invoice to Meyer by mail', 'Invoice to Meyer by post', 'Invoice to Meier by mail'],
    ],
    [
      'for a ticked task that the other side extended',
      ['- [ ] Buy milk', ['[{ >x}'], ['milk{> and eggs}']],
      ['- [x] Buy milk and eggs', '- [x] Buy milk', '- [ ] Buy milk and eggs'],
    ],
    [
      'for an item that the other side changed at both ends while adding one below',
      ['- Green tent\n- Map', ['{Green tent>Blue tent outside\n- Stove}'], ['{Green>Red}']],
      ['- Red tent', null, '- Red tent'],
    ],
    [
      'for an item that the other side changed at both ends while adding one above',
      ['- Green tent\n- Map', ['{Green tent>Stove\n- Blue tent outside}'], ['{Green>Red}']],
      ['- Red tent', null, '- Red tent'],
    ],
    [
      'for a line that ends up under a different heading',
      ['# Food\n- rice\n# Gear\n- tent\n', ['{# Gear\n- tent\n>}'], ['tent{>\n- stove}']],
      ['- stove', null, '- stove'],
    ],
  ])('%s', (_name, example, expected) => {
    const note = merged(example);
    expect(note.warnings.map(({ text, sides }) => [text, sides[0].text, sides[1].text])).toEqual([expected]);
    expect(note.warnings[0]?.from).toBe(note.text.toString().indexOf(expected[0]!));
    expect(decodeDraft(encodeDraft(note))?.warnings).toEqual(note.warnings);
  });

  it('in parts if its text is too long, with each side truncated', () => {
    const middle = 'is far '.repeat(400);
    const { warnings } = merged([`The hut ${middle}and costs 80`, ['{hut>inn}'], ['{80>95}']]);
    expect(warnings).toMatchObject([{ from: 0, isCut: true }, { isCut: true }]);
    expect(warnings.map(({ text }) => text).join('')).toBe(`The inn ${middle}and costs 95`);
    expect(warnings[0]?.sides[0].text).toHaveLength(2_000);
  });
});

it.each<[string, Example]>([
  ['a corrected typo', ['Teh hut costs 80.', ['{Teh>The}'], ['{80>95}']]],
  ['a ticked task that gained a detail', ['- [ ] Book the bus', ['[{ >x}'], ['bus{> for 14}']]],
  ['two names added to a list', ['Coming: Ana, Bo and Dee', ['Ana{>, Eva}'], ['Bo{>, Finn}']]],
  ['an identical new item', ['- tea\n', ['tea{>\n- milk}'], ['tea{>\n- milk}']]],
  ['a changed item that the other side has deleted', ['- Pay 12\n- Pack\n', ['{- Pay 12\n>}'], ['{12>15}']]],
])('a merge stores no warning for %s', (_name, example) => {
  expect(merged(example).warnings).toEqual([]);
});

/** Returns each warning's reason, followed by Ana's and Bo's text. */
function cardsOf(example: Example): (string | null)[][] {
  return merged(example).warnings.map(({ id, sides }) => [warningReasonOf(id), ...sides.map(({ text }) => text)]);
}

describe('near-duplicate text', () => {
  const bothAdd = (ana: string, bo: string): Example => ['Plan\n', [`Plan\n{>\n${ana}\n}`], [`Plan\n{>\n${bo}\n}`]];
  const bus = 'The bus leaves at nine from the north gate.';
  const sameBus = 'The bus leaves from the north gate at ten.';

  // prettier-ignore
  it.each([
    ['a sentence', bus, sameBus],
    ['a short sentence', 'Bring warm clothes.', 'Please bring warm clothes!'],
    ['five words', 'The meeting starts at nine.', 'The meeting starts at ten.'],
    ['a short Chinese sentence', '记得带伞。', '记得带雨伞。'],
    ['differences in spacing and case', '- 2 kg apples', '- 2kg Apples'],
    ['two sentences', `${bus} Bring warm clothes.`, `${sameBus} Please bring warm clothes.`],
    ['a hard-wrapped sentence', bus, bus.replace(' north', '\nnorth')],
    ['Chinese spaces and punctuation', '我们用Python写脚本,然后测试.', '我们用 Python 写脚本，然后测试。'],
    ['a short Chinese item', '- 买水(2箱)', '- 买水（２ 箱）'],
    ['a Chinese rewording', '请大家周五之前提交报告。', '请大家在周五前提交报告。'],
    ['a task', '- [ ] Book a bus for Friday', '- [ ] Book the bus for Friday morning'],
    ['a section', '## Gear\n- tent\n- stove\n- two mats\n- long rope', '## Gear\n- tent\n- gas stove\n- two mats\n- long rope'],
  ])('produces a single warning for %s', (_name, ana, bo) => {
    expect(cardsOf(bothAdd(ana, bo))).toEqual([['repeated', ana, bo]]);
  });

  // prettier-ignore
  it.each([
    ['tasks', '- [ ] Send the signed invoice to Meier by post', '- [ ] Send the signed invoice to Okafor by post'],
    ['Chinese tasks', '- [ ] 把这个月的发票寄给王丽', '- [ ] 把这个月的发票寄给李明'],
    ['rows', '| Ana | bus ticket to Porto | 3 |', '| Bo | bus ticket to Porto | 3 |'],
    ['identical expenses', '- bus ticket to Porto 3', '- bus ticket to Porto 3'],
    ['lettered items', '- Clean the room A', '- Clean the room B'],
    ['outward and return journeys', '- Train from Porto to Lisbon', '- Train from Lisbon to Porto'],
    ['short sentences', 'Ana brings the tent.', 'Bo brings the tent.'],
    ['days', '## Monday\n- feed the cats\n- water the plants', '## Friday\n- feed the cats\n- water the plants'],
    ['forms', '## Visit\nPlace: main office\nName: Meier\nPaid: no', '## Visit\nPlace: main office\nName: Okafor\nPaid: no'],
  ])('is not reported for %s that follow the same pattern', (_name, ana, bo) => {
    expect(cardsOf(bothAdd(ana, bo))).toEqual([]);
  });

  it('gets no warning if one side already had both copies, or if it is in a conflict', () => {
    expect(cardsOf([`${bus}\n\n${sameBus}`, ['{nine>six}'], ['{ten>two}']])).toEqual([]);
    expect(cardsOf([bus, ['{nine>six}'], ['{nine>two}']])).toEqual([]);
  });

  it('is flagged at the second copy if the two are far apart', () => {
    const base = `Top\n\n${'Other words. '.repeat(30)}\n\nEnd`;
    expect(cardsOf([base, [`Top{>\n\n${bus}}`], [`End{>\n\n${sameBus}}`]])).toEqual([['repeated', null, sameBus]]);
  });

  it('within one paragraph is not merged by position, and choosing either copy keeps the words between them', () => {
    const base = 'We go. It is far. Bring tea.';
    const ana = [`go. {>${bus} }`];
    const bo = [`tea.{> ${sameBus}}`];
    const byPosition = (changes: Change[]): unknown =>
      positionMerger(edited(committed(base), 'Ana', ana, log), edited(committed(base), 'Bo', changes), []);
    expect(byPosition(['tea.{> Ines drives.}'])).not.toBeNull();
    expect(byPosition(bo)).toBeNull();
    expect(cardsOf([base, ana, bo])).toEqual([
      ['repeated', `${bus} It is far. Bring tea.`, `It is far. Bring tea. ${sameBus}`],
    ]);
  });
});

describe('a line that both sides delete, and whose words they add to different neighbours', () => {
  // prettier-ignore
  it.each<[Example, string]>([
    [['We leave at six.\nBo brings the tent.\nEva cooks.', ['six.{\nBo brings the tent.>}', 'six.{> Bo brings the stove.}'], ['six.{\nBo brings the tent.>}', '{>Bo brings the map. }Eva']], 'We leave at six. Bo brings the stove.\nBo brings the map. Eva cooks.'],
    [['- Buy tickets\n- Meet at the station\n- Lunch', ['{\n- Meet at the station>}', 'tickets{> at the station}'], ['{\n- Meet at the station>}', '{>Meet at the cafe. }Lunch']], '- Buy tickets at the station\n- Meet at the cafe. Lunch'],
    [['- Call Eva\n- Book the room for Friday\n- ', ['{\n- Book the room for Friday>}', 'Eva{> about the room for Friday}'], ['{\n- Book the room for Friday>}', 'Eva\n- {>Book the room for Monday}']], '- Call Eva about the room for Friday\n- Book the room for Monday'],
  ])('leaves both lines whole and flagged, with no choice that would delete one: %#', (example, text) => {
    const note = merged(example);
    expect(note.text.toString()).toBe(text);
    expect(note.warnings).toMatchObject([{ text, isCut: true }]);
  });
});

// prettier-ignore
it.each<[string, Example]>([
  ['English', ['We leave at six.\nBo brings the tent.\nEva cooks.\n\nWe leave keys at the desk. Six come. Eva pays, Dan cooks.', ['{\nBo brings the tent.>}', 'six.{> Bo brings the stove.}'], ['{\nBo brings the tent.>}', '{>Bo brings the map. }Eva']]],
  ['in other changed lines', ['Bo brings beer.\nBo brings the tent.\nEva cooks.\n\n- [ ] Ask if Bo brings beer\n- [ ] Ask if Eva cooks', ['{\nBo brings the tent.>}', 'beer.{> Bo brings the stove.}', '[{ >x}] Ask if Bo', '[{ >x}] Ask if Eva'], ['{\nBo brings the tent.>}', '{>Bo brings the map. }Eva cooks.']]],
  ['Chinese', ['我们六点出发。\n小王带帐篷。\n小李做饭。\n\n周日六点起床，小李发消息，我们做完早饭再出门。', ['{\n小王带帐篷。>}', '出发。{>小王带炉子。}'], ['{\n小王带帐篷。>}', '{>小王带地图。}小李做']]],
])('no choice deletes a sentence that both sides kept, even if its words recur elsewhere: %s', (_name, example) => {
  expect(merged(example).warnings).toMatchObject([{ isCut: true }]);
});

// prettier-ignore
it.each<[string, Example]>([
  ['a word has moved to another task', ['- Eva books the hut for Friday\n- Bo buys food', ['{Eva>Bo} books', '{Bo>Eva} buys'], ['{Friday>Monday}']]],
  ['a Chinese character recurs by chance', ['周五在实验室开会。\n\n请带一台电脑。', ['{周五>周一}', '{一台>}'], ['{实验室>图书馆}']]],
  ['both sides changed a sentence', ['The hut costs 80.', ['{hut>inn}'], ['{80>95}']]],
  ['one side deleted the words', ['# A\n- the tent\n# B\n- the hut 1', ['{\n# B\n- the hut 1>}'], ['{1>2}']]],
])('a side can be chosen if %s', (_name, example) => {
  expect(merged(example).warnings).toMatchObject([{ isCut: false }]);
});

describe('a merge warning says what happened', () => {
  const gear = '# Gear\n- tent 1\n- rope\n- mats 2\n- stove 3\n';
  const base = `# Food\n- rice\n${gear}# End\n`;

  // prettier-ignore
  it.each<[string, Example, (string | null)[][]]>([
    ['once for a deleted block', [base, [`{${gear}>}`], ['{1>4}', '{2>5}', 'rope{>\n- axe}', '{3>6}']], [['deleted', null, '- tent 4\n- axe\n- mats 5\n- stove 6']]],
    ['for each of two deleted blocks', ['# A\n# B\n- x 1\n# C\n# D\n- y 2', ['{# B\n- x 1\n>}', '{\n# D\n- y 2>}'], ['{1>3}', '{2>4}']], [['deleted', null, '- x 3'], ['deleted', null, '- y 4']]],
    ['for all new lines of a deleted section', [base, ['rope{>\n- axe\n- saw}'], [`{${gear}>}`]], [['displaced', '- axe\n- saw', null]]],
    ['if a deleted heading was overwritten with the next one', ['# Party\n- cake 1\n# Tasks', ['{Party>Tasks}', '{\n- cake 1>}', '{\n# Tasks>}'], ['{1>2}']], [['deleted', null, '- cake 2']]],
    ['in code', ['```\na = 1\nb = 2\n```', ['{1>5}'], ['{2>6}']], [['code', 'a = 5', 'a = 1']]],
    ['in two new code blocks that share a long line', ['Top', ['Top{>\n```\ndef f(a, b, c, d, e, g):\n  one\n```}'], ['Top{>\n~~~\ndef f(a, b, c, d, e, g):\n  two\n~~~}']], [['code', 'def f(a, b, c, d, e, g):', null]]],
    ['to a link label that is defined twice', ['See\n[map]', ['See{>\n[map]: a.org/x}'], ['[map]{>\n[map]: b.org/y}']], [['label', null, '[map]: b.org/y']]],
  ])('%s', (_name, example, cards) => {
    expect(cardsOf(example)).toEqual(cards);
  });
});
