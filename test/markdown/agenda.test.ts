import { expect, it } from 'vitest';
import { dueDateOf } from '../../src/markdown/agenda/due-date.ts';
import { GroupNames, suggestMentions } from '../../src/markdown/agenda/mentions.ts';
import { buildAgendaIncrementally, type NoteAgenda } from '../../src/markdown/agenda/note-agenda.ts';

const names = ['Ana', 'Ana Lee', 'Bo Berg', '陈明', "Dee's Mac"];
const group = new GroupNames(names.map((name) => ({ name })));

function agendaOf(text: string, name = 'Ana'): NoteAgenda {
  const steps = buildAgendaIncrementally(text, { name, group });
  for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value;
}

it.each<[string, string[]]>([
  ['Ask @Ana, (@ana) or **@ANA**.', ['Ana', 'Ana', 'Ana']],
  ['@Ana Lee and @Ana Leeds', ['Ana Lee', 'Ana']],
  ['@Bo and @Bo Berg', ['Bo Berg', 'Bo Berg']],
  ['请@陈明看一下，＠Ana也看', ['陈明', 'Ana']],
  ['@Ana/@Bo, @Ana Lee@陈明＠Bo', ['Ana', 'Bo Berg', 'Ana Lee', '陈明', 'Bo Berg']],
  ['写PPT@陈明，第3＠陈明', ['陈明', '陈明']],
  ['me@Ana, a/@Ana, 陈明@ana.org, info@陈明.com, info@陈明.中国, example.org/@陈明', []],
  ['@Dee’s Mac', ["Dee's Mac"]],
  ['@Anabel, @Ana-Maria, bo@Ana.org, https://example.org/@Ana, \\@Ana', []],
  ['`@Ana` %% @Ana %% [[@Ana]] $@Ana$\n\n```\n@Ana\n```', []],
  ['---\nowner: "@Ana"\n---\n', []],
])('%j mentions %j', (text, people) => {
  expect(new Set(names.filter((name) => agendaOf(text, name).mentions.length > 0))).toEqual(new Set(people));
  if (people.length > 0) expect(group.mentionsIn(text).map(({ name }) => name)).toEqual(people);
});

/** Parses a list of people. `Annie < Ana Berg` means Annie, formerly called Ana Berg. */
function groupOf(people: string): GroupNames {
  const lists = people.split(', ').map((person) => person.split(' < '));
  return new GroupNames(lists.map(([name = '', ...formerNames]) => ({ name, formerNames })));
}

it.each<[string, string, string[]]>([
  [
    'José Núñez',
    '@jose nunez! @JOSÉ, @Jose\u0301.',
    ['@jose nunez: José Núñez', '@JOSÉ: José Núñez', '@Jose\u0301: José Núñez'],
  ],
  ['Zoe, Łukasz, Işık', '@Zoë @lukasz @ISIK', ['@Zoë: Zoe', '@lukasz: Łukasz', '@ISIK: Işık']],
  ['Strauß, Νίκος', '@STRAUSS. @ΝΙΚΟΣ ＠ｓｔｒａｕß', ['@STRAUSS: Strauß', '@ΝΙΚΟΣ: Νίκος', '＠ｓｔｒａｕß: Strauß']],
  ['Rene, René', '@rené @rene', ['@rené: René', '@rene: Rene']],
  ['Hà Lê, Hạ Vũ', '@Hạ @Hà', ['@Hạ: Hạ Vũ', '@Hà: Hà Lê']],
  ['이수', '@이순 @이수는', ['@이수: 이수']],
  ['Annie < Ana Berg < Nita', '@ana berg @Ana @Nita', ['@ana berg: Annie', '@Ana: Annie', '@Nita: Annie']],
  ['Annie < Ana, Ana', '@Ana', ['@Ana: Ana']],
  ['Annie < Ana, Ana Ruiz', '@Ana', ['@Ana: Annie']],
  ['Annie < Ana Berg, Ana Ruiz', '@Ana @Ana Berg', ['@Ana: Ana Ruiz', '@Ana Berg: Annie']],
  ['Annie < Ana Berg, Ana Ruiz, Ana Lee', '@Ana', []],
  ['Bo, Bo @Bo', '@Bo @Bo', ['@Bo @Bo: Bo @Bo']],
])('among %s, %j contains the mentions %j', (people, text, expected) => {
  const mentions = groupOf(people).mentionsIn(text);
  expect(mentions.map(({ from, to, name }) => `${text.slice(from, to)}: ${name}`)).toEqual(expected);
});

