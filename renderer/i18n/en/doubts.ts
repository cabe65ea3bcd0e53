import { count } from './grammar.ts';

export const doubtsEn = {
  title: 'Please read this place',
  joined: 'It was merged from two changes that were made apart.',
  placed: 'It was merged with a change of the text around it. Does it still fit?',
  deleted: (author: string, other: string) => `${other} deleted this text while ${author} changed it. Should it stay?`,
  replaced: 'One person replaced this text while the other changed it. Parts of both are here.',
  displaced: (author: string, other: string) =>
    `${author} wrote this while ${other} changed the text around it. Does it still fit here?`,
  repeatedAbove: (author: string, other: string) =>
    `${author} wrote this, and ${other} wrote nearly the same further up. Is it needed twice?`,
  repeated: 'Both wrote nearly the same, so it is here twice.',
  code: 'Both changed this code or the lines next to it. Does it still work?',
  comment: 'A comment is now inside code or a formula, where it counts as text.',
  label: 'Both defined this footnote or link, but only one definition counts.',
  property: 'This line was a property, and now stands outside the properties.',
  tag: 'This line lost a tag, because one person took that tag from the note.',
  isCut: 'The texts are too long for this card. The history has them whole.',
  unknown: 'Someone',
  withoutLine: 'Did not have this text',
  deletedIt: 'Deleted this text',
  wroteAbove: 'Wrote it further up',
  take: 'Use this',
  takeOf: (name: string) => `Use this: the text of ${name}`,
  remove: 'Remove it',
  keep: 'Keep as it is',
  taken: (undoKey: string) => `Replaced. ${undoKey} brings the merged text back.`,
  kept: 'Kept as it is. The mark is gone for everyone.',
  count: (doubts: number) => `${count(doubts, 'place', 'places')} to read`,
  forMe: 'Merged places to read',
  mergedFrom: (names: readonly string[]) => `Changed by ${names.join(' and ')}`,
  logEntry: (title: string) => `A merged place in “${title}” was read`,
};
