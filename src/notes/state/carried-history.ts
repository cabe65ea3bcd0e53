/**
 * The content of an `add-history` command: the parts of a note from a backup or another epoch that edits cannot bring.
 *
 *     history = fingerprint, note version, versions, version*, names, (member, name)*, titles, title*, warnings, warning*
 *     version = precedes, atMs, durationMs, is restore, authors, (ID, startMs)*, splices, (from, to, text)*
 */
import { ByteReader } from '../encoding/byte-reader.ts';
import { ByteWriter } from '../encoding/byte-writer.ts';
import { SnapshotError } from '../encoding/snapshot-error.ts';
import { carriedVersionLimits, type CarriedVersion } from './carried-versions.ts';
import { readWarning, writeWarning } from '../stamps/warning-encoding.ts';
import { warningLimits, type MergeWarning } from '../text/merge-warnings.ts';
import { isValidTitle } from '../text/names.ts';
import { limits, type Command, type NoteId, type RosterEntry } from '../types.ts';
import { stagedParts } from './merge-commands.ts';

export type HistoryCommand = Extract<Command, { type: 'add-history' }>;

export interface CarriedHistory {
  /** The `Revisions.fingerprint` that the versions were placed in. It stops two laptops from adding the same ones. */
  readonly fingerprint: string;
  /** The version of the note's text. Only checked if a version follows the newest revision, and so depends on that text. */
  readonly noteVersion: number;
  /** Oldest first. */
  readonly versions: readonly CarriedVersion[];
  /** The names of authors who have never been members of this cluster, by `aliasOf`. Ignored from an observer. */
  readonly names: readonly Pick<RosterEntry, 'member' | 'name'>[];
  readonly formerTitles: readonly string[];
  readonly warnings: readonly MergeWarning[];
}

/** Returns the commands that add `history` to a note, all of which must be proposed in order. */
export function historyCommands(note: NoteId, history: CarriedHistory, atMs: number): HistoryCommand[] {
  return stagedParts(encodeHistory(history)).map((part) => ({ type: 'add-history', note, ...part, atMs }));
}

function encodeHistory(history: CarriedHistory): Uint8Array {
  const bytes = new ByteWriter();
  const list = <Item>(items: readonly Item[], write: (item: Item) => void): void => {
    bytes.number(items.length);
    for (const item of items) write(item);
  };
  bytes.text(history.fingerprint);
  bytes.number(history.noteVersion);
  list(history.versions, ({ precedes, atMs, durationMs, isRestore, authors, splices }) => {
    for (const value of [precedes, atMs, durationMs, Number(isRestore)]) bytes.number(value);
    list(authors, ({ id, startMs }) => {
      bytes.text(id);
      bytes.number(startMs);
    });
    list(splices, ({ from, to, insert }) => {
      bytes.number(from);
      bytes.number(to);
      bytes.text(insert);
    });
  });
  list(history.names, ({ member, name }) => {
    bytes.text(member);
    bytes.text(name);
  });
  list(history.formerTitles, (title) => bytes.text(title));
  list(history.warnings, (warning) => writeWarning(bytes, warning));
  return bytes.view();
}

/** Returns null if the data is damaged or exceeds a limit. */
export function decodeHistory(data: Uint8Array): CarriedHistory | null {
  const bytes = new ByteReader(data);
  const list = <Item>(maximum: number, read: () => Item): Item[] => Array.from({ length: bytes.number(maximum) }, read);
  try {
    const history = {
      fingerprint: bytes.text(),
      noteVersion: bytes.number(),
      versions: list(carriedVersionLimits.versions, () => ({
        precedes: bytes.number(),
        atMs: bytes.number(),
        durationMs: bytes.number(limits.revisionMs),
        isRestore: bytes.number(1) === 1,
        authors: list(limits.editors, () => ({ id: bytes.text(), startMs: bytes.number() })),
        splices: list(limits.noteLength, () => ({ from: bytes.number(), to: bytes.number(), insert: bytes.text() })),
      })),
      names: list(limits.rosterEntries, () => ({ member: bytes.text(), name: bytes.text() })),
      formerTitles: list(limits.titles, () => bytes.text()),
      warnings: list(warningLimits.joined, () => readWarning(bytes)),
    };
    bytes.end();
    return history.formerTitles.every(isValidTitle) ? history : null;
  } catch (error) {
    if (error instanceof SnapshotError) return null;
    throw error;
  }
}
