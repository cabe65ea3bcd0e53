import { describe, expect, it } from 'vitest';
import { boHeading, committed, edited, log, merge, type Change } from './apart.ts';

/** The last element is true if the result should get a merge warning. */
type Example = readonly [name: string, base: string, ana: Change[], bo: Change[], merged: string, isFlagged?: true];

/** Runs each example with two drafts, and with Ana's edits in the log, which keeps no earlier texts. */
function examples(topic: string, list: readonly Example[]): void {
  describe(topic, () => {
    for (const [name, base, ana, bo, merged, isFlagged = false] of list)
      it(name, () => {
        for (const writer of ['Ana', 'Zoe', log]) {
          const { note, findings } = merge(
            edited(committed(base), 'Ana', ana, writer),
            edited(committed(base), 'Bo', bo),
          );
          const has = (wanted: string): boolean => findings.some(({ kind }) => kind === wanted);
          expect([note.text.toString(), has('warning'), has('two-versions')]).toEqual([
            merged,
            isFlagged,
            merged.includes(boHeading),
          ]);
        }
      });
  });
}

const two = (first: string, second: string): string => `${first}\n${boHeading}\n> ${second}\n`;

// prettier-ignore
examples('changes to different parts of a line both apply', [
  ['two sentences', 'We meet at nine. Bo cooks. Back on Sunday.', ['{nine>ten}'], ['{Sunday>Monday}'], 'We meet at ten. Bo cooks. Back on Monday.'],
  ['one sentence', 'The Lisbon hotel costs 80 a night.', ['{Lisbon>Porto}'], ['{80>95}'], 'The Porto hotel costs 95 a night.', true],
  ['neighbouring words', 'We take the red bus today', ['{red>blue}'], ['{bus>train}'], 'We take the blue train today', true],
  ['words after a replaced word', 'We meet at nine', ['{nine>ten}'], ['nine{> sharp}'], 'We meet at ten sharp', true],
  ['Chinese', '我们九点在门口集合。小博带帐篷。周日回来。', ['{九>十}'], ['周{日>一}'], '我们十点在门口集合。小博带帐篷。周一回来。'],
  ['Japanese', '九時に駅で会います。日曜日に帰ります。', ['{駅>公園}'], ['{日>月}曜'], '九時に公園で会います。月曜日に帰ります。'],
  ['ticking a task and adding words', '- [ ] Book the bus', ['[{ >x}]'], ['bus{> for 14}'], '- [x] Book the bus for 14', true],
  ['ticking a task and changing its first word', '- [ ] Book the bus', ['[{ >x}]'], ['{Book>Cancel}'], '- [x] Cancel the bus', true],
  ['ticking a task and indenting it', '- a\n- [ ] Pack', ['[{ >x}]'], ['a\n{>  }'], '- a\n  - [x] Pack'],
  ['ticking a task and renumbering it', '1. [ ] Pack', ['[{ >x}]'], ['{1>2}'], '2. [x] Pack'],
  ['making a heading and changing a word', 'Our plan', ['{>## }Our'], ['{plan>trip}'], '## Our trip'],
  ['the same correction and another change', 'Teh bus is red. Go.', ['{Teh>The}'], ['{Teh>The}', '{Go>Run}'], 'The bus is red. Run.'],
  ['a deleted and a changed sentence', 'One is here. Two is here. Three is here.', ['{Two is here. >}'], ['Three is {here>away}'], 'One is here. Three is away.'],
  ['overlapping deletions', 'Bring tea and milk and eggs today', ['{ and milk>}'], ['{ and milk and eggs>}'], 'Bring tea today', true],
  ['a new sentence that begins like the next', 'We stay at home.', ['{>We go out. }We'], ['{We>They}'], 'We go out. They stay at home.'],
  ['bold around a replaced word', 'We meet at nine today', ['{>**}nine', 'nine{>**}'], ['{nine>ten}'], 'We meet at **ten** today'],
  ['words after a word that became bold', 'We meet at nine', ['{>**}nine', 'nine{>**}'], ['nine{> sharp}'], 'We meet at **nine** sharp'],
  ["a link's text and its URL", 'See [the old map](a.png) here', ['{old>new}'], ['{a.png>b.png}'], 'See [the new map](b.png) here', true],
]);

