import { count } from './grammar.ts';

export const doubtsEn = {
  title: 'Please read this place',
  joined: 'It was merged from two changes that were made apart.',
  placed: 'It was merged with a change of the text around it. Does it still fit?',
  isCut: 'The texts are too long for this card. The history has them whole.',
  unknown: 'Someone',
  withoutLine: 'Did not have this line',
  take: 'Use this',
  takeOf: (name: string) => `Use this: the text of ${name}`,
  remove: 'Remove the line',
  keep: 'Keep as it is',
  taken: (undoKey: string) => `Replaced. ${undoKey} brings the merged text back.`,
  kept: 'Kept as it is. The mark is gone for everyone.',
  count: (doubts: number) => `${count(doubts, 'place', 'places')} to read`,
  forMe: 'Merged places to read',
  mergedFrom: (names: readonly string[]) => `Changed by ${names.join(' and ')}`,
  logEntry: (title: string) => `A merged place in “${title}” was read`,
};
