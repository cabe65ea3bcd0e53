import { ChangeSet, Text } from '@codemirror/state';
import { applyChanges } from '../../notes/text/apply-changes.ts';
import { changesToJson, parseChanges } from '../../notes/text/change-json.ts';
import type { Edit } from '../../notes/text/rebase.ts';
import { diffText } from '../../text/text-diff.ts';
import type { AcceptedEdit, EditorId } from '../../notes/types.ts';
import { LateEdits } from './late-edits.ts';
import { isWholeNumber, isRecord } from './listed-commands.ts';
import type { PendingCommands } from './pending-commands.ts';

type LogPosition = Pick<PendingCommands, 'version' | 'lastSequence'>;

/** Late edits on their way to the log. That can take days, so they are saved in the outbox. */
export class LateLogEdits {
  readonly edits: LateEdits;
  /** The note version that `edits.base` corresponds to. */
  readonly baseVersion: number;
  /** The last version that reached the author late, and what they had typed by then. */
  #missed: { readonly version: number; readonly own: Edit };
  #sharedAt: LogPosition | null = null;

  constructor(edits: LateEdits, baseVersion: number) {
    this.edits = edits;
    this.baseVersion = baseVersion;
    this.#missed = { version: baseVersion, own: edits.own };
  }

  /** Reads the result of `toJSON`, with the record of its base (see `savedSession`). Returns null if either is missing or invalid. */
  static restore(saved: unknown, localText: Text): LateLogEdits | null {
    if (!isRecord(saved) || !isRecord(saved['late']) || !isRecord(saved['lateBase'])) return null;
    const { baseVersion, missedVersion, changes: json, continues, closeness } = saved['late'];
    const { version, text } = saved['lateBase'];
    if (!isWholeNumber(version) || version !== baseVersion || !isWholeNumber(missedVersion) || typeof text !== 'string')
      return null;
    const changes = parseChanges(json, text.length);
    if (changes === null) return null;
    const edits = new LateEdits(
      Text.of(text.split('\n')),
      { changes, continues: continues === true },
      closeness === 'same-note' || closeness === 'same-place' ? closeness : 'apart',
    );
    edits.received(diffText(applyChanges(changes, edits.base), localText));
    const late = new LateLogEdits(edits, version);
    late.missed(missedVersion);
    return late;
  }

  get isShared(): boolean {
    return this.#sharedAt !== null;
  }

  missed(version: number): void {
    this.#missed = { version: Math.max(version, this.#missed.version), own: this.edits.own };
  }

  /**
   * Called once neighbours may hold the edits in a draft. Any laptop's merge can then contain them, so later merges are
   * attributed to neither side.
   */
  shared({ version, lastSequence }: LogPosition): void {
    this.#sharedAt ??= { version, lastSequence };
  }

  /** `history` holds all edits that the log has accepted since `baseVersion`. Returns null if the author missed nothing. */
  committed(history: readonly AcceptedEdit[], self: EditorId): LateEdits | null {
    const unsharedUpTo = this.#lastUnsharedVersion(history, self);
    const isTheirs = ({ editor, sequence, version }: AcceptedEdit): boolean =>
      editor !== self && (sequence > 0 || version <= unsharedUpTo);
    if (!history.some((edit) => isTheirs(edit) && edit.version <= this.#missed.version)) return null;
    for (const edit of history)
      this.edits.ordered({ editor: edit.editor, changes: ChangeSet.fromJSON(edit.changes), isTheirs: isTheirs(edit) });
    return this.edits;
  }

  /**
   * Serialises the edits, omitting anything typed since the last rebase so that the outbox entry does not grow during
   * an outage.
   */
  toJSON(): object {
    const { version, own } = this.#missed;
    return {
      baseVersion: this.baseVersion,
      missedVersion: version,
      changes: changesToJson(own.changes),
      continues: own.continues,
      closeness: this.edits.closeness,
    };
  }

  /**
   * Returns the last log version that cannot contain a merge of the shared draft. If the log accepts the edit that was
   * in flight, it does so before any such merge.
   */
  #lastUnsharedVersion(history: readonly AcceptedEdit[], self: EditorId): number {
    if (this.#sharedAt === null) return Infinity;
    const { version, lastSequence } = this.#sharedAt;
    const sent = history.find(({ editor, sequence }) => editor === self && sequence > 0 && sequence === lastSequence);
    return Math.max(version, sent?.version ?? 0);
  }
}