// prettier-ignore
examples('two insertions at the same position', [
  ['are both kept intact', 'Bring tents.', ['.{> Ana cooks.}'], ['.{> Bo drives.}'], 'Bring tents. Ana cooks. Bo drives.'],
  ['conflict if they fill in the same blank', 'Time: ', [' {>ten}'], [' {>eight}'], two('Time: ten', 'Time: eight')],
  ['conflict in Chinese too', '集合时间是', ['是{>十点}'], ['是{>八点}'], two('集合时间是十点', '集合时间是八点')],
  ['are both kept intact in Chinese', '带帐篷。', ['。{>小安做饭。}'], ['。{>小博开车。}'], '带帐篷。小博开车。小安做饭。'],
  ['conflict if one is a prefix of the other', 'Bring tea', ['tea{> and mi}'], ['tea{> and milk}'], two('Bring tea and mi', 'Bring tea and milk')],
  ['conflict if both continue a word', 'Bring the mi', ['mi{>l}'], ['mi{>lk}'], two('Bring the mil', 'Bring the milk')],
  ['conflict if they are different numbers', 'Rooms', ['s{> 10}'], ['s{> 100}'], two('Rooms 10', 'Rooms 100')],
  ['are ordered so that the one ending the sentence comes last', 'We meet', ['meet{>. Bring tea}'], ['meet{> at ten}'], 'We meet at ten. Bring tea'],
  ['in an empty task become two tasks', '- [ ] ', ['] {>Pack}'], ['] {>Cook}'], '- [ ] Pack\n- [ ] Cook'],
]);

// prettier-ignore
examples('two changes to the same words conflict', [
  ['a word', 'Drop the carousel', ['{Drop>Redesign}'], ['{Drop>Keep}'], two('Redesign the carousel', 'Keep the carousel')],
  ['letters of a word', 'It is gray now', ['gr{a>e}y'], ['gray{>ish}'], two('It is grey now', 'It is grayish now')],
  ['a word that is a prefix of the other', 'We are nine here', ['{nine>eight}'], ['{nine>eighteen}'], two('We are eight here', 'We are eighteen here')],
  ['digits of an amount', 'Pay them 1,200.50 now', ['{1>2},'], ['.{50>75}'], two('Pay them 2,200.50 now', 'Pay them 1,200.75 now')],
  ['parts of a time', 'We meet at 09:30', ['{09>10}'], ['{30>45}'], two('We meet at 10:30', 'We meet at 09:45')],
  ['a Chinese number', '我们有十五个人', ['有{>二}'], ['{五>六}'], two('我们有二十五个人', '我们有十六个人')],
  ['a Chinese word', '我们在门口集合', ['{门>路}'], ['{口>外}'], two('我们在路口集合', '我们在门外集合')],
  ['an emoji', 'Thanks to 👩‍💻 again', ['{👩>👨}'], ['{💻>🔬}'], two('Thanks to 👨‍💻 again', 'Thanks to 👩‍🔬 again')],
  ['a flag', 'We go to 🇩🇪 soon', ['{🇩>🇧}'], ['{🇪>🇰}'], two('We go to 🇧🇪 soon', 'We go to 🇩🇰 soon')],
  ['code', 'Then run `rm -i old` there', ['{-i>-rf}'], ['{old>new}'], two('Then run `rm -rf old` there', 'Then run `rm -i new` there')],
  ['a URL', 'See it at https://a.org/x?y=1', ['{a.org>b.org}'], ['={1>2}'], two('See it at https://b.org/x?y=1', 'See it at https://a.org/x?y=2')],
  ['a heading and a task', 'Plan', ['{># }Plan'], ['{>- [ ] }Plan'], two('# Plan', '- [ ] Plan')],
  ['both versions include the non-conflicting changes', 'Ana cooks. We meet at nine. Bo drives.', ['{Ana>Eva}', '{nine>ten}'], ['{nine>eight}', '{drives>walks}'], two('Eva cooks. We meet at ten. Bo walks.', 'Eva cooks. We meet at eight. Bo walks.')],
  ['words in a deleted sentence', 'Go now. We take the bus. End.', ['{We take the bus. >}'], ['bus{> at nine}'], two('Go now. End.', 'Go now. We take the bus at nine. End.')],
  ['words before a deleted sentence', 'Go now. Bo drives. Eva cooks.', ['{Bo drives. >}'], ['{>Maybe }Bo'], two('Go now. Eva cooks.', 'Go now. Maybe Bo drives. Eva cooks.')],
  ['words after a rewritten task', '- Book the bus', ['{Book the bus>Call the farm}'], ['bus{> for 14}'], two('- Call the farm', '- Book the bus for 14')],
  ['bold around deleted words', 'We all meet at the old gate', ['{>**}meet', 'old{>**}'], ['{the old gate>home}'], two('We all **meet at the old** gate', 'We all meet at home')],
  ['formatting that would overlap', 'one two three', ['{>**}one', 'two{>**}'], ['{>_}two', 'three{>_}'], two('**one two** three', 'one _two three_')],
  ['in a list, only the line that both sides changed conflicts', '- a 1\n- b 1 x\n- c 1', ['a {1>2}', 'b {1>2}', 'c {1>2}'], ['b {1>3}'], `- a 2\n${two('- b 2 x', '- b 3 x')}\n- c 2`],
]);

