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
