/** What typing and pasting make of text that is, or only resembles, Markdown. `everyday-text.test.ts` has many more strings. */
import { Transaction } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import { readClipboardHtml, toMarkdown } from '../../../renderer/editor/paste/html-to-markdown.ts';
import { insertPasted } from '../../../renderer/editor/paste/insertion.ts';
import { insertPlainText } from '../../../renderer/editor/paste/plain-text.ts';
import type { Content } from '../../../src/markdown/writing/content.ts';
import { editorText } from '../../markdown/support/seen-text.ts';
import { Keyboard, freezeTime } from './support/keyboard.ts';
import { SuggestingEditor } from './support/suggesting.ts';

freezeTime();

const sourceOf = ({ state }: Keyboard): string => state.doc.toString();
const shownBy = (keyboard: Keyboard): string => editorText(sourceOf(keyboard));

function paste(note: string, text: string): Keyboard {
  const keyboard = Keyboard.at(note);
  insertPlainText(keyboard.view, text);
  return keyboard;
}

describe('numbers at the start of a line', () => {
  it('stay as they were typed', () => {
    const keyboard = Keyboard.at('‸').press('"7. Juni Aufbau"', 'Enter', 'Enter', '"21. Juni Abbau"');
    expect(shownBy(keyboard)).toBe('7. Juni Aufbau\n\n21. Juni Abbau');
  });

  it.each([
    ['‸', '2. Yes\n5. No\n9. Later', '2. Yes\n5. No\n9. Later'],
    ['1. a\n2. b\n\n‸', '7. Juni', '1. a\n2. b\n\n7. Juni'],
    ['‸\n\n1. a', '7. Juni', '7. Juni\n\n1. a'],
    ['‸\n\n1. a', '1. Mai', '1. Mai\n\n1. a'],
    ['- ‸', '7. Juni\n21. Juni', '•7. Juni\n•21. Juni'],
    ['- Due ‸', '21. Juni', '•Due 21. Juni'],
    ['‸', '# Plan\n\n7. Juni\n21. Juni', 'Plan\n\n7. Juni\n21. Juni'],
  ])('stay as they were pasted at %j: %j', (note, text, shown) => {
    expect(shownBy(paste(note, text))).toBe(shown);
  });

  it('need no backslash if they turn out to be a decimal number', () => {
    expect(Keyboard.at('1. a\n\n‸').press('"21.5 kg"').text).toBe('1. a\n\n21.5 kg‸');
  });
});

