import { CompletionContext, type CompletionSource } from '@codemirror/autocomplete';
import { StateEffect } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { canLink } from '../../../renderer/editor/commands/link-commands.ts';
import { onRefusedFormat } from '../../../renderer/editor/marks/refusal.ts';
import { textLimit } from '../../../renderer/editor/text-limit.ts';
import { formattingEn } from '../../../renderer/i18n/en/formatting.ts';
import { formattingZhCN } from '../../../renderer/i18n/zh-CN/formatting.ts';
import { markdownToHtml } from '../../../renderer/screens/files/export/note-markdown.ts';
import { cardTexts, time } from './support/commenting.ts';
import {
  formatChoice,
  formatCompletion,
  formatsOf,
  linkCompletion,
  resetPictureSize,
  textBar,
} from './support/formats.ts';
import { Keyboard, freezeTime } from './support/keyboard.ts';

freezeTime();

const formats = formatsOf(formattingEn);
const picture = `attachments/${'a'.repeat(64)}.png`;
const thread = `==}{>>Ana · ${time} · k3f9x2: Why?<<}`;

function formatted(keys: Keyboard, name: string): Keyboard {
  formats.find(({ id }) => id === name)!.run(keys.view);
  return keys;
}

describe('A format', () => {
  it.each([
    ['strikethrough', 'a ‸b‸ c', 'a ~~‸b‸~~ c'],
    ['highlight', '- ‸a\n- b‸', '- ==‸a==\n- ==b‸=='],
    ['highlight', 'un‸fair‸ly', 'un<mark>‸fair‸</mark>ly'],
    ['underline', '会议‸纪要‸。', '会议<u>‸纪要‸</u>。'],
    ['code', 'run ‸npm test‸', 'run `‸npm test‸`'],
    ['subscript', 'H‸2‸O', 'H<sub>‸2‸</sub>O'],
    ['superscript', 'm‸2‸', 'm<sup>‸2‸</sup>'],
    ['keyboardKey', '‸Esc‸', '<kbd>‸Esc‸</kbd>'],
    ['inlineFormula', 'so ‸a^2‸', 'so $‸a^2‸$'],
    ['remark', 'a ‸b‸', 'a %%‸b‸%%'],
    ['aside', 'a ‸b‸', 'a ^[‸b‸]'],
    ['noteLink', 'see ‸Plan‸', 'see [[‸Plan‸]]'],
    ['subheading', '‸a‸', '### ‸a‸'],
    ['callout', '‸a\nb‸', '> [!note] Note\n> ‸a\n> b‸'],
    ['warning', '|a|\n|-|\n|‸b‸|', '> [!warning] Warning\n> |a|\n> |-|\n> |‸b‸|'],
    ['quote', '```\n‸a‸\n```', '> ```\n> ‸a‸\n> ```'],
    ['codeBlock', '> ‸a\n> b‸', '> ```\n> ‸a\n> b‸\n> ```'],
    ['formula', '‸a^2‸', '$$\n‸a^2‸\n$$'],
  ])('%s turns %j into %j, and toggles back', (name, before, after) => {
    const keys = Keyboard.at(before);
    expect(formatted(keys, name).text).toBe(after);
    expect(formatted(keys, name).text).toBe(before);
  });

  it.each([
    ['subscript', 'H‸', '2', 'H<sub>2‸</sub>'],
    ['inlineFormula', 'so ‸', 'a + b', 'so $a + b‸$'],
    ['strikethrough', 'a ‸', 'b c', 'a ~~b c‸~~'],
    ['tip', 'a\n‸\nb', 'c', 'a\n\n> [!tip] Tip\n> c‸\n\nb'],
    ['danger', '> [!tip] Tip\n> a‸', '', '> [!danger] Danger\n> a‸'],
    ['danger', '> [!tip] Boats\n> a‸', '', '> [!danger] Boats\n> a‸'],
    ['tip', '> [!tip] Boats\n> a‸', '', 'Boats\na‸'],
    ['footnote', 'a[^1] b ‸.\n\n[^1]: c', 'd', 'a[^1] b[^2].\n\n[^1]: c\n\n[^2]: d‸'],
    ['footnote', 'a ‸\n\nb[^1]\n\n[^1]: c', 'd', 'a[^2]\n\nb[^1]\n\n[^2]: d‸\n\n[^1]: c'],
    ['footnote', '‸a‸ b', 'c', 'a[^1] b\n\n[^1]: c‸'],
    ['properties', 'a‸', 'trip', '---\ntags: trip‸\n---\na'],
    ['tag', 'a ‸trip‸', '', 'a #trip‸'],
    ['plainText', '- [ ] a‸', '', 'a‸'],
    ['details', '‸a‸', '', '<details>\n<summary>Details</summary>\n\n‸a‸\n\n</details>'],
    ['codeBlock', '- a\n- ‸', 'b', '- a\n\n```\nb‸\n```'],
    ['table', '1. a\n   - [ ] ‸', 'b', '1. a\n   \n   | b‸ |  |\n   | --- | --- |\n   |  |  |'],
    ['diagram', '‸a‸', '', 'a\n\n```mermaid\nflowchart LR\n  Idea --> Plan --> Done‸\n```'],
  ])('%s in %j, followed by typing %j, gives %j', (name, before, typed, after) => {
    expect(formatted(Keyboard.at(before), name).press(`"${typed}"`).text).toBe(after);
  });

  /** `image` and `file` open a native dialog. */
  const inText = formats.filter(({ id }) => id !== 'image' && id !== 'file' && id !== 'link');

  it.each(inText.map(({ id }) => id))(
    '%s preserves a comment and an image in the selection, and can be undone',
    (name) => {
      const before = `‸one {==two${thread} ![plan](${picture}) three‸`;
      const keys = formatted(Keyboard.at(before), name);
      const text = keys.state.doc.toString();
      expect(cardTexts(keys).map((card) => card.at(-1))).toEqual(['Why?']);
      expect(text).toContain(`![plan](${picture})`);
      expect(markdownToHtml(text)).not.toMatch(/k3f9x2|\]\(attachments/);
      expect(keys.press('Mod-z').state.doc.toString()).toBe(before.replaceAll('‸', ''));
    },
  );

  it('is in the toolbar, as a button or a menu item', () => {
    const { buttons } = textBar(formattingEn, formats, { icon: 'comment', label: '', run: () => true });
    const listed = formatChoice(formattingEn, formats).sectionsFor('', true);
    const labels = [...buttons, ...listed.flatMap(({ entries }) => entries)].map(({ label }) => label);
    expect(labels.sort()).toEqual([...Object.values(formattingEn.names), formattingEn.more].sort());
  });
});

