import { inAnyOrder, paste, stories } from './typing.ts';

const head = '| what | who |\n| --- | --- |\n';

// prettier-ignore
stories("an entry is kept even if it is a prefix of the other side's", [
  ['in an empty item', '- milk\n- ', ['k\n- {>egg}'], ['k\n- {>eggplant}'], inAnyOrder('- milk', '\n- egg', '\n- eggplant'), 'silent'],
  ['in an empty Chinese item', '1. ', ['. {>李明}'], ['. {>李明华}'], ['1. 李明\n1. 李明华', '1. 李明华\n1. 李明'], 'silent'],
  ['in an empty cell', `${head}| van |  |`, ['van | {>Dan}'], ['van | {>Daniela}'], `${head}| van | Dan | ‖ | van | Daniela |`, 'two-versions'],
  ['in a filled cell', `${head}| van | Bo |`, ['{Bo>no}'], ['{Bo>no problem}'], `${head}| van | no problem | ‖ | van | no |`, 'two-versions'],
  ['in a comma-separated list', 'Coming: Ana', ['Ana{>, Chris}'], ['Ana{>, Christina}'], 'Coming: Ana, Chris, Christina', 'warning'],
  ['in a comma-separated Chinese list', '报名：张伟', ['伟{>、李明}'], ['伟{>、李明华}'], '报名：张伟、李明、李明华', 'warning'],
  ['but an entry that both sides wrote is deduplicated', 'Coming: Ana', ['Ana{>, Bo}'], ['Ana{>, Bo, Chen}'], 'Coming: Ana, Bo, Chen', 'warning'],
  ['as an answer', 'Parking?', ['?{> no}'], ['?{> no problem}'], 'Parking? no ‖ Parking? no problem', 'two-versions'],
  ['after a colon', 'Price:', [':{> 10}'], [':{> 25}'], 'Price: 10 ‖ Price: 25', 'two-versions'],
  ['as a longer name', 'Ask Jo now', ['Jo{>e}'], ['Jo{>el}'], 'Ask Joe now ‖ Ask Joel now', 'two-versions'],
]);

// prettier-ignore
stories("words are not repeated if they are also part of the other side's insertion", [
  ['at its end', 'Book a bus', ['a{> red}'], ['a{> big red}'], 'Book a big red bus ‖ Book a red bus', 'two-versions'],
  ['in its middle', 'Book a bus', ['a{> red}'], ['a{> big red city}'], 'Book a big red city bus ‖ Book a red bus', 'two-versions'],
  ['but part of a word does not count', 'Book a bus', ['a{> red}'], ['a{> big reddish}'], 'Book a big reddish red bus', 'warning'],
  ['nor does part of an entry', 'Coming: Ana', ['Ana{>, Li}'], ['Ana{>, Bo, Li Wei}'], 'Coming: Ana, Bo, Li Wei, Li', 'warning'],
  ['nor does a word of another sentence', 'Book a bus', ['bus{> today}'], ['bus{>. Pay today.}'], 'Book a bus today. Pay today.', 'silent'],
  ['nor does the end of a sentence', 'Bring tea.', ['tea.{> Pay.}'], ['tea.{> Use Apple Pay.}'], 'Bring tea. Pay. Use Apple Pay.', 'silent'],
]);

// prettier-ignore
stories("an insertion is not dropped just because the other side's ends the same way", [
  ['in a number', 'Price: ', [': {>50}'], [': {>12.50}'], 'Price: 12.50 ‖ Price: 50', 'two-versions'],
  ['in another list', 'Coming: Ana', ['Ana{>, Bo}'], ['Ana{>. Away: Chen, Bo}'], 'Coming: Ana, Bo. Away: Chen, Bo', 'silent'],
  ['in another answer', 'Bus?', ['?{> Yes.}'], ['?{> No. Hotel? Yes.}'], 'Bus? No. Hotel? Yes. Yes.', 'silent'],
]);

