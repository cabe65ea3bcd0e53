import { describe, expect, it } from 'vitest';
import { differingSentences } from '../../../renderer/review/differing-sentences.ts';

/** `{a|b}` is `a` in the first version and `b` in the second. */
const versionsOf = (text: string): [string, string] => [
  text.replace(/\{(.*?)\|.*?\}/gs, '$1'),
  text.replace(/\{.*?\|(.*?)\}/gs, '$1'),
];

describe("a conflict's card", () => {
  it.each([
    ['the sentence of a word', 'It rains. We meet at {ten|six}. Bring tents.', '… We meet at {ten|six}. …'],
    ['a first word', 'It rains. {Ana|Bo} drives. Bring tents.', '… {Ana|Bo} drives. …'],
    ['a first sentence', 'It costs {3.50|4.20} euros. Bring coins.', 'It costs {3.50|4.20} euros. …'],
    ['a last word without a full stop', 'It rains. We meet at {ten|six}', '… We meet at {ten|six}'],
    ['an added word', 'It rains. Do {|not }swim. Bring tents.', '… Do {|not }swim. …'],
    ['an added first word', 'It rains. {|Maybe }Bo drives. Bring tents.', '… {|Maybe }Bo drives. …'],
    [
      'two words of a sentence',
      'Hi. So {Ana|Bo} will drive us all there at {ten|six}. Bye.',
      '… So {Ana|Bo} will drive us all there at {ten|six}. …',
    ],
    [
      'two distant sentences',
      'We meet at {ten|six}. It rains. The fee is {5|8} euros.',
      'We meet at {ten|six}. … The fee is {5|8} euros.',
    ],
    ['a sentence added at the end', 'Hello. It rains.{| Stay home.}', '… It rains.{| Stay home.}'],
    ['a Chinese sentence', '今天下雨。我们{十|六}点见面。请带帐篷。', '… 我们{十|六}点见面。 …'],
    ['a line among several', '- tents\n- {ten|six} pegs\n- rope', '… - {ten|six} pegs …'],
    ['all of a short line', 'We meet at {ten|six}', 'We meet at {ten|six}'],
    ['all of two unrelated versions', '{Bring tents.|It rains!}', '{Bring tents.|It rains!}'],
    ['all of two equal versions', 'It rains. Bring tents.', 'It rains. Bring tents.'],
    ['an emptied version', '{|It rains. Bring tents.}', '{|It rains. Bring tents.}'],
  ])('shows %s', (_what, text, expected) => {
    expect(differingSentences(...versionsOf(text))).toEqual(versionsOf(expected));
  });

  it('shows a neighbour of a sentence that only one version has', () => {
    const excerpts = differingSentences(...versionsOf('Hello. It rains. {|Stay home. }Bring tents. Goodbye.'));
    expect(excerpts).toEqual(versionsOf('… {|Stay home. }Bring tents. …'));
  });

  it('shows whole words around the difference in an endless sentence', () => {
    const filler = 'onwards '.repeat(1000);
    const [first, second] = differingSentences(...versionsOf(`${filler}{ten|six} ${filler}`));
    expect(first).toMatch(/^… (?:onwards ){10,20}ten (?:onwards ){10,20}…$/);
    expect(second).toBe(first.replace('ten', 'six'));
  });
});
