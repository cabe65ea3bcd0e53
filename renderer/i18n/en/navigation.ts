/** The ways through a long note, and the page with the people of the group. */
import { count } from './grammar.ts';

export const navigationEn = {
  outline: {
    empty: 'No headings yet. Begin a line with # to make one.',
    fold: 'Fold',
    unfold: 'Unfold',
    lines: (lines: number): string => (lines === 1 ? '1 line' : `${lines} lines`),
  },

  panes: {
    choose: 'Find a note to open beside this one',
    tabs: 'Open notes',
    divider: 'Width of the left note',
    sidebarWidth: 'Width of the sidebar',
    tagColumn: 'Tags in their own column',
  },

  noteLength: (words: number, characters: number): string =>
    `${count(words, 'word', 'words')} · ${count(characters, 'character', 'characters')}`,

  findBar: {
    count: (current: number | null, hits: string): string =>
      current === null ? `${hits} found` : `${current} of ${hits}`,
    none: 'Not found',
    invalid: 'Incomplete',
    showReplace: 'Replace…',
    leftInDrawings: 'Hits in formulas and diagrams were left. Choose Replace to see and change each one.',
  },

  people: {
    lead: 'Everyone here can read and change all notes.',
    you: 'You',
    here: 'Here',
    away: 'Away',
    inNote: (title: string): string => `In “${title}”`,
    laptops: 'See the laptops work together, remove one, or leave',
  },
};
