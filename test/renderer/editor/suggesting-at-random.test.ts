/** Sends the same random keys to two editors, one in editing mode and one in suggesting mode. */
import { undoDepth } from '@codemirror/commands';
import { expect, it } from 'vitest';
import { publish } from '../../../renderer/editor/suggesting/mode-commands.ts';
import { ParsedNote, type SourceRange } from '../../../src/markdown/parsed-note.ts';
import { VisibleText } from '../../../src/markdown/visible-text.ts';
import { CommentFreeText } from '../../../src/notes/text/comment-free-text.ts';
import { withoutCriticMarks } from '../../../src/notes/text/critic-marks.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { seeds } from '../../support/seeded-random.ts';
import { Keyboard, freezeTime } from './support/keyboard.ts';
import { select, SuggestingEditor } from './support/suggesting.ts';

freezeTime();

const runs = seeds(Number(process.env['RAFTPAD_RUNS'] ?? 40));

/** No word of four or more letters occurs twice. */
const blocks = [
  'The evenings cost 14,000 euros. The families, liked it **very much** indeed.',
  'See [the city map](https://example.org/map) and [[Plan]] before *Friday*.',
  '- Prices may rise.\n- Two of us retire.\n  - One in spring',
  '1. Book the hall\n2. Print posters\n3. Call Bo',
  '- [ ] Order chairs\n- [x] Pay the rent',
  '| Item | Amount |\n| --- | --- |\n| Novels | 950 |\n| Ink |  |\n| 活动 | 4000 |',
  '我们周五出发，预算是三千元。请大家准时到达。',
  '## Next year',
  '> Quiet rooms help {==everyone==}{>>Bo · 2026-03-01T09:00:00Z · k3f9x2: Really?<<} who studies.',
];
const typing = ['"new "', '" and so"', '"s"', '"12,500"', '", "', 'Compose:"会议"', 'Compose:"好，"', 'Paste:"to be"'];
const deleting = ['Backspace', 'Backspace', 'Backspace', 'Delete', 'Word-Backspace', 'Cut'];
const others = [
  'ArrowLeft',
  'ArrowRight',
  'Home',
  'End',
  'Enter',
  'Enter',
  'Shift-Enter',
  'Tab',
  'Shift-Tab',
  'Mod-b',
  'Mod-i',
  'Mod-z',
  'Mod-Shift-z',
];

function randomNote(random: Random): string {
  const rest = [...blocks];
  return (
    Array.from({ length: 5 }, () => rest.splice(random.below(rest.length), 1)).join('\n\n') + random.pick(['', '\n'])
  );
}

function randomSelection(random: Random, text: string): SourceRange {
  const shown = new VisibleText(ParsedNote.of(text));
  const letters = [...shown.text.matchAll(/\S/g)].map(({ index }) => shown.sourceOf(index, index + 1));
  const index = random.below(letters.length);
  const { to } = letters[index]!;
  return { from: random.chance(0.3) ? (letters[index - random.below(12)]?.from ?? to) : to, to };
}

