import { count } from './grammar.ts';

export const warningsEn = {
  title: 'Review this merge',
  joined: 'This text combines two changes that were made offline.',
  placed: 'The surrounding text changed during the merge. Does this still fit?',
  deleted: (author: string, other: string) =>
    `${other} deleted this text while ${author} was editing it. Do you want to keep it?`,
  replaced: 'This text was replaced on one laptop and edited on another. Parts of both versions were kept.',
  displaced: (author: string, other: string) =>
    `${author} wrote this while ${other} changed the text around it. Does it still fit here?`,
  repeatedAbove: (author: string, other: string) =>
    `${author} wrote this, and ${other} wrote almost the same thing further up. Do you need both?`,
  repeated: 'Almost the same thing was written on two laptops, so it appears twice.',
  code: 'This code or the lines next to it were changed on two laptops. Does it still work?',
  comment: 'A comment ended up inside code or a formula, where it’s treated as plain text.',
  label: 'This footnote or link was defined on two laptops, but only one definition is used.',
  property: 'This line was a property, but ended up outside the properties block.',
  tag: 'This line lost a tag because someone removed that tag from the note.',
  isCut:
    'You can’t choose a version here, because that could delete other text. Edit the note instead. If a version is cut short, the history has the rest.',
  laterEdits: 'These versions include edits made since the merge.',
  unknown: 'Someone',
  withoutLine: 'Did not have this text',
  deletedIt: 'Deleted this text',
  wroteAbove: 'Wrote it further up',
  take: 'Use this',
  takeOf: (name: string) => `Use this: ${name}’s version`,
  remove: 'Remove it',
  keep: 'Keep as is',
  taken: (undoKey: string) => `Replaced. Press ${undoKey} to undo.`,
  kept: 'Kept as is. The highlight was cleared for everyone.',
  count: (warnings: number) => `${count(warnings, 'merge', 'merges')} to review`,
  forMe: 'Merges to review',
  mergedFrom: (names: readonly string[]) => `Changed by ${names.join(' and ')}`,
  logEntry: (title: string) => `Merge in “${title}” reviewed`,
};