// prettier-ignore
stories('punctuation that both sides add at the same position', [
  ['appears once at the end of an extended sentence', 'Bring tea', ['tea{>.}'], ['tea{> and cups.}'], 'Bring tea and cups.', 'silent'],
  ['appears once before a new sentence', 'Bring tea', ['tea{>.}'], ['tea{>. Then go.}'], 'Bring tea. Then go.', 'silent'],
  ['appears once between two new sentences', 'Bring tea', ['tea{>. Pay.}'], ['tea{>. Go.}'], 'Bring tea. Go. Pay.', 'silent'],
  ['appears once in a comma-separated list', 'Coming: Ana', ['Ana{>,}'], ['Ana{>, Bo}'], 'Coming: Ana, Bo', 'silent'],
  ['appears once in Chinese', '带茶', ['茶{>。}'], ['茶{>和杯子。}'], '带茶和杯子。', 'silent'],
  ['appears once after a replaced word', 'We bring some tea', ['tea{>.}'], ['{tea>coffee.}'], 'We bring some coffee.', 'silent'],
  ['conflicts if it differs', 'Bring tea', ['tea{>?}'], ['tea{> and cups.}'], 'Bring tea and cups. ‖ Bring tea?', 'two-versions'],
]);

const meier = '- Send the invoice to Meier';
const okafor = '- Send the invoice to Okafor';
const invoices = `${meier}\n- Order paper`;
const dropMeier = `{${meier}\n>}`;
const discount = 'Meier{> with 20 % off}';
const withDiscount = `${meier} with 20 % off`;
const section = (name: string): string => `## ${name}\n- Send the invoice`;

// prettier-ignore
stories('a change does not move to a line that is merely similar', [
  ['typed further down', invoices, [dropMeier, `paper{>\n${okafor}}`], [discount], `${withDiscount}\n- Order paper\n${okafor}`, 'warning'],
  ['pasted further down', invoices, [dropMeier, paste(`paper{>\n${okafor}}`)], [discount], `${withDiscount}\n- Order paper\n${okafor}`, 'warning'],
  ['typed in its place', invoices, [dropMeier, `{>${okafor}\n}- Order`], [discount], inAnyOrder('', `${withDiscount}\n`, `${okafor}\n`, '- Order paper'), 'warning'],
  ['containing all the original words', invoices, [dropMeier, `paper{>\n${meier} junior}`], [discount], `${withDiscount}\n- Order paper\n${meier} junior`, 'warning'],
  ['in an empty item below', `${meier}\n- `, [dropMeier, `- {>${okafor.slice(2)}}`], [discount], `${withDiscount}\n${okafor}`, 'warning'],
  ['in an empty item far away', `${invoices}\n- `, [dropMeier, `r\n- {>${okafor.slice(2)}}`], [discount], `${withDiscount}\n- Order paper\n${okafor}`, 'warning'],
  ['typed over the next item', invoices, [dropMeier, `{Order paper>${okafor.slice(2)}}`], [discount], `${withDiscount}\n${okafor}`, 'warning'],
  ['below the emptied item', meier, [`{${meier.slice(2)}>}`, `- {>\n${okafor}}`], [discount], `${withDiscount}\n${okafor}`, 'warning'],
  ['a Chinese item', '- 把发票寄给王丽\n- 买纸', ['{- 把发票寄给王丽\n>}', '纸{>\n- 把发票寄给李明}'], ['丽{>，打八折}'], '- 把发票寄给王丽，打八折\n- 买纸\n- 把发票寄给李明', 'warning'],
  ['a row', '| Meier | 12 | |\n| Li | 3 | |', ['{| Meier | 12 | |\n>}', paste('3 | |{>\n| Meier junior | 12 | |}')], ['12 | {>paid }'], '| Meier | 12 | paid |\n| Li | 3 | |\n| Meier junior | 12 | |', 'warning'],
  ['a new sub-item', invoices, [dropMeier, `paper{>\n${okafor}}`], ['Meier{>\n  - 20 % off}'], `  - 20 % off\n- Order paper\n${okafor}`, 'warning'],
  ['an identical line in another section', `${section('Meier')}\n## End`, [`{${section('Meier')}\n>}`, paste(`End{>\n${section('Okafor')}}`)], ['invoice{> twice}'], `- Send the invoice twice\n## End\n${section('Okafor')}`, 'warning'],
  ['but does follow a moved line that gained a sentence', invoices, [dropMeier, paste(`paper{>\n${meier}}`), 'Meier{>. Ask Eva}'], ['the {>new }'], '- Order paper\n- Send the new invoice to Meier. Ask Eva', 'silent'],
  ['but does follow a moved row that gained a value', '| Meier | 12 | |\n| Li | 3 | |', ['{| Meier | 12 | |\n>}', paste('3 | |{>\n| Meier | 12 | paid |}')], ['{12>15}'], '| Li | 3 | |\n| Meier | 15 | paid |', 'silent'],
]);

