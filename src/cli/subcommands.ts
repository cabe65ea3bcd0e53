import type { Subcommand } from './shared/subcommand.ts';

interface ListedSubcommand {
  readonly name: string;
  /** One line for `raftpad --help`. */
  readonly summary: string;
  /** Subcommands are loaded lazily, because scripts invoke the CLI very often. */
  readonly load: () => Promise<Subcommand>;
}

/**
 * The subcommands of `raftpad`, in the order that `--help` lists them.
 *
 * Apart from `check`, they are ordinary API clients: each finds a running member (`members/find-member.ts`) and calls
 * it over its control socket. `shared/subcommand.ts` gives them all the same argument parsing, help, `--json` output
 * and exit statuses.
 */
export const subcommands: readonly ListedSubcommand[] = [
  { name: 'list', summary: 'lists the notes', load: async () => (await import('./notes/reading.ts')).list },
  { name: 'cat', summary: 'prints a note', load: async () => (await import('./notes/reading.ts')).cat },
  { name: 'new', summary: 'creates a note', load: async () => (await import('./notes/writing.ts')).create },
  {
    name: 'append',
    summary: 'adds lines to the end of a note',
    load: async () => (await import('./notes/writing.ts')).append,
  },
  {
    name: 'today',
    summary: "prints today's note, or adds lines to it",
    load: async () => (await import('./notes/today.ts')).today,
  },
  { name: 'search', summary: 'searches the notes', load: async () => (await import('./notes/reading.ts')).search },
  { name: 'tasks', summary: 'lists the open tasks', load: async () => (await import('./notes/reading.ts')).tasks },
  {
    name: 'import',
    summary: 'imports notes from a folder, file or backup',
    load: async () => (await import('./notes/files.ts')).importNotes,
  },
  {
    name: 'export',
    summary: 'exports notes as Markdown or Word',
    load: async () => (await import('./notes/files.ts')).exportNotes,
  },
  {
    name: 'backup',
    summary: 'saves all notes with their history in one file',
    load: async () => (await import('./notes/files.ts')).backup,
  },
  {
    name: 'share',
    summary: 'shares notes with browsers using a link and QR code',
    load: async () => (await import('./notes/share.ts')).share,
  },
  {
    name: 'status',
    summary: "shows the headless member's group and any problems",
    load: async () => (await import('./group/status.ts')).status,
  },
  {
    name: 'invite',
    summary: "prints an invite link to the headless member's group",
    load: async () => (await import('./group/status.ts')).invite,
  },
  {
    name: 'invites',
    summary: "lists or revokes the group's open invites",
    load: async () => (await import('./group/invites.ts')).invites,
  },
  {
    name: 'join',
    summary: 'joins a group using an invite link',
    load: async () => (await import('./group/joining.ts')).join,
  },
  {
    name: 'rejoin',
    summary: 'rejoins a group that continued without this member',
    load: async () => (await import('./group/joining.ts')).rejoin,
  },
  {
    name: 'remove',
    summary: 'removes laptops from the group',
    load: async () => (await import('./group/remove.ts')).remove,
  },
  {
    name: 'mine',
    summary: 'lists the laptops with your name, or says which are yours',
    load: async () => (await import('./group/mine.ts')).mine,
  },
  {
    name: 'recover',
    summary: 'continues without the other laptops',
    load: async () => (await import('./group/recover.ts')).recover,
  },
  {
    name: 'restore',
    summary: 'starts a new group from a backup',
    load: async () => (await import('./group/restore.ts')).restore,
  },
  {
    name: 'call',
    summary: 'calls any API method',
    load: async () => (await import('./call.ts')).call,
  },
  {
    name: 'check',
    summary: 'tests your own Raft, in any language',
    load: async () => (await import('./check/check.ts')).check,
  },
];