describe('A refused action leaves no selection for the next keystroke to overwrite:', () => {
  it.each([
    ...['bold', 'code', 'link', 'heading', 'task', 'formula', 'footnote', 'tag'].map((name) => [
      name,
      '```\n‸total‸\n```',
    ]),
    ['list', '|a|\n|-|\n|‸total‸|'],
    ['callout', '---\na: ‸total‸\n---'],
    ['codeBlock', `{==a${thread} ‸total‸`],
  ])('%s in %j', (name, before) => {
    const keys = Keyboard.at(before);
    let messages = 0;
    keys.dispatch({ effects: StateEffect.appendConfig.of(onRefusedFormat.of(() => (messages += 1))) });
    expect(formatted(keys, name).press('"s"').text).toBe(before.replace('‸total‸', 'totals‸'));
    expect(messages).toBe(1);
  });

  it('a paste that is too long', () => {
    const keys = Keyboard.at('‸total‸');
    keys.dispatch({ effects: StateEffect.appendConfig.of(textLimit(() => undefined)) });
    keys.clipboard = 'a'.repeat(1_000_001);
    expect(keys.press('Paste', '"s"').text).toBe('totals‸');
  });
});

it.each([
  ['a ‸b‸', '*', 'a *‸b‸*'],
  ['a ‸b‸', '==', 'a ==‸b‸=='],
  ['a ‸b‸', '```', 'a `‸b‸`'],
  ['‸b‸', '~~~', '~~‸b‸~~'],
  ['a ‸b ‸c', '**', 'a **‸b‸** c'],
  ['a ‸b‸', '**c', 'a **c‸**'],
  ['a ‸b‸', '~5', 'a ~5‸'],
  ['a ‸b‸', '【c】', 'a 【c】‸'],
  ['|a|b|\n|-|-|\n|‸c|d‸|', '**', '|a|b|\n|-|-|\n|**‸c**|**d‸**|'],
  ['```\na ‸+‸ b\n```', '*', '```\na *‸ b\n```'],
  ['- [ ] a\n- [ ] ‸', '[] b', '- [ ] a\n- [ ] b‸'],
  ['# ‸', '[] ', '# [] ‸'],
  ['```\n‸\n```', '[] 【【', '```\n[] 【【‸\n```'],
])('in %j, typing %j gives %j', (before, typed, after) => {
  expect(Keyboard.at(before).press(`"${typed}"`).text).toBe(after);
});

it.each([
  ['见‸', ['【', '【', '计划', '】', '】'], '见[[计划]]‸'],
  ['见‸计划‸', ['【', '【'], '见[[‸计划‸]]'],
])('in %j, an input method that commits %j gives %j', (before, words, after) => {
  expect(Keyboard.at(before).press(...words.map((word) => `Compose:"${word}"`)).text).toBe(after);
});

it('typing ** wraps a selection that contains a comment', () => {
  const keys = Keyboard.at(`a ‸b {==c${thread} d‸`).press('"**"');
  expect(keys.state.doc.toString()).toBe(`a **b {==c${thread} d**`);
});

async function suggestions(source: CompletionSource, { state }: Keyboard) {
  return await source(new CompletionContext(state, state.selection.main.head, false));
}