const week = '# Mon\n- [ ] Feed the goats\n# Thu\n- [ ] Shop';
const dropGoats = '{- [ ] Feed the goats\n>}';
const goatsAgain = 'Shop{>\n- [ ] Feed the goats}';
const onThursday = '# Mon\n# Thu\n- [ ] Shop\n- [ ] Feed the goats';

// prettier-ignore
stories('a line that is deleted and retyped elsewhere', [
  ["survives the other side's deletion", week, [dropGoats, goatsAgain], [dropGoats], onThursday, 'silent'],
  ["survives the other side's deletion if it is pasted", week, [dropGoats, paste(goatsAgain)], [dropGoats], onThursday, 'warning'],
  ['survives the other side clearing the original', '- milk\n- tea', ['{- milk\n>}', 'tea{>\n- milk}'], ['{milk>}'], '- \n- tea\n- milk', 'silent'],
  ['survives the other side replacing the original', '- milk\n- tea', ['{- milk\n>}', paste('tea{>\n- milk}')], ['{milk>beer}'], '- beer\n- tea\n- milk', 'warning'],
  ['does not inherit a tick on the original', week, [dropGoats, goatsAgain], ['[{ >x}] Feed'], onThursday.replace('Mon', 'Mon\n- [x] Feed the goats'), 'warning'],
  ['is kept twice if the sides put it under different headings', `${week}\n# Fri`, [dropGoats, goatsAgain], [dropGoats, 'Fri{>\n- [ ] Feed the goats}'], `${onThursday}\n# Fri\n- [ ] Feed the goats`, 'warning'],
  ['survives even as part of another line', '- tea\n- milk', ['{\n- milk>}', 'tea{> and milk}'], ['{\n- milk>}'], '- tea and milk', 'silent'],
]);

// prettier-ignore
stories('a merge never says something that nobody wrote', [
  ['a tick on a replaced task', 'Do\n- [ ] Buy milk', ['{Buy milk>Call the bank}'], ['[{ >x}]'], inAnyOrder('Do', '\n- [x] Buy milk', '\n- [ ] Call the bank'), 'warning'],
  ['a tick on a replaced Chinese task', 'Do\n- [ ] 买牛奶', ['{牛奶>面包}'], ['[{ >x}]'], inAnyOrder('Do', '\n- [x] 买牛奶', '\n- [ ] 买面包'), 'warning'],
  ['strikethrough on a replaced task', 'Do\n- Buy milk', ['{Buy milk>Call the bank}'], ['{>~~}Buy', 'milk{>~~}'], inAnyOrder('Do', '\n- ~~Buy milk~~', '\n- Call the bank'), 'warning'],
  ['a tick on a task that was inserted above', '- [ ] Buy milk', ['{>Renew our insurance\n- [ ] }Buy'], ['[{ >x}]'], '- [ ] Renew our insurance\n- [x] Buy milk', 'warning'],
  ['but a task with a corrected typo is ticked', '- [ ] Buy mlik', ['{mlik>milk}'], ['[{ >x}]'], '- [x] Buy milk', 'warning'],
  ['a sub-item under a replaced task, unless it is flagged', '- Buy milk', ['{Buy milk>Call the bank}'], ['milk{>\n  - two litres}'], '- Call the bank\n  - two litres', 'warning'],
  ['a value in a row that was relabelled', `${head}| Ana | 12 |`, ['{Ana>Eva}'], ['{12>15}'], `${head}| Ana | 15 | ‖ | Eva | 12 |`, 'two-versions'],
  ['but two columns can be renamed', `${head}| a | b |`, ['{what>thing}'], ['{who>person}'], '| thing | person |\n| --- | --- |\n| a | b |', 'silent'],
  ['a blend of two Chinese names', '请联系王小明。', ['{明>红}'], ['{王>李}'], '请联系李小明。 ‖ 请联系王小红。', 'two-versions'],
  ['a blend of two English names', 'Ask Anna Smith now', ['{Anna>Maria}'], ['{Smith>Jones}'], 'Ask Anna Jones now ‖ Ask Maria Smith now', 'two-versions'],
  ['a blend of two dates', '我们3月14日出发', ['{3>4}'], ['{14>20}'], '我们3月20日出发 ‖ 我们4月14日出发', 'two-versions'],
  ['a blend of two amounts', 'We pay twelve hundred euros', ['{twelve>fifteen}'], ['{hundred>thousand}'], 'We pay fifteen hundred euros ‖ We pay twelve thousand euros', 'two-versions'],
  ['a blend of two phone numbers', 'Please ring me on 0171 555 1234', ['{0171>0160}'], ['{1234>9876}'], 'Please ring me on 0160 555 1234 ‖ Please ring me on 0171 555 9876', 'two-versions'],
  ['but a Chinese time and place merge', '我们九点在门口集合', ['{九>十}'], ['{门口>车站}'], '我们十点在车站集合', 'warning'],
]);

