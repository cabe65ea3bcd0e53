import type { Subcommand } from './shared/subcommand.ts';

interface ListedSubcommand {
  readonly name: string;
  /** One line for `raftpad --help`. */
  readonly summary: string;
  /** Each subcommand loads only its own code, because scripts start the command very often. */
  readonly load: () => Promise<Subcommand>;
}

/** The subcommands of `raftpad`, in the order of its help. */
export const subcommands: readonly ListedSubcommand[] = [
  { name: 'list', summary: 'lists the notes', load: async () => (await import('./notes/reading.ts')).list },
  { name: 'cat', summary: 'prints a note', load: async () => (await import('./notes/reading.ts')).cat },
  { name: 'new', summary: 'creates a note', load: async () => (await import('./notes/writing.ts')).create },
  {
    name: 'append',
    summary: 'adds lines to the end of a note',
    load: async () => (await import('./notes/writing.ts')).append,
  },
  { name: 'search', summary: 'searches the notes', load: async () => (await import('./notes/reading.ts')).search },
  { name: 'tasks', summary: 'lists the open tasks', load: async () => (await import('./notes/reading.ts')).tasks },
  {
    name: 'import',
    summary: 'adds the notes of a folder, a file or a backup',
    load: async () => (await import('./notes/files.ts')).importNotes,
  },
  {
    name: 'export',
    summary: 'writes the notes as Markdown files or as a Word file',
    load: async () => (await import('./notes/files.ts')).exportNotes,
  },
  {
    name: 'backup',
    summary: 'saves all notes with their history in one file',
    load: async () => (await import('./notes/files.ts')).backup,
  },
  {
    name: 'share',
    summary: 'shares notes with browsers, by a link and a QR code',
    load: async () => (await import('./notes/share.ts')).share,
  },
  {
    name: 'status',
    summary: 'prints the group of the member without a window, and its problems',
    load: async () => (await import('./group/status.ts')).status,
  },
  {
    name: 'invite',
    summary: 'prints an invite link of that member',
    load: async () => (await import('./group/status.ts')).invite,
  },
  {
    name: 'invites',
    summary: 'lists or ends the open invites of the group',
    load: async () => (await import('./group/invites.ts')).invites,
  },
  {
    name: 'join',
    summary: 'joins a group with an invite, also after a removal',
    load: async () => (await import('./group/joining.ts')).join,
  },
  {
    name: 'rejoin',
    summary: 'follows a group that went on without this member',
    load: async () => (await import('./group/joining.ts')).rejoin,
  },
  {
    name: 'remove',
    summary: 'removes laptops from the group',
    load: async () => (await import('./group/remove.ts')).remove,
  },
  {
    name: 'recover',
    summary: 'goes on without the other laptops',
    load: async () => (await import('./group/going-on.ts')).recover,
  },
  {
    name: 'restore',
    summary: 'starts a new group from a backup',
    load: async () => (await import('./group/going-on.ts')).restore,
  },
  {
    name: 'call',
    summary: 'calls any method of the API',
    load: async () => (await import('./call.ts')).call,
  },
  {
    name: 'check',
    summary: 'tests your own Raft, in any language',
    load: async () => (await import('./check/check.ts')).check,
  },
];