describe('symbols within words', () => {
  it.each([
    'Tent 2m*3m*4m',
    'Total days*rate + km*fee',
    'Key k7*Tent*42',
    'PATH=$PATH:$HOME/bin',
    'echo $A$B',
    'Key: *Xy7*_k9_!q',
    'Key ab~~cd~~ef',
    'Key ab==cd==ef',
    'Key a9&amp;x',
    String.raw`\\nas\c$\d$\x`,
  ])('stay in %s, also through an input method, and one undo removes them', (text) => {
    for (const keyboard of [
      Keyboard.at('‸').press(`"${text}"`),
      Keyboard.at('‸').press(`Compose:"${text}"`),
      paste('‸', text),
    ]) {
      expect(shownBy(keyboard)).toBe(text);
      expect(keyboard.press('Mod-z').text).toBe('‸');
    }
  });

  it('do not pair up with a symbol that was there before', () => {
    expect(shownBy(paste('2m*3m and ‸', '4m*5m'))).toBe('2m*3m and 4m*5m');
  });

  it('stay when pasted into italic text', () => {
    expect(paste('*a ‸b*', '2m*3m*4m ').text).toBe('*a 2m\\*3m\\*4m ‸b*');
  });

  it.each(['`‸', 'So $‸', 'https://x.org/‸', '[a](‸', '`a‸`'])('get no backslashes when pasted at %s', (note) => {
    expect(paste(note, 'a*b*c').text).toBe(note.replace('‸', 'a*b*c‸'));
  });

  it('stay when pasted into cells', () => {
    expect(sourceOf(paste('|‸a|b|\n|-|-|', '2m*3m*4m\tx'))).toBe('| 2m\\*3m\\*4m | x |\n|-|-|');
  });

  it('lose their backslashes in code, even next to a comment', () => {
    const comment = '{==hall==}{>>Bo · 2026-03-14T09:30:00Z · k3f9x2: Which?<<} ';
    expect(Keyboard.at(`${comment}‸`).press('"`a*b*c`"').text).toBe(`${comment}\`a*b*c\`‸`);
  });

  it('are not rewritten by later keystrokes, which would disturb a colleague in the same word', () => {
    const { state } = Keyboard.at('‸').press('"2m*3m*4m"');
    const { changes } = state.update(state.replaceSelection(','), { userEvent: 'input.type' });
    expect(changes.toJSON()).toEqual([state.doc.length, [0, ',']]);
  });

  it('stay when a colleague splits the line before the next keystroke', () => {
    const keyboard = Keyboard.at('‸').press('"2m*3m*4m and"');
    const changes = { from: sourceOf(keyboard).indexOf('and'), insert: '\n' };
    keyboard.dispatch({ changes, annotations: Transaction.remote.of(true), filter: false });
    expect(shownBy(keyboard.press('" so."'))).toBe('2m*3m*4m \nand so.');
  });

  it('get no backslashes in properties that are not closed yet', () => {
    const keyboard = Keyboard.at('‸').press('"---"', 'Enter', '"size: 2m*3m*4m"', 'Enter', '"key: "');
    insertPlainText(keyboard.view, 'k7*Tent*42');
    expect(sourceOf(keyboard.press('Enter', '"---"'))).toBe('---\nsize: 2m*3m*4m\nkey: k7*Tent*42\n---');
  });

  it('do not hinder the formatting that follows them', () => {
    expect(Keyboard.at('‸').press('"2m*3m*4m **a** *b* $c$"').text).toBe('2m\\*3m\\*4m **a** *b* $c$‸');
  });

  it('stay in a suggestion, whereas suggested italics remain italics', () => {
    const typed = new SuggestingEditor('Tent‸ here').press('" 2m*3m*"').pause().press('"4m"');
    expect(editorText(typed.textAfter('accept'))).toBe('Tent 2m*3m*4m here');
    expect(new SuggestingEditor('un‸believ‸able').press('Mod-i').textAfter('accept')).toBe('un*believ*able');
  });

  it('keep their meaning in stored text', () => {
    expect(Keyboard.at('k7*Tent*42 ‸\n\n1. a\n7. b').press('"is *it*."').text).toBe(
      'k7*Tent*42 is *it*.‸\n\n1. a\n7. b',
    );
  });
});

describe('backslashes before symbols', () => {
  const { raw } = String;

  it.each([
    raw`find -name \*.log -o -name \*.tmp`,
    raw`expr 5 \* 3`,
    raw`grep 'a\|b'`,
    raw`grep "\[ERROR\]"`,
    raw`¯\_(ツ)_/¯`,
  ])('stay in %s', (text) => {
    expect(shownBy(Keyboard.at('‸').press(`"${text}"`))).toBe(text);
    expect(shownBy(paste('‸', text))).toBe(text);
  });

  it.each([raw`echo \$HOME`, raw`^\d+\.\d+\*$`])('stay in the pasted %s', (text) => {
    expect(shownBy(paste('‸', text))).toBe(text);
  });
});

describe('comments in pasted shell lines', () => {
  it.each([
    '#!/bin/sh\n# clean up\nrm -f a.tmp',
    '# Install\n# Needs root\napt install git',
    'cd /tmp\n# as root',
    '# 安装\nnpm ci',
  ])('stay comments in %j', (text) => {
    expect(shownBy(paste('‸', text))).toBe(text);
  });
});

describe('dashes below a paragraph', () => {
  it('become a rule when typed', () => {
    expect(Keyboard.at('Bring boots.\n‸').press('"---"', 'Enter', '"Next"').text).toBe('Bring boots.\n\n---\nNext‸');
  });

  it.each([
    ['‸', 'See you, Bo\n-- \nBo', 'See you, Bo\n\\-- \nBo'],
    ['‸', 'Bring boots.\r\n-----\r\nNext', 'Bring boots.\n\n-----\nNext'],
    ['Plan\n‸', '---\nNext', 'Plan\n\n---\nNext'],
  ])('make no heading when pasted at %j: %j', (note, text, source) => {
    expect(sourceOf(paste(note, text))).toBe(source);
  });
});