const leave = 'We leave on Friday at nine.';
const bus = 'The bus waits at the gate.';
const lunch = 'Lunch is soup and bread.';
const pay = 'Everyone pays twelve euros.';
const rice = lunch.replace('soup', 'rice');
const whole = `${leave} ${bus} ${lunch} ${pay}`;
const halves = `${leave} ${bus}\n\n${lunch} ${pay}`;
const heading = 'gate.{ >\n\n## Food\n\n}';
const withHeading = `${leave} ${bus}\n\n## Food\n\n`;
const join = 'gate.{\n\n> }';
const toList = ['{>- }We', 'nine.{ >\n- }', 'gate.{ >\n- }', 'bread.{ >\n- }'];
const list = (...items: string[]): string => items.map((item) => `- ${item}`).join('\n');

// prettier-ignore
stories('splits and joins never duplicate a sentence', [
  ['a heading between the halves', whole, [heading], ['{soup>rice}'], `${withHeading}${rice} ${pay}`, 'silent'],
  ['a paragraph between the halves', whole, ['gate.{ >\n\nBring a coat.\n\n}'], ['{soup>rice}', '{nine>ten}'], `We leave on Friday at ten. ${bus}\n\nBring a coat.\n\n${rice} ${pay}`, 'silent'],
  ['a heading, and the last sentence deleted', whole, [heading], [`{ ${pay}>}`], `${withHeading}${lunch}`, 'silent'],
  ['a heading, and the sentence before it deleted', whole, [heading], [`{ ${bus}>}`], `${leave}\n\n## Food\n\n${lunch} ${pay}`, 'silent'],
  ['a split, and the second half deleted', whole, ['gate.{ >\n\n}'], [`{ ${lunch} ${pay}>}`], `${leave} ${bus}`, 'silent'],
  ['one split with a heading, and one without', whole, [heading], ['gate. {>\n\n}', '{soup>rice}'], `${withHeading}${rice} ${pay}`, 'silent'],
  ['two different splits', whole, ['nine.{ >\n\n}'], ['bread.{ >\n\n}', '{soup>rice}'], `${leave}\n\n${bus} ${rice}\n\n${pay}`, 'silent'],
  ['a conflict in one half', whole, [heading, '{soup>fish}'], ['{soup>rice}'], `${withHeading}Lunch is fish and bread. ${pay} ‖ ${rice} ${pay}`, 'two-versions'],
  ['a list of sentences', whole, toList, ['{soup>rice}'], list(leave, bus, rice, pay), 'silent'],
  ['a list of sentences, and one deleted', whole, toList, [`{${bus} >}`], list(leave, lunch, pay), 'silent'],
  ['a list that is pasted over the paragraph', whole, [paste(`{${whole}>${list(leave, bus, lunch, pay)}}`)], ['{soup>rice}'], list(leave, bus, rice, pay), 'silent'],
  ['a list of words', 'We need tents, stoves, tea', ['need{ >:\n- }', '{, >\n- }stoves', '{, >\n- }tea'], ['{stoves>pots}'], 'We need:\n- tents\n- pots\n- tea', 'silent'],
  ['both join', halves, [join, '{soup>rice}'], [join], whole.replace('soup', 'rice'), 'silent'],
  ['both join, after one made the first part shorter', halves, [`{${leave} >}`, join], [join, '{soup>rice}'], `${bus} ${rice} ${pay}`, 'silent'],
  ['both join different paragraphs', `${leave}\n\n${bus}\n\n${lunch}`, ['nine.{\n\n> }'], [join], `${leave} ${bus} ${lunch}`, 'silent'],
  ['a join and a split', halves, [join], ['bread.{ >\n\n}'], `${leave} ${bus} ${lunch}\n\n${pay}`, 'silent'],
  ['a join, and the second part deleted', halves, [join], [`{\n\n${lunch} ${pay}>}`], `${leave} ${bus}`, 'silent'],
  ['a join, and the first part deleted', halves, [join], [`{${leave} ${bus}\n\n>}`], `${lunch} ${pay}`, 'silent'],
  ['a join, and a heading between its parts', halves, [join], ['{>## Food\n\n}Lunch', '{soup>rice}'], `${withHeading}${rice} ${pay}`, 'silent'],
  ['a moved paragraph break', halves, [join, 'nine.{ >\n\n}'], ['{gate>door}', '{soup>rice}'], `${leave}\n\nThe bus waits at the door. ${rice} ${pay}`, 'silent'],
  ['a Chinese heading', '周五九点出发。大巴在北门等。午饭是汤和面包。', ['等。{>\n\n## 吃饭\n\n}'], ['{汤>米饭}'], '周五九点出发。大巴在北门等。\n\n## 吃饭\n\n午饭是米饭和面包。', 'silent'],
  ['a Chinese join on both sides', '周五九点出发。\n\n午饭是汤和面包。', ['{\n\n>}'], ['{\n\n>}', '{九>十}'], '周五十点出发。午饭是汤和面包。', 'silent'],
]);

