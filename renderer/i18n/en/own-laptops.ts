import { count } from './grammar.ts';

/** One person with several laptops. */
export const ownLaptopsEn = {
  question: (laptop: string): string => `Another laptop has your name: ${laptop}. Is it yours?`,
  formerQuestion: (laptop: string): string => `An earlier laptop had your name: ${laptop}. Was it yours?`,
  unknown: 'Another laptop',
  label: 'Laptop label',
  labelHint: (example: string): string => `Shown only if several laptops have your name: ${example}`,
  effect: 'If so, what was written on it counts as yours.',
  yes: 'Yes',
  no: 'No',
  sharedName: {
    title: (name: string): string => `You both get mentions of @${name}.`,
    text: 'Change your name, so that colleagues can tell you apart.',
    change: 'Change my name…',
    keep: 'Keep it',
  },
  offline: {
    title: 'Your other laptop is offline. Lost or retired?',
    text: 'It counts towards the majority until you remove it. What you wrote on it stays yours.',
  },
  thisLaptop: 'This laptop',
  otherLaptop: 'Your other laptop',
  formerLaptop: 'Your earlier laptop',
  conflict: 'You edited this text on two laptops while offline. Which version do you want to keep?',
  merged: 'Changed on two of your laptops',
  laptops: (laptops: number): string => count(laptops, 'laptop', 'laptops'),
  isMine: 'This is mine',
  wasMine: 'This was mine',
  paused: 'Counts as yours again when the names match',
  former: 'Earlier laptops with your name',
  renameOther: (other: string, own: string): string =>
    `Your other laptop is called ${other}. Its work counts as yours again once it is also called ${own}.`,
  deletions: {
    title: 'You, on another laptop',
    deleted: (title: string): string => `You deleted “${title}”`,
    moved: (title: string): string => `You moved “${title}” out of the group`,
    erased: (notes: number): string =>
      `You permanently erased ${notes === 1 ? 'a note' : count(notes, 'note', 'notes')}`,
  },
};