/** Drops empty items, and reduces whitespace to single spaces and line breaks. */
const normalised = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.replace(/ +/g, ' ').trim())
    .filter((line) => !/^(?:[ >#-]|\d+\.|\[[ x]\])*$/.test(line));

it.each(runs)(
  'accepting all suggestions matches direct editing, and rejecting them restores the original (seed %i)',
  (seed) => {
    const random = new Random(seed);
    const note = randomNote(random);
    const [mia, twin] = [new SuggestingEditor(note), new Keyboard(withoutCriticMarks(note))];
    const log = [note];
    for (let step = 0; step < 16; step += 1) {
      if (step % 4 === 0) {
        const { from, to } = randomSelection(random, mia.text);
        for (const keys of [mia.keys, twin]) select(keys, from, to);
      }
      const key = random.pick([...typing, ...deleting, ...others, 'Paste']);
      log.push(`${JSON.stringify(twin.text)} ${key}`);
      mia.press(key);
      if (random.chance(0.3)) mia.pause();
      if (mia.notices.length > 0) break;
      expect(mia.keys.text, log.join('\n')).toBe(twin.press(key).text);
    }
    const { text } = mia.pause();
    expect(normalised(mia.textAfter('accept')), log.join('\n')).toEqual(normalised(text));
    expect(mia.textAfter('reject')).toBe(withoutCriticMarks(note));
    expect([mia.leaks, mia.refusedEdits]).toEqual([0, 0]);
    expect(mia.switchTo('editing').text).toBe(mia.shared.toString());
    expect(normalised(mia.switchTo('suggesting').text)).toEqual(normalised(text));
    mia.switchTo('editing');
    while (undoDepth(mia.keys.state) > 0) mia.press('Mod-z');
    expect(mia.text, log.join('\n')).toBe(note);
  },
);

/** Edits the member's text, which may lack Mia's latest suggestions. Returns the text that was deleted. */
function actAsColleague(random: Random, mia: SuggestingEditor, newWord: string): string {
  const action = random.pick(['type', 'delete', 'accept', 'accept', 'reject'] as const);
  if (action === 'accept' || action === 'reject') {
    mia.receive(
      mia.decision(
        action,
        mia.suggestions.filter(() => random.chance(0.7)),
      ),
    );
    return '';
  }
  const bare = new CommentFreeText(mia.shared.toString());
  const { 0: word, index } = random.pick([...bare.text.matchAll(/(?<= )[\p{L}\d]+/gu)]);
  const to = index + word.length;
  mia.receive(
    bare.splicesFor(action === 'type' ? { from: to, to, insert: ` ${newWord}` } : { from: index, to, insert: '' }),
  );
  return action === 'delete' ? word : '';
}

it.each(runs)(
  'suggested text is never applied directly, duplicated or silently lost while a colleague edits and reviews (seed %i)',
  (seed) => {
    const random = new Random(seed);
    const note = randomNote(random);
    const mia = new SuggestingEditor(note);
    const typedWords = (text: string): string[] => text.match(/mia\d\dx/g) ?? [];
    const log: string[] = [];
    const keepsWords = (action: () => string): void => {
      const [words, notices] = [typedWords(mia.text), mia.notices.length];
      const deleted = action();
      log.push(`member ${JSON.stringify(mia.shared.toString())}`, `editor ${JSON.stringify(mia.keys.text)}`);
      if (mia.notices.length === notices)
        expect(
          words.filter((word) => !mia.text.includes(word) && !deleted.includes(word)),
          log.join('\n'),
        ).toEqual([]);
    };
    for (let step = 10; step < 30; step += 1) {
      if (step % 5 === 0) {
        const { from, to } = randomSelection(random, mia.text);
        select(mia.keys, from, to);
      }
      const key = random.chance(0.5) ? `" mia${step}x"` : random.pick([...typing, ...deleting, ...others]);
      log.push(key);
      mia.press(key);
      if (random.chance(0.5))
        keepsWords(() => {
          publish(mia.keys);
          return '';
        });
      if (random.chance(0.3)) keepsWords(() => actAsColleague(random, mia, `bo${step}x`));
      if (random.chance(0.6)) mia.deliver();
    }
    const accepted = mia.textAfter('accept');
    const words = [...(accepted.match(/(?:mia|bo)\d\dx/g) ?? []), ...(note.match(/[a-z]{5,}/gi) ?? [])];
    // Ignore URLs, because splitting a link duplicates its URL.
    const repeated = words.filter((word) => accepted.replace(/\(https.*?\)/g, '').split(word).length > 2);
    expect(repeated, log.join('\n')).toEqual([]);
    expect(typedWords(accepted), log.join('\n')).toEqual(typedWords(mia.text));
    expect(mia.leaks, log.join('\n')).toBe(0);
    expect(mia.switchTo('editing').text).toBe(mia.shared.toString());
    while (undoDepth(mia.keys.state) > 0) mia.press('Mod-z');
    expect(mia.text, log.join('\n')).not.toContain('Mia');
  },
);