const steps = 'Pack up.\nPay.\nGo home.\nSleep.';
const joinFarAway = ['{Go home.\n>}', paste('up.{> Go home.}')];

// prettier-ignore
stories('a line that is moved into another line appears once', [
  ["with the other side's change applied", steps, joinFarAway, ['Go {>straight }home'], 'Pack up. Go straight home.\nPay.\nSleep.', 'warning'],
  ['if one side joined it upwards, and the other side downwards', 'Pack up.\nGo home.\nSleep well.', ['up.{> Now.}', paste('home.{\n> }')], ['up.{\n> }', 'well{> tonight}'], 'Pack up. Go home. Now.\nSleep well tonight.', 'warning'],
  ['as a conflict if the other side replaced half of it', steps, joinFarAway, ['{home>out}'], 'Pack up. Go home. ‖ Pack up. Go out.\nPay.\nSleep.', 'two-versions'],
  ['if the other side moved it too', steps, joinFarAway, ['{Go home.\n>}', paste('Sleep.{>\nGo home.}')], 'Pack up. Go home.\nPay.\nSleep.', 'warning'],
  ['as a conflict if one side also reworded it', 'Pack up.\nPay.\nGo home by bus.', ['{\nGo home by bus.>}', paste('up.{> Go home by bus.}'), '{bus>train}'], ['{\nGo home by bus.>}', paste('{>Go home by bus.\n}Pay')], 'Go home by bus. ‖ Pack up. Go home by train.\nPay.', 'two-versions'],
  ['if both joined it to different lines', steps, joinFarAway, ['{Go home.\n>}', paste('Sleep.{> Go home.}')], ['Pack up. Go home.\nPay.\nSleep.', 'Pack up.\nPay.\nSleep. Go home.'], 'warning'],
]);
