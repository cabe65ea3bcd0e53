import type { ByteReader } from '../encoding/byte-reader.ts';
import type { ByteWriter } from '../encoding/byte-writer.ts';
import type { EditorId } from '../types.ts';
import type { LineId } from './lines.ts';
import { stampedLinesOf, type StampedNote } from './stamped-note.ts';

/** A merged line that someone should check, because it has a conflict or its meaning may have changed. */
export interface MergeFinding {
  readonly kind: 'two-versions' | 'warning';
  readonly line: LineId;
  /** The known authors of the merged changes, at most two. */
  readonly editors: readonly EditorId[];
}

export interface VersionWithFindings {
  readonly note: StampedNote;
  readonly findings: readonly MergeFinding[];
}

/** The limit for each kind of finding in one merge. */
export const maxFindingsPerKind = 16;

export function findingsAbout(findings: readonly MergeFinding[], member: EditorId): MergeFinding[] {
  return findings.filter(({ editors }) => editors.includes(member));
}

/** Returns the newest findings whose authors have not all been notified, listing only the remaining authors. */
export function unreportedFindings(
  findings: readonly MergeFinding[],
  isTold: (editor: EditorId) => boolean,
): MergeFinding[] {
  return findings
    .map((each) => ({ ...each, editors: each.editors.filter((editor) => !isTold(editor)) }))
    .filter(({ editors }) => editors.length > 0)
    .slice(-2 * maxFindingsPerKind);
}

/** Summarises a merge's findings. `warningAt` is the start of the first line with a warning. */
export function summarize(
  findings: readonly MergeFinding[],
  note: StampedNote,
): { readonly hasConflict: boolean; readonly warningAt: number | null } {
  const flagged = new Set(findings.filter(({ kind }) => kind === 'warning').map(({ line }) => line));
  const index = flagged.size === 0 ? -1 : stampedLinesOf(note).findIndex(({ id }) => flagged.has(id));
  return {
    hasConflict: findings.some(({ kind }) => kind === 'two-versions'),
    warningAt: index < 0 ? null : note.text.line(index + 1).from,
  };
}

/** Writes `count, (is a warning, line, count, editor*)*`. */
export function writeFindings(bytes: ByteWriter, findings: readonly MergeFinding[]): void {
  bytes.number(findings.length);
  for (const { kind, line, editors } of findings) {
    for (const each of [Number(kind === 'warning'), line, editors.length]) bytes.number(each);
    for (const editor of editors) bytes.text(editor);
  }
}

/** Throws a `SnapshotError` if the bytes are damaged. */
export function readFindings(bytes: ByteReader): MergeFinding[] {
  const list = <Item>(limit: number, read: () => Item): Item[] => Array.from({ length: bytes.number(limit) }, read);
  return list<MergeFinding>(2 * maxFindingsPerKind, () => ({
    kind: bytes.number(1) === 1 ? 'warning' : 'two-versions',
    line: bytes.number(),
    editors: list(2, () => bytes.text()),
  }));
}
