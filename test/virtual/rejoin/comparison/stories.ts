import type { Method, Params, Results } from '../../../../src/api/contract.ts';

/** What one person can do on their laptop. */
export interface Person {
  call<M extends Method>(method: M, params: Params<M>): Promise<Results[M]>;
  create(title: string, text: string): Promise<string>;
  replace(note: string, old: string, insert: string): Promise<void>;
  wait(ms: number): Promise<void>;
}

/** Ana wrote the first two notes, and Chen the last. */
export const startingNotes = {
  plan: ['Plan', 'We leave on Monday.\n\nThe bus costs 10 euros.\n\n- [ ] rope\n- [ ] tents\n'],
  index: ['Index', 'Top\n\nSee [[Plan]] for details.\n\n#work\n'],
  diary: ['Diary', 'Mine alone.\n\n{==Hut==}{>>Where?<<}\n'],
} as const;

type NoteName = keyof typeof startingNotes;
export type Step = (person: Person, notes: Readonly<Record<NoteName, string>>) => Promise<unknown>;

export interface Story {
  /** Ana's steps while everyone is together. */
  readonly before?: readonly Step[];
  readonly ana?: readonly Step[];
  /** Chen is the one who travels, so all his steps must work offline. */
  readonly chen: readonly Step[];
}

function append(name: NoteName, text: string): Step {
  return (person, notes) => person.call('notes.append', { note: notes[name], text });
}

function replace(name: NoteName, old: string, insert: string): Step {
  return (person, notes) => person.replace(notes[name], old, insert);
}

function suggest(name: NoteName, from: number, to: number, insert: string): Step {
  return (person, notes) => person.call('suggestions.add', { note: notes[name], from, to, insert });
}

function rename(title: string): Step {
  return (person, { plan }) => person.call('notes.rename', { note: plan, title });
}

function pin(pinned: boolean): Step {
  return (person, { index }) => person.call('notes.pin', { note: index, pinned });
}

function create(title: string, text: string): Step {
  return (person) => person.create(title, text);
}

const deleteIndex: Step = (person, { index }) => person.call('notes.delete', { note: index });
const restoreIndex: Step = (person, { index }) => person.call('bin.restore', { note: index });
const eraseIndex: Step = (person, { index }) => person.call('bin.erase', { notes: [index] });
const purgeIndex = [deleteIndex, eraseIndex];
const renameTag: Step = (person) => person.call('tags.rename', { tag: 'work', to: 'job' });
const removeTag: Step = (person) => person.call('tags.remove', { tag: 'work' });
const createAndDelete: Step = async (person) =>
  person.call('notes.delete', { note: await person.create('Binned', 'b') });
const markDone: Step = async (person) => {
  const { note, mention } = (await person.call('inbox.list', {})).mentions.lines[0]!;
  await person.call('inbox.setDone', { note, mention });
};
const longText = 'A long first version. '.repeat(30);