async function chooseFirst(source: CompletionSource, keys: Keyboard): Promise<string> {
  const { from, options } = (await suggestions(source, keys))!;
  const { apply } = options[0]!;
  if (typeof apply === 'function') apply(keys.view, options[0]!, from, keys.state.selection.main.head);
  return keys.text;
}

describe.each([formattingEn, formattingZhCN])('The slash menu (in the language of $names.task)', (words) => {
  const source = formatCompletion(words, formatsOf(words));

  it.each([
    ['/todo', '- [ ] ‸'],
    ['/h1', '# ‸'],
    ['/H2', '## ‸'],
    ['/h3', '### ‸'],
    ['Sold out. /foot', 'Sold out.[^1]\n\n[^1]: ‸'],
    ['sold out /footnote', 'sold out[^1]\n\n[^1]: ‸'],
    ['买帐篷。、待办', '- [ ] 买帐篷。‸'],
    ['H /subscript', 'H<sub>‸…‸</sub>'],
    ['cd /code', 'cd /code‸'],
    ['cp . /code', 'cp . /code‸'],
    ['Yes. /', 'Yes. /‸'],
    ['/code', '```\n‸\n```'],
    ['、', '- [ ] ‸'],
    ['、标题', '## ‸'],
    ["、biao'ti", '## ‸'],
    ['- 、yy', '> - ‸'],
  ])('turns %j into %j', async (typed, after) => {
    expect(await chooseFirst(source, Keyboard.at('‸').press(`"${typed}"`))).toBe(after);
  });

  it('lists twelve formats, with the rest under its last entry', async () => {
    const keys = Keyboard.at('/‸');
    const { options } = (await suggestions(source, keys))!;
    const common = options.slice(0, -1);
    const more = options.at(-1)!;
    expect(common).toHaveLength(12);
    if (typeof more.apply === 'function') more.apply(keys.view, more, 0, 1);
    const rest = (await source(new CompletionContext(keys.state, 1, true)))!.options;
    expect([...common, ...rest].map(({ label }) => label).sort()).toEqual(Object.values(words.names).sort());
    expect((await suggestions(source, keys))!.options).toHaveLength(13);
  });

  it.each(['|a|\n|-|\n|b /todo‸|', '[^1]: a /todo‸', '## a /hashtag‸'])(
    'offers no formats in %j, where they cannot be applied',
    async (text) => {
      expect((await suggestions(source, Keyboard.at(text)))!.options).toEqual([]);
    },
  );

  it('finds each format by its name', async () => {
    for (const name of Object.values(words.names)) {
      const { options } = (await suggestions(source, Keyboard.at(`/${name.replaceAll(' ', '')}‸`)))!;
      expect(options.map(({ label }) => label)).toContain(name);
    }
  });

  it.each(['苹果、', 'and/', '```\n/'])('stays closed after %j', async (text) => {
    expect(await suggestions(source, Keyboard.at(`${text}‸`))).toBeNull();
  });
});

describe('Link completion', () => {
  const texts = new Map([
    ['Trip', '# Boats\n\n## **Day** 1\n\na ^abc\n\n```\n# code\n```\n\n## Boats\n\n[^1]: b'],
    ['C# basics', ''],
  ]);
  const source = linkCompletion({
    titles: () => [...texts.keys()],
    textOf: (title) => Promise.resolve(texts.get(title) ?? null),
  });

  it("suggests the target note's headings and anchors in order", async () => {
    const { options } = (await suggestions(source, Keyboard.at('[[Trip#‸')))!;
    expect(options.map(({ label }) => label)).toEqual(['Boats', 'Day 1', '^abc', 'boats-1']);
  });

  it.each([
    ['‸', '[[Trip#da', '[[Trip#Day 1]]‸'],
    ['‸', '【【tr', '[[Trip]]‸'],
    ['[[Trip‸|there]]', '#', '[[Trip#Boats|there]]‸'],
    ['# Plan\n‸', '[[#', '# Plan\n[[#Plan]]‸'],
    ['‸', '[[C#', '[[C# basics]]‸'],
  ])('in %j completes %j to %j', async (before, typed, after) => {
    expect(await chooseFirst(source, Keyboard.at(before).press(`"${typed}"`))).toBe(after);
  });
});

it('an image can be reset to its default size, and stays selected', () => {
  const keys = Keyboard.at(`‸![plan|300x200](${picture})‸`);
  resetPictureSize(keys.view);
  expect(keys.text).toBe(`‸![plan](${picture})‸`);
});

it.each(['‸[Offer](file)', '[Of‸fer](file)', '‸[Offer](file)‸'])(
  'a link cannot replace the attachment in %j',
  (text) => {
    expect(canLink(Keyboard.at(text.replace('file', `attachments/${'a'.repeat(64)}.pdf`)).state)).toBe(false);
    expect(canLink(Keyboard.at(text.replace('file', 'x.org')).state)).toBe(true);
  },
);