const tasks = '- [ ] Buy milk\n- [ ] Book the bus\n- [ ] Pay the farm\n';
const payFirst = ['{- [ ] Pay the farm\n>}', '{>- [ ] Pay the farm\n}'];

// prettier-ignore
examples('deleted and moved lines', [
  ['an edit wins over the deletion of its line', 'Friday\nWe take the bus\nSunday', ['{We take the bus\n>}'], ['bus{> at nine}'], 'Friday\nWe take the bus at nine\nSunday', true],
  ['an edit wins over clearing its item', '- Pay 1200\n- Pack', ['{Pay 1200>}'], ['12{00>50}'], '- Pay 1250\n- Pack'],
  ['a tick follows a moved task', tasks, payFirst, ['[{ >x}] Pay'], '- [x] Pay the farm\n- [ ] Buy milk\n- [ ] Book the bus\n'],
  ['a tick follows a task that the draft moved', tasks, ['[{ >x}] Pay'], payFirst, '- [x] Pay the farm\n- [ ] Buy milk\n- [ ] Book the bus\n'],
  ['added words follow a moved and ticked task', tasks, [...payFirst, '[{ >x}] Pay'], ['farm{> today}'], '- [x] Pay the farm today\n- [ ] Buy milk\n- [ ] Book the bus\n', true],
  ['a moved and reworded task counts as a different task', tasks, [...payFirst, '{Pay>Call}'], ['farm{> today}'], '- [ ] Call the farm\n- [ ] Buy milk\n- [ ] Book the bus\n- [ ] Pay the farm today\n', true],
  ['a moved and reworded task does not get the tick', tasks, [...payFirst, '{Pay>Call}'], ['[{ >x}] Pay'], '- [ ] Call the farm\n- [ ] Buy milk\n- [ ] Book the bus\n- [x] Pay the farm\n', true],
  ['an edit follows a move that leaves an empty line', 'Top\nPay the farm', ['{Pay the farm>}', '{>Pay the farm\n}Top'], ['farm{> today}'], 'Pay the farm today\nTop\n'],
  ['a deletion does not follow a move', tasks, payFirst, ['{- [ ] Pay the farm\n>}'], '- [ ] Pay the farm\n- [ ] Buy milk\n- [ ] Book the bus\n', true],
  ['a deletion does not follow a move made in a draft', tasks, ['{- [ ] Pay the farm\n>}'], payFirst, '- [ ] Pay the farm\n- [ ] Buy milk\n- [ ] Book the bus\n', true],
  ['a task that both sides moved appears once', tasks, payFirst, payFirst, '- [ ] Pay the farm\n- [ ] Buy milk\n- [ ] Book the bus\n'],
  ['a new line with the same pattern does not count as a move', 'Day 1 at the office\nDay 2 at the office\nEnd', ['{Day 1 at the office\n>}', 'End{>\nDay 3 at the office}'], ['1 at the office{> (Eva)}'], 'Day 1 at the office (Eva)\nDay 2 at the office\nEnd\nDay 3 at the office', true],
  ['a new item follows its moved section', '# Food\n- tea\n# Gear\n- tent\n# End', ['{# Food\n- tea\n>}', '{># Food\n- tea\n}# End'], ['tea{>\n- milk}'], '# Gear\n- tent\n# Food\n- tea\n- milk\n# End'],
  ['a new item in a deleted section gets a merge warning', '# Food\n- tea\n# Gear\n- tent', ['{\n# Gear\n- tent>}'], ['tent{>\n- stove}'], '# Food\n- tea\n- stove', true],
  ['a new subtask of a deleted task gets a merge warning', '- Cook\n- Pack\n  - tent', ['{\n- Pack\n  - tent>}'], ['tent{>\n  - stove}'], '- Cook\n  - stove', true],
]);