export const stories: Readonly<Record<string, Story>> = {
  'distant edits': { ana: [append('plan', '- [ ] stove')], chen: [replace('plan', 'Monday', 'Friday')] },
  'a conflict': { ana: [replace('plan', '10', '15')], chen: [replace('plan', '10', '20')] },
  'new mentions': {
    ana: [append('plan', '- [ ] @Chen book the bus\n\n@Chen please read')],
    chen: [append('index', '- [ ] @Ana sign\n\n@Ana look here')],
  },
  'a mention marked as done': { before: [append('plan', '\n@Chen one\n\n@Chen two')], chen: [markDone] },
  'suggestions in both directions': {
    ana: [suggest('diary', 0, 4, 'Ours')],
    chen: [suggest('plan', 12, 18, 'Friday')],
  },
  'a resolved thread': {
    ana: [replace('diary', 'Mine', 'His')],
    chen: [replace('diary', '{==Hut==}{>>Where?<<}', 'Hut')],
  },
  'a rename and a new link': { ana: [append('diary', 'Also [[Plan]]')], chen: [rename('Trip')] },
  'a rename and an edit next to the link': { ana: [replace('index', 'See', 'Read')], chen: [rename('Trip')] },
  'two renames': { ana: [rename('Tour')], chen: [rename('Trip')] },
  'two renames, each with a new link': {
    ana: [rename('Tour'), append('index', 'Or [[Tour]]')],
    chen: [rename('Trip'), append('diary', 'Also [[Trip]]')],
  },
  'a new link versus a rename and a new note with that title': {
    ana: [rename('Trip'), create('Plan', 'Next year.\n'), append('diary', 'Later: [[Plan]]')],
    chen: [replace('diary', 'Mine alone.', 'Mine alone. Also [[Plan]] and [this](Plan.md).')],
  },
  'a new note with a link versus a rename and a new note with that title': {
    ana: [rename('Trip'), create('Plan', 'Next year.\n')],
    chen: [create('Notes', 'See [[Plan]].\n')],
  },
  'a rename and a new note with that title versus a new link': {
    ana: [append('diary', 'Also [[Plan]]')],
    chen: [rename('Trip'), create('Plan', 'Next year.\n'), create('Later', 'See [[Plan]].\n')],
  },
  'a link to an intermediate title': { chen: [rename('Trip'), append('diary', 'Also [[Trip]]'), rename('Tour')] },
  'a rename versus deleting the link': {
    ana: [replace('index', 'See [[Plan]] for details.\n', '')],
    chen: [rename('Trip')],
  },
  'a rename and an edit versus deleting the link': {
    ana: [replace('index', 'See [[Plan]] for details.\n', '')],
    chen: [rename('Trip'), replace('index', 'Top', 'Contents')],
  },
  'a rename versus deleting the linking note': { ana: [deleteIndex], chen: [rename('Trip')] },
  'deleting the linking note versus a rename': { ana: [rename('Trip')], chen: [deleteIndex] },
  'a rename versus purging the linking note': { ana: purgeIndex, chen: [rename('Trip')] },
  'renaming a tag versus a deletion': { ana: [deleteIndex], chen: [renameTag] },
  'renaming a tag and a note versus a deletion': { ana: [deleteIndex], chen: [renameTag, rename('Trip')] },
  'renaming a tag versus a purge': { ana: purgeIndex, chen: [renameTag] },
  'a deletion versus renaming a tag': { ana: [renameTag], chen: [deleteIndex] },
  'removing a shared tag': {
    ana: [replace('index', 'Top', 'Top\nSecond')],
    chen: [replace('index', '#work', 'Private')],
  },
  'a pin': { ana: [append('index', 'more')], chen: [pin(true)] },
  'an unpin by the traveller': { before: [pin(true)], chen: [pin(false)] },
  'an unpin by the team': { before: [pin(true)], ana: [pin(false)], chen: [append('index', 'more')] },
  'a pin versus a purge': { ana: purgeIndex, chen: [pin(true)] },
  'an undone pin versus a purge': { ana: purgeIndex, chen: [pin(true), pin(false)] },
  'an undone typo versus a purge': {
    ana: purgeIndex,
    chen: [replace('index', 'See', 'Seex'), replace('index', 'Seex', 'See')],
  },
  'an edit versus a deletion': { ana: [deleteIndex], chen: [append('index', 'more')] },
  'deleting a line versus a deletion': { ana: [deleteIndex], chen: [replace('index', 'Top\n', '')] },
  'removing a tag versus a deletion': { ana: [deleteIndex], chen: [removeTag] },
  'renaming a tag and a note': { chen: [renameTag, rename('Trip')] },
  'a deletion versus an edit': { ana: [append('index', 'more')], chen: [deleteIndex] },
  'a restore': { before: [deleteIndex], chen: [restoreIndex] },
  'new notes': { ana: [create('Home', 'h')], chen: [create('Away', 'a'), create('Empty', ''), createAndDelete] },
  'replaced text': {
    ana: [append('index', 'more')],
    chen: [append('plan', longText), (person) => person.wait(310_000), replace('plan', longText, 'short')],
  },
  'a new name': { chen: [(person) => person.call('setName', { name: 'Zed' })] },
  'a new visitor link': {
    chen: [
      create('Handout', 'h #class'),
      (person) => person.call('visits.create', { scope: { type: 'tag', tag: 'class' } }),
    ],
  },
};