it('after a rename, a former name still resolves to its owner, and its words are still recognised', () => {
  const renamed = groupOf("Annie < Ana Núñez-O'Hara < Bo, Bo, Dee’s Mac");
  expect(["Ana Núñez-O'Hara", 'Bo', 'Eve'].map((name) => renamed.presentName(name))).toEqual(['Annie', 'Bo', 'Eve']);
  expect(['Annie’s', 'Nunez', 'O’Hara', 'Dee', 'Anni'].filter((word) => !renamed.hasWord(word))).toEqual(['Anni']);
});

it.each<[string, string | null]>([
  ['Pay by 2026-03-14.', '2026-03-14'],
  ['在2026-03-14之前', '2026-03-14'],
  ['Minutes of 2026-01-05 ➕ 2026-03-01 ⏳ 2026-03-10 📅 2026-03-14', '2026-03-14'],
  ['Pay 🛫 2026-03-01 ⏳ 2026-03-10', '2026-03-10'],
  ['Pay [created:: 2026-03-01] [due:: 2026-03-14]', '2026-03-14'],
  ['Pay ➕ 2026-03-01 ✅ 2026-03-02', null],
  ['Read https://example.org/2026-03-14/news and 2026-03-14.pdf', null],
  ['Pay 2026-02-30', null],
  ['Read [[Minutes 2026-01-05]], [[2026-01-06]] and [[Plan#2026-01-07|the plan]]', null],
  ['Read [[Minutes 2026-01-05]] by 2026-03-14', '2026-03-14'],
  ['Read [Offer 2026-01-05 final](attachments/a.pdf), `git log 2026-01-06` and #2026-01-07', null],
  ['[Register by 2026-03-14](https://example.org)', '2026-03-14'],
  ['Pay 📅 [[2026-03-14]]', '2026-03-14'],
  ['Pay [due:: [[2026-03-14]]]', '2026-03-14'],
])('the task %j is due %s', (task, due) => {
  expect(dueDateOf(task)).toBe(due);
});

it('tasks are exactly what the editor shows with a checkbox', () => {
  const text =
    '- [ ] one\n  more\n  - [x] two @Ana\n\n> 1. [ ] three\n\n- [ ] \n\n[ ] text\n\n```\n- [ ] code\n```\n\n%%\n- [ ] hidden\n%%';
  const { tasks, mentions } = agendaOf(text);
  expect(tasks.map(({ text, isDone, people }) => [text, isDone, people.length])).toEqual([
    ['one more', false, 0],
    ['two @Ana', true, 1],
    ['three', false, 0],
  ]);
  expect(mentions).toEqual([]);
});

it("a task's ID survives ticking, comments and other edits, and differs between identical tasks", () => {
  const idsOf = (text: string): string[] => agendaOf(text).tasks.map(({ id }) => id);
  const ids = idsOf('- [ ] Call\n- [ ] Call');
  expect(new Set(ids).size).toBe(2);
  expect(idsOf('Today\n\n- [x] Call\n- [ ] {==Call==}{>>Who?<<}')).toEqual(ids);
});

it('the excerpt for a mention omits comments but keeps the spaces around them', () => {
  expect(agendaOf('First\nAsk {==her==}{>>Why @Bo?<<} and @Ana today\nLast').mentions).toMatchObject([
    { text: 'Ask her and @Ana today' },
  ]);
});

it('a line counts as one mention of the reader, however many @ signs it has', () => {
  const { mentions } = agendaOf(`@Bo ${'@Ana @ '.repeat(1_000)}\n@Bo\n@Ana`);
  expect(mentions.map(({ at }) => at)).toEqual([4, 7_009]);
});

it.each<[string, string[] | undefined]>([
  ['Ask @', ['Ana Lee', 'Bo', '陈明']],
  ['Ask @le', ['Ana Lee']],
  ['Ask @LÉ', ['Ana Lee']],
  ['请＠陈', ['陈明']],
  ['Ask @Bo', undefined],
  ['Meet @ ', undefined],
  ['ana@b', undefined],
])('typing %j suggests the names %j', (typed, names) => {
  expect(suggestMentions(typed, ['Ana Lee', 'Bo', '陈明'])?.names).toEqual(names);
});

it('a comment neither breaks nor creates a mention, and one quoted in a suggestion does not count', () => {
  const { tasks, threads } = agendaOf('- [ ] @{==Ana==}{>>"Ana" → "Ana and @陈明"<<} writes to me{==@Bo==}{>>Why?<<}');
  expect([tasks[0]!.people, threads[0]!.comments[0]!.people]).toEqual([['Ana'], []]);
});

it('names are offered only where they would form a mention', () => {
  const offered = ['@Ana/@b', '写PPT@', 'info@b'].map((typed) => suggestMentions(typed, names)?.names);
  expect(offered).toEqual([['Bo Berg'], ['陈明'], undefined]);
});
