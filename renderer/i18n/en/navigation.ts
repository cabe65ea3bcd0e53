/** Navigating long notes, and the People page. */
import { count, verb } from './grammar.ts';

export const navigationEn = {
  outline: {
    empty: 'No headings yet. Start a line with # to add one.',
    fold: 'Fold',
    unfold: 'Unfold',
    lines: (lines: number): string => (lines === 1 ? '1 line' : `${lines} lines`),
  },

  panes: {
    choose: 'Find a note to open to the side',
    tabs: 'Open notes',
    divider: 'Left pane width',
    sidebarWidth: 'Sidebar width',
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
    leftInDrawings: 'Matches in formulas and diagrams were skipped. Choose Replace to go through them one by one.',
    revealsRemark:
      'Nothing was replaced, because that would reveal a remark. Edit the matches in or near remarks by hand.',
  },

  people: {
    title: 'Laptops',
    lead: 'Everyone here can read and edit all notes.',
    you: 'You',
    here: 'Here',
    away: 'Away',
    inNote: (title: string): string => `In “${title}”`,
    guest: 'guest',
    safety: {
      onlyHere: 'New changes are saved only on this laptop until another one is online.',
      tooFew: (away: readonly string[]): string =>
        `${verb(away, 'is', 'are')} away. You can keep writing, and they get your changes when you’re together again.`,
      reconnecting: 'The laptops are reconnecting. You can keep writing.',
      dependsOn: (name: string): string => `Changes are safe once ${name} has them.`,
      noSpare: (away: readonly string[]): string =>
        away.length === 0
          ? 'Changes are being saved safely. You can keep writing when someone is away.'
          : `${verb(away, 'is', 'are')} away, and will catch up later. Changes are being saved safely.`,
      spare: (laptops: number): string =>
        `Changes are being saved safely, even if ${laptops === 1 ? 'one more laptop goes' : `${laptops} more laptops go`} offline.`,
    },
    toRaft: 'Watch how the laptops agree',
  },
};
