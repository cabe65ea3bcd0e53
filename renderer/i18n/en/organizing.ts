import { count, number } from './grammar.ts';

const notes = (value: number): string => count(value, 'note', 'notes');

export const organizingEn = {
  tags: {
    tree: 'Tags',
    all: 'All notes',
    untagged: 'Untagged',
    allTagged: 'Every note has a tag.',
    name: 'Tag',
    invalid:
      'Tags can contain letters, digits, emoji, “-” and “_”, with “/” between levels. A tag can’t be just a number.',
    nestingHint: 'Use a slash to nest tags: travel/spain.',
    add: 'Add a tag…',
    addTitle: (chosen: number): string => (chosen === 1 ? 'Add a tag' : `Add a tag to ${notes(chosen)}`),
    addAction: 'Add',
    added: (tag: string, changed: number): string => `Added #${tag} to ${notes(changed)}`,
    move: 'Move to another tag…',
    moveTitle: (chosen: number, tag: string): string => `Move ${notes(chosen)} from #${tag}`,
    moveHint: (key: string): string => `You can also drag notes onto a tag. Hold ${key} to keep the old tag too.`,
    moveAction: 'Move',
    moved: (tag: string, changed: number): string => `Moved ${notes(changed)} to #${tag}`,
    take: 'Remove a tag…',
    takeTitle: (chosen: number): string => (chosen === 1 ? 'Remove a tag' : `Remove a tag from ${notes(chosen)}`),
    takeHint: 'Nested tags are removed too. A tag within a sentence becomes a plain word.',
    takeAction: 'Remove',
    absent: 'None of the selected notes has this tag.',
    nest: 'Move into another tag…',
    nestTitle: (tag: string): string => `Move #${tag} into another tag`,
    nestHint: 'Leave this empty to move the tag to the top level.',
    intoItself: 'A tag can’t be moved into itself.',
    gone: (tag: string): string => `Someone has renamed or removed #${tag}. Cancel and choose another tag.`,
    rename: 'Rename or merge…',
    renameTitle: (tag: string): string => `Rename #${tag}`,
    renameHint: (tagged: number): string =>
      `This changes ${notes(tagged)} and includes nested tags. To merge two tags, type the other tag’s name.`,
    renameAction: 'Rename',
    mergeHint: (tag: string, tagged: number): string => `#${tag} already exists. ${notes(tagged)} will move to it.`,
    mergeAction: 'Merge',
    renamed: (tag: string, changed: number): string => `Renamed to #${tag} in ${notes(changed)}`,
    remove: 'Remove from all notes',
    removed: (tag: string, changed: number): string => `Removed #${tag} from ${notes(changed)}`,
    progress: (done: number, total: number): string => `Changing tags: ${number(done)} of ${notes(total)}`,
    unchanged: 'No notes needed changing',
    skipped: (changed: number, skipped: number): string =>
      `${notes(changed)} changed. Please update ${notes(skipped)} manually.`,
    undo: 'Undo tag change',
    undone: (changed: number): string => `Undone in ${notes(changed)}`,
    tooLate: 'This can no longer be undone. You can find the earlier text in each note’s history.',
  },

  list: {
    menu: 'List menu',
    sortBy: { changed: 'Sort by last edited', title: 'Sort by title' },
    byTitle: 'By title',
    selected: (chosen: number): string => `${notes(chosen)} selected`,
    selectionMenu: 'Actions for the selected notes',
    deselect: 'Clear selection',
    deleted: (deleted: number): string => `Deleted ${notes(deleted)}`,
    exportTitle: (chosen: number): string => `Export ${notes(chosen)}`,
    copySuffix: ' (copy)',
    allHits: 'Show all results in the list',
    operators: 'tag:name  by:name  -word  is:task',
  },

  templates: {
    title: 'New from a template',
    template: 'Template',
    create: 'Create',
    hint: 'Notes tagged #template or imported from a templates folder appear here. {{date}}, {{time}} and {{title}} are filled in for you.',
    offer: 'You have no templates yet. This one will be added to your notes, where you can edit it.',
    minutes: {
      title: 'Minutes',
      text: '**Date:** {{date}}, {{time}}\n**Present:** \n\n## Agenda\n\n1. \n\n## Decisions\n\n- \n\n## Tasks\n\n- [ ] \n\n#template #minutes\n',
    },
  },
};
