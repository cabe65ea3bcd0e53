import { SearchQuery } from '@codemirror/search';
import { expect, it } from 'vitest';
import { replaceAll, setQuery } from '../../../renderer/editor/find/find-commands.ts';
import { readRemarks } from '../../../src/markdown/remarks.ts';
import { runToCompletion } from '../../../src/notes/text/run-to-completion.ts';
import { freezeTime, Keyboard } from './support/keyboard.ts';

freezeTime();

function replaced(text: string, search: string, replace: string): { text: string; isRefused: boolean } {
  const keys = new Keyboard(text);
  keys.dispatch({ effects: setQuery.of(new SearchQuery({ search, replace, regexp: true })) });
  const isRefused = replaceAll(keys.view) === 'revealsRemark';
  return { text: keys.state.doc.toString(), isRefused };
}

it.each([
  ["Say 'yes %%or no%% now'.", "'", '`'],
  ['Pay x now %%900 at most%%', 'x', '%%'],
  ['Ask <!--not Bo--> now', '.+', '`$&`'],
  ['Ask %%not Bo%% now', '%%.*%%', '`$&`'],
  ['Ask x%%not Bo%% now', 'x', '`$&` `%%`%%'],
  ['Ask %%not Bo%% now', '(%%.*%%)', '`$1`'],
  ["Say 'yes %%or no%% now'.", "'|-->", '`'],
  ["Say 'yes <!--or no--> now'.", "'|%%", '`'],
  ['Mon --> Fri <!--not Bo--> now', '-->', ''],
])('refuses to show the remark in %j by replacing %j with %j', (text, search, replace) => {
  expect(replaced(text, search, replace)).toEqual({ text, isRefused: true });
});

it.each([
  ['Run ls %%or ls -l%%', 'ls', '`ls`', 'Run `ls` %%or `ls` -l%%'],
  ['Ask Bo. %%Not Cy%%', 'Bo', '%%Bo%%', 'Ask %%Bo%%. %%Not Cy%%'],
  ['Ask %%not Bo%% now', '.+', 'Done', 'Done'],
  ['Ask %%not Bo%% now', '.+', '($&)', '(Ask %%not Bo%% now)'],
  ['Ask %%not;Bo%% now', ';', '\\n', 'Ask %%not%%\n%%Bo%% now'],
  ['Ask <!--not Bo--> now', '<!--(.*)-->', '%%$1%%', 'Ask %%not Bo%% now'],
  ['Ask %%not Bo%% now', '%%', '', 'Ask not Bo now'],
  ['Ask %%not Bo%% or <!--Cy-->', '%%(.*)%%', '($1)', 'Ask (not Bo) or <!--Cy-->'],
  ['Ask <!--not Bo--> now', '<!--|-->', '', 'Ask not Bo now'],
  ['Ask %%Bo --> Cy%% now', '%%', '', 'Ask Bo --> Cy now'],
])('still changes %j by replacing %j with %j', (text, search, replace, result) => {
  expect(replaced(text, search, replace)).toEqual({ text: result, isRefused: false });
});

const notes = [
  'a x %%SECRET x SECRET%% x b',
  'x <!--SECRET x--> x\nx %%SECRET%%',
  '- x\n\n%%\nSECRET x\n\nSECRET\n%%\n\nx',
  '| x | b |\n| - | - |\n| x %%SECRET%% x | **x** |',
  '> x`x` %%x SECRET%%x',
];

it.each([
  '`',
  '`$&`',
  '%%',
  '%%$&%%',
  '$&%',
  '```\\n',
  '\\n\\n',
  '$$$&$$',
  '\\\\',
  '<!--',
  '-->',
  '|',
  '[$&](',
  '    $&',
  '`$1`',
])('keeps every remark hidden when the replacement is %j', (replace) => {
  for (const note of notes)
    for (const search of ['x', 'x ?', '\\S+', '.+', '^', '$', ' ', '\\w+', '(%%.*%%|<!--.*-->)']) {
      const { text } = replaced(note, search, replace);
      const { ranges } = runToCompletion(readRemarks(text));
      const shown = [...text.matchAll(/SECRET/g)].filter(
        ({ index }) => !ranges.some(({ from, to }) => from <= index && index < to),
      );
      expect(shown, JSON.stringify({ note, search, text })).toEqual([]);
    }
});