const paragraph = 'We meet at nine. Bo brings the tents and the stove.';
const paragraphs = 'We meet at nine.\n\nBo brings the tents and the stove.';

// prettier-ignore
examples('split and joined paragraphs', [
  ['a change in the shorter part', paragraph, ['.{ >\n\n}Bo'], ['{nine>ten}'], paragraphs.replace('nine', 'ten')],
  ['a change in the longer part', paragraph, ['{stove>pots}'], ['.{ >\n\n}Bo'], paragraphs.replace('stove', 'pots')],
  ['the same split', paragraph, ['.{ >\n\n}Bo'], ['.{ >\n\n}Bo', '{nine>ten}'], paragraphs.replace('nine', 'ten')],
  ['different splits', 'One is here. Two is here as well. Three too.', ['.{ >\n}Two'], ['.{ >\n}Three'], 'One is here.\nTwo is here as well.\nThree too.'],
  ['a conflict covers only the affected part', paragraph, ['.{ >\n\n}Bo', '{nine>ten}'], ['{nine>eight}'], `${two('We meet at ten.', 'We meet at eight.')}\n\nBo brings the tents and the stove.`],
  ['a join and a change in the shorter part', paragraphs, ['{\n\n> }'], ['{nine>ten}'], paragraph.replace('nine', 'ten')],
  ['a join and changes in both parts', paragraphs, ['{nine>ten}', '{stove>pots}'], ['{\n\n> }'], 'We meet at ten. Bo brings the tents and the pots.'],
  ['a join and a sentence inserted where the parts meet', paragraphs, ['{\n\n> }'], ['nine.{> Be early.}'], 'We meet at nine. Be early. Bo brings the tents and the stove.'],
  ['Chinese', '九点集合。小博带帐篷和炉子。', ['。{>\n}小'], ['{九>十}'], '十点集合。\n小博带帐篷和炉子。'],
]);

// prettier-ignore
examples('new lines at the same position', [
  ['identical lines are deduplicated', 'List', ['t{>\nmilk}'], ['t{>\nmilk}'], 'List\nmilk', true],
  ['an identical item is deduplicated', '- tea', ['a{>\n- milk}'], ['a{>\n- eggs\n- milk\n\nEnd}'], '- tea\n- eggs\n- milk\n\nEnd', true],
  ['an identical section is deduplicated', 'Top', ['p{>\n\n## Notes\n- tea}'], ['p{>\n\n## Notes\n- tea\n\n## End}'], 'Top\n\n## Notes\n- tea\n\n## End', true],
  ['an item is placed before a new section', '# Food\n- tea', ['tea{>\n\n# Gear\n- milk}'], ['tea{>\n- milk}'], '# Food\n- tea\n- milk\n\n# Gear\n- milk'],
  ['code blocks stay intact', 'Top', ['p{>\n```\na\n```}'], ['p{>\n```\nb\n```\n# End}'], 'Top\n```\na\n```\n```\nb\n```\n# End'],
]);

