import type { BackupLine, Results } from '../../../src/api/contract.ts';
import { findBackupKey } from '../../../src/api/import-export/backup-key.ts';
import type { BackupProposal, Shell } from '../../../src/api/shell/shell.ts';
import { failureCode } from '../../client/failure.ts';
import type { MemberConnection } from '../../client/rpc.ts';

/** Asks the user to save a key before anything is backed up. */
export interface ProposalQuestion extends BackupProposal {
  /** True for a laptop that replaces a lost one. */
  readonly isAfterRestore: boolean;
  readonly close: (isConfirmed: boolean) => void;
}

/** Asks for the key of backups that this laptop cannot read. */
export interface KeyQuestion {
  /** Whether other backups in the folder open without it. */
  readonly maySkip: boolean;
  /** Reads the backups again, and returns whether the key has opened any. */
  readonly opens: () => Promise<boolean>;
  readonly close: (answer: 'unlocked' | 'skipped' | 'cancelled') => void;
}

/** The questions about backup keys, which `App.svelte` shows as dialogs. Methods throw MemberError. */
export class BackupKeysState {
  readonly #connection: Pick<MemberConnection, 'call'>;
  readonly #shell: Shell;
  #proposal = $state.raw<ProposalQuestion | null>(null);
  #question = $state.raw<KeyQuestion | null>(null);

  constructor(connection: Pick<MemberConnection, 'call'>, shell: Shell) {
    this.#connection = connection;
    this.#shell = shell;
  }

  get proposal(): ProposalQuestion | null {
    return this.#proposal;
  }

  get question(): KeyQuestion | null {
    return this.#question;
  }

  /** Resolves to whether the user has decided for or against encryption, rather than cancelled. */
  async offer(proposal: BackupProposal, isAfterRestore = false): Promise<boolean> {
    const isConfirmed = await new Promise<boolean>(
      (close) => (this.#proposal = { ...proposal, isAfterRestore, close }),
    );
    this.#proposal = null;
    return isConfirmed;
  }

  /** Describes a backup, and first asks for its key if necessary. Returns null if the user cancels. */
  async inspect(ticket: string): Promise<BackupLine | null> {
    const read = (): Promise<BackupLine | null> =>
      this.#connection.call('backup.inspect', { path: ticket }).catch((error: unknown) => {
        if (failureCode(error) === 'backup-locked') return null;
        throw error;
      });
    let backup = await read();
    if (backup === null) await this.#ask(false, async () => (backup = await read()) !== null);
    return backup;
  }

  /** Scans a folder, and asks for a key if any of it is locked. Returns null if the user cancels. */
  async scan(ticket: string): Promise<Results['backup.scan'] | null> {
    const read = (): Promise<Results['backup.scan']> => this.#connection.call('backup.scan', { path: ticket });
    let found = await read();
    const { locked, laptops } = found;
    if (locked === 0) return found;
    const answer = await this.#ask(laptops.length > 0, async () => (found = await read()).locked < locked);
    return answer === 'cancelled' ? null : found;
  }

  /** Tries a key on the backups that `question` is about. */
  async enter(typed: string, question: KeyQuestion): Promise<'unlocked' | 'mistyped' | 'other-key'> {
    const key = findBackupKey(typed);
    if (key === null) return 'mistyped';
    await this.#connection.call('backup.unlock', { key });
    await this.#shell.rememberBackupKey({ key });
    return (await question.opens()) ? 'unlocked' : 'other-key';
  }

  async #ask(maySkip: boolean, opens: KeyQuestion['opens']): Promise<Parameters<KeyQuestion['close']>[0]> {
    const answer = await new Promise<Parameters<KeyQuestion['close']>[0]>(
      (close) => (this.#question = { maySkip, opens, close }),
    );
    this.#question = null;
    return answer;
  }
}