describe('deliberate formatting', () => {
  it.each([
    '*a*, **b c**, ***d***, _e_, __bold__, ~~f~~ and ==g h==',
    '(*a*) "**b c**" **.NET** **-5%** *(a)* **$5** **file**.txt',
    '**B**old, the *n*th, un**believ**able, **a**/**b c**, non-*trivial*',
    '*a **b** c* and **a *b* c** and **a***b*',
    '这是*重点*内容，**注意：**共**3**个API**重点**',
    '$x$, $a*b*c$, $a:b$, $x_1$s, $$a*b*c$$, 设$x+y$为',
    '#a_b_c [[a*b*c]] see[here](https://x.org/a*b*c) https://x.org/a*b*c*d <https://x.org>',
    'a %%b%% c <!--d--> fact^[aside] `e`s \\*f\\*',
    '> quote',
    '5. Five',
  ])('is stored as it was typed or pasted: %s', (text) => {
    expect(sourceOf(Keyboard.at('‸').press(`"${text}"`))).toBe(text);
    expect(sourceOf(paste('‸', text))).toBe(text);
  });

  it('can be a list, a table or properties that are typed line by line', () => {
    const typed = (...lines: string[]): string =>
      sourceOf(Keyboard.at('‸').press(...lines.flatMap((line) => [`"${line}"`, 'Enter']).slice(0, -1)));
    expect(typed('1. a', 'b', '3. c')).toBe('1. a\n2. b\n3. c');
    expect(typed('a | b', '--- | ---')).toBe('a | b\n--- | ---');
    expect(typed('---', 'size: 2', '---')).toBe('---\nsize: 2\n---');
  });

  it.each([
    '1. a\n1. b\n1. c',
    '1. a\n\n    ```\n    b\n    ```\n3. c',
    '4. a\n5. b\n   1. c\n   2. d',
    '# plan',
    '# todo\n- milk',
    '# Links\nhttps://example.org',
    '# Shopping\nmilk\neggs',
    '# Shopping\n- milk',
    '# Plan\nWe leave at nine.',
    'Title\n=====\n\nPart\n----\n\nText',
    '# Plan\n\nun*believ*able\\! Mail <bo@example.org> \\\nnow',
    '```sh\nPATH=$PATH:$HOME a*b*c \\;\n```\n\n$$\na*b*c\n$$',
    '---\nsize: 2m*3m*4m\n---\n\nsnake\\_case',
    'a $b%%c$d%% e',
  ])('is unchanged in the pasted Markdown %j', (text) => {
    expect(sourceOf(paste('‸', text))).toBe(text);
  });
});

describe('pasted lines', () => {
  it.each([
    ['- [ ] Rope\n- [ ] ‸', 'Pegs\nLamp\nMap', '- [ ] Rope\n- [ ] Pegs\n- [ ] Lamp\n- [ ] Map‸'],
    ['9. ‸\n\nEnd', 'Pegs\r\n\r\nLamp\r\n', '9. Pegs\n10. Lamp‸\n\nEnd'],
    ['- a\n  * ‸', 'Pegs\nLamp\n- spare', '- a\n  * Pegs\n  * Lamp\n    - spare‸'],
    ['- [x] ‸Rope', 'Pegs\nLamp\n', '- [ ] Pegs\n- [ ] Lamp\n‸- [x] Rope'],
    ['- [ ] ‸', '- [x] Pegs\n- Lamp', '- [x] Pegs\n- Lamp‸'],
    ['1. a\n1. ‸', '1. Pegs\n2. Lamp', '1. a\n1. Pegs\n2. Lamp‸'],
  ])('continue the list %j: %j', (note, text, after) => {
    expect(paste(note, text).text).toBe(after);
  });

  it.each([
    ['- [ ] Rope\n- [ ] ‸', '<ul><li>Pegs<li>Lamp</ul>', '- [ ] Rope\n- [ ] Pegs\n- [ ] Lamp‸'],
    ['1. Rope\n2. ‸', '<ul><li>Pegs<li>Lamp</ul>', '1. Rope\n2. Pegs\n3. Lamp‸'],
    ['* Rope‸', '<ol><li>Pegs<li>Lamp</ol>', '* Rope\n* Pegs\n* Lamp‸'],
    ['- ‸', '<p><b>Pegs</b><p>Lamp', '- **Pegs**\n- Lamp‸'],
  ])('continue the list %j with formatting: %s', (note, html, after) => {
    const keyboard = Keyboard.at(note);
    insertPasted(keyboard.view, toMarkdown(readClipboardHtml(html) as Content));
    expect(keyboard.text).toBe(after);
  });
});
