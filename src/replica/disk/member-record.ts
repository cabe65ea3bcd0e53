import { fitName } from '../../api/shared/names.ts';
import type { SessionCounter } from '../../consensus/sequences.ts';
import { isValidName } from '../../notes/text/names.ts';
import type { DataDirectory } from '../../storage/data-directory.ts';
import type { FileLayer } from '../../storage/files/file-layer.ts';
import { startSession, writeMemberFile } from '../../storage/identity/member-file.ts';
import type { MemberFile } from '../../storage/types.ts';
import type { RestoreDetector } from '../../storage/restore-detector.ts';
import { SerialQueue } from '../../system/serial-queue.ts';

const fallbackName = 'Laptop';

/** The contents of `member.json`. Writes are serialised. */
export class MemberRecord {
  /**
   * The previous run's session number. If another member has seen a later one, this directory was restored from an
   * older copy.
   */
  readonly foundSession: number;
  readonly #path: string;
  readonly #files: FileLayer;
  readonly #restoreDetector: RestoreDetector | null;
  #file: MemberFile;
  readonly #queue = new SerialQueue();

  /**
   * Starts a session. `nameIfNew` is only used for a new member. The name is always valid afterwards, because the roster
   * would reject this member's entry otherwise, and earlier releases stored `--name` unchecked.
   */
  static async open(
    { memberFilePath, files }: Pick<DataDirectory, 'memberFilePath' | 'files'>,
    nameIfNew: string,
    restoreDetector: RestoreDetector | null = null,
    labelIfMissing?: string,
  ): Promise<MemberRecord> {
    const file = await startSession(memberFilePath, fitName(nameIfNew, fallbackName), files, (found) => ({
      ...(restoreDetector?.correct(found) ?? found),
      name: isValidName(found.name) ? found.name : fitName(found.name, fallbackName),
      ...(labelIfMissing !== undefined && { label: found.label ?? fitName(labelIfMissing, fallbackName) }),
    }));
    await restoreDetector?.save(file);
    return new MemberRecord(memberFilePath, files, restoreDetector, file);
  }

  private constructor(path: string, files: FileLayer, restoreDetector: RestoreDetector | null, file: MemberFile) {
    this.#path = path;
    this.#files = files;
    this.#restoreDetector = restoreDetector;
    this.#file = file;
    this.foundSession = file.session - 1;
  }

  get file(): MemberFile {
    return this.#file;
  }

  /**
   * Resolves when the changes are durable. If `changes` is a function, it receives the contents after all earlier
   * saves.
   */
  async save(changes: Partial<MemberFile> | ((file: MemberFile) => Partial<MemberFile>)): Promise<void> {
    await this.#saved(async () => {
      const changed = typeof changes === 'function' ? changes(this.#file) : changes;
      // A new cluster needs a new session, because its log restarts the seal counter: see
      // `Witness.saveSealCounter`.
      const session = this.#file.session + (changed.cluster ? 1 : 0);
      const file = { ...this.#file, session, ...changed };
      await writeMemberFile(this.#path, file, this.#files);
      return file;
    });
  }

  /** Records that the log was sealed for the `counter`th time. */
  async sealed(counter: number): Promise<void> {
    await this.#restoreDetector?.witness.saveSealCounter(this.#file.session, counter);
  }

  /** Resolves with the new session once it is durable. */
  async startSession(): Promise<number> {
    const { session } = await this.#saved(() => startSession(this.#path, this.#file.name, this.#files));
    return session;
  }

  /** Returns the counter for numbering commands, starting with the current session. */
  sessions(): SessionCounter {
    return { first: this.#file.session, next: () => this.startSession() };
  }

  #saved(write: () => Promise<MemberFile>): Promise<MemberFile> {
    return this.#queue.run(async () => {
      this.#file = await write();
      await this.#restoreDetector?.save(this.#file);
      return this.#file;
    });
  }
}