const table = (...rows: string[]): string => rows.map((row) => `| ${row.split(',').join(' | ')} |`).join('\n');
const costs = table('who,owes', '---,---', 'Ana,12', 'Bo,30');
const addPaid = ['who{> | paid}', '---{> | ---}', 'Ana{> | 5}', 'Bo{> | 0}'];
const addDee = ['30 |{>\n| Dee | 70 |}'];
const withPaid = ['who,paid,owes', '---,---,---', 'Ana,5,12', 'Bo,0,30'];

// prettier-ignore
examples('tables', [
  ['different cells of a row', table('bus,12,open'), ['{open>paid}'], ['{12>15}'], table('bus,15,paid')],
  ['the same cell', costs, ['{30>31}'], ['{30>32}'], costs.replace('| Bo | 30 |', two('| Bo | 31 |', '| Bo | 32 |'))],
  ['the same empty cell', table('a,b', '-,-', 'x,'), ['x | {>1}'], ['x | {>2}'], `${table('a,b', '-,-')}\n${two('| x | 1 |', '| x | 2 |')}`],
  ['spaces that align a column', costs, ['12{>   }'], ['{12>15}'], costs.replace('12', '15')],
  ['two changes to the delimiter row', costs, ['{--->-----}'], ['{--->:--:}'], costs.replace('---', ':--:')],
  ['a new row gets a new column', costs, addPaid, addDee, table(...withPaid, 'Dee,,70')],
  ['a new row gets a column that the draft added', costs, addDee, addPaid, table(...withPaid, 'Dee,,70')],
  ['a new row with a labelled link', costs, addPaid, ['30 |{>\n| [[Dee|D]] | 70 |}'], table(...withPaid, '[[Dee|D]],,70')],
  ['a changed row gets a new column', costs, addPaid, ['{30>35}'], table(...withPaid).replace('30', '35')],
  ['a table that was replaced as a whole', costs, [`{${costs}>${table(...withPaid)}}`], [...addDee, '{12>15}'], table(...withPaid, 'Dee,,70').replace('12', '15')],
  ['two new columns', costs, addPaid, ['owes |{> day |}', '--- | --- |{> --- |}', '12 |{> Mo |}', '30 |{> Tu |}'], table('who,paid,owes,day', '---,---,---,---', 'Ana,5,12,Mo', 'Bo,0,30,Tu')],
  ['swapped columns', costs, ['{who | owes>owes | who}', '{Ana | 12>12 | Ana}', '{Bo | 30>30 | Bo}'], addDee, table('owes,who', '---,---', '12,Ana', '30,Bo', '70,Dee')],
  ['a renamed and a new column', costs, [...addPaid, '{owes>debt}'], addDee, table(...withPaid, 'Dee,,70').replace('owes', 'debt')],
  ['an empty new column does not revive a deleted row', costs, ['who{> | paid}', '---{> | ---}', 'Ana{> | }', 'Bo{> | }'], ['{\n| Bo | 30 |>}'], table('who,paid,owes', '---,---,---', 'Ana,,12')],
  ['a new value in a removed column is kept', table(...withPaid), ['{ | paid>}', '{ | --->}', '{ | 5>}', '{ | 0>}'], ['30 |{>\n| Dee | 9 | 70 |}'], `${costs}\n| Dee | 70 | 9 |`, true],
  ['a new row is placed before a new paragraph', costs, ['30 |{>\n\nThanks}'], addDee, `${costs}\n| Dee | 70 |\n\nThanks`],
]);
