/**
 * Types or pastes everyday strings at random places, and then copies them. The judge parses nothing: it compares what the editor
 * draws, and what the clipboard gets, with the string that went in.
 */
import { expect, it } from 'vitest';
import { insertPlainText } from '../../../renderer/editor/paste/plain-text.ts';
import { editorText } from '../../markdown/support/seen-text.ts';
import { seededRandom, seeds } from '../../support/seeded-random.ts';
import { copiedFrom, selecting } from './support/copied.ts';
import { passages, phrases } from './support/everyday-text.ts';
import { Keyboard, freezeTime } from './support/keyboard.ts';
import { sampleSize } from '../../support/thorough.ts';

freezeTime();

/** A note, and its text on screen and on the clipboard. `‸` stands for the new text. */
type Place = readonly [note: string, shown: string, copied?: string];

const paragraphs: readonly Place[] = [
  ['‸', '‸'],
  ['Dear Bo,\n‸\n\nEnd', 'Dear Bo,\n‸\n\nEnd'],
  ['1. Pack\n2. Drive\n\n‸', '1. Pack\n2. Drive\n\n‸'],
  ['# Plan\n\n‸\n\n1. Pack', 'Plan\n\n‸\n\n1. Pack'],
  ['# Plan\n\n‸\n\n5. Pack', 'Plan\n\n‸\n\n5. Pack'],
];

const places: readonly Place[] = [
  ...paragraphs,
  ['Use ‸ today', 'Use ‸ today'],
  ['Some *slanted* and **bold** text: ‸', 'Some slanted and bold text: ‸'],
  ['**Use ‸ today**', 'Use ‸ today'],
  ['*Use ‸ today*', 'Use ‸ today'],
  ['- Rope\n- ‸', '•Rope\n•‸', '• Rope\n• ‸'],
  ['- [ ] Rope\n- [ ] Note ‸', 'Rope\nNote ‸', '☐ Rope\n☐ Note ‸'],
  ['1. Pack\n2. Use ‸\n3. Drive', '1. Pack\n2. Use ‸\n3. Drive'],
  ['|Item|Note|\n|-|-|\n|Tent:|‸|', 'ItemNote\n\nTent:‸', 'Item\tNote\nTent:\t‸'],
];

const ways = {
  type(keyboard: Keyboard, text: string): void {
    keyboard.press(...text.split('\n').flatMap((line, index) => [...(index === 0 ? [] : ['Enter']), `"${line}"`]));
  },
  paste: ({ view }: Keyboard, text: string): void => insertPlainText(view, text),
};

it('everyday text is shown and copied as it was typed or pasted', () => {
  const failures: string[] = [];
  for (const seed of seeds(sampleSize(1_000))) {
    const random = seededRandom(seed);
    const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)]!;
    const phrase = (): string => pick(pick(Object.values(phrases)));
    const isPassage = random() < 0.15;
    const text = isPassage ? pick(passages) : pick([phrase(), `${phrase()} or ${phrase()}`]);
    const [note, shown, copied = shown] = pick(isPassage ? paragraphs : places);
    const way = pick(['type', 'paste'] as const);
    const keyboard = Keyboard.at(note);
    ways[way](keyboard, text);
    const source = keyboard.state.doc.toString();
    const filled = (template: string): string => template.replace('‸', () => text);
    const results = [
      [editorText(source), filled(shown)],
      [copiedFrom(selecting(source)).text, filled(copied)],
    ];
    for (const [actual, expected] of results)
      if (actual !== expected) failures.push(`seed ${seed}: ${way} ${JSON.stringify([text, source, actual])}`);
  }
  expect(failures).toEqual([]);
});
