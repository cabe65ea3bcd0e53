import { count, number } from './grammar.ts';

const notes = (value: number): string => count(value, 'note', 'notes');

export const organizingEn = {
  tags: {
    tree: 'Tags',
    all: 'All notes',
    untagged: 'Without a tag',
    allTagged: 'Every note has a tag.',
    name: 'Tag',
    invalid:
      'A tag consists of letters, digits, emoji, “-” and “_”, with “/” between its levels. It cannot be a number.',
    nestingHint: 'A slash puts a tag inside another one: travel/spain.',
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
    takeHint: 'This includes the tags inside it. In a sentence, the word stays.',
    takeAction: 'Remove',
    absent: 'No chosen note has this tag.',
    nest: 'Move into another tag…',
    nestTitle: (tag: string): string => `Move #${tag} into another tag`,
    nestHint: 'Leave the field empty to move it to the top of the tree.',
    intoItself: 'A tag cannot move into itself.',
    gone: (tag: string): string =>
      `No note has #${tag} any more. Someone has renamed or removed it. Cancel, and choose a tag in the tree.`,
    rename: 'Rename or merge…',
    renameTitle: (tag: string): string => `Rename #${tag}`,
    renameHint: (tagged: number): string =>
      `This changes ${notes(tagged)}, and includes the tags inside this one. To merge two tags, type the name of the other.`,
    renameAction: 'Rename',
    mergeHint: (tag: string, tagged: number): string => `#${tag} exists. ${notes(tagged)} will move to it.`,
    mergeAction: 'Merge',
    renamed: (tag: string, changed: number): string => `Renamed to #${tag} in ${notes(changed)}`,
    remove: 'Remove from all notes',
    removed: (tag: string, changed: number): string => `Removed #${tag} from ${notes(changed)}`,
    progress: (done: number, total: number): string => `Changing tags: ${number(done)} of ${notes(total)}`,
    unchanged: 'No note needed a change',
    skipped: (changed: number, skipped: number): string =>
      `${notes(changed)} changed. Please change ${notes(skipped)} by hand.`,
    undo: 'Undo the change of tags',
    undone: (changed: number): string => `Undone in ${notes(changed)}`,
    tooLate: 'It is too late to undo this. The history of each note has its earlier text.',
  },

  list: {
    menu: 'Menu of the list',
    sortBy: { changed: 'Sort by last change', title: 'Sort by title' },
    byTitle: 'By title',
    selected: (chosen: number): string => `${notes(chosen)} selected`,
    selectionMenu: 'Actions for the selected notes',
    deselect: 'Clear the selection',
    deleted: (deleted: number): string => `Deleted ${notes(deleted)}`,
    exportTitle: (chosen: number): string => `Export ${notes(chosen)}`,
    copySuffix: ' (copy)',
    allHits: 'Show all hits in the list',
    operators: 'tag:name  -word  is:task',
  },

  templates: {
    title: 'New from a template',
    template: 'Template',
    create: 'Create',
    hint: 'Each note with the tag #template, or from an imported folder of templates, is offered here. {{date}}, {{time}} and {{title}} are filled in.',
    offer: 'There are no templates yet. This one is added to your notes, where you can change it.',
    minutes: {
      title: 'Minutes',
      text: '**Date:** {{date}}, {{time}}\n**Present:** \n\n## Agenda\n\n1. \n\n## Decisions\n\n- \n\n## Tasks\n\n- [ ] \n\n#template #minutes\n',
    },
  },
};
