import { ByteReader } from '../../notes/encoding/byte-reader.ts';
import { ByteWriter } from '../../notes/encoding/byte-writer.ts';
import { SnapshotError } from '../../notes/encoding/snapshot-error.ts';
import { decodeDraft, draftLimits, encodeDraft } from '../../notes/stamps/encoding.ts';
import {
  readFindings,
  writeFindings,
  type MergeFinding,
  type VersionWithFindings,
} from '../../notes/stamps/findings.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import type { NoteId } from '../../notes/types.ts';
import { encodeDelta, applyDelta } from './byte-delta.ts';
import type { VersionId } from './messages.ts';
import { versionId } from './version-id.ts';

/**
 * The payload of a `version` message. The findings come from the merge that produced the version.
 *
 *     bytes = findings, the draft or a delta against `base`
 */
interface PackedVersion {
  readonly base: VersionId | null;
  readonly bytes: Uint8Array;
}

const rememberedNotes = 8;
const rememberedBytes = 8 * 1024 * 1024;
/** Summaries are rate-limited, because answering one scans every note. */
const summariesPerSecond = 5;
/** Cached, because every child is sent the same version. */
const encodings = new WeakMap<StampedNote, Uint8Array>();

/** The connection to one neighbour. Each version is sent as a delta against the previous one in the same direction. */
export class DraftLink {
  readonly #sent = new LastVersions();
  readonly #received = new LastVersions();
  #summaries = { second: 0, count: 0 };

  /** Applies the rate limit to an incoming summary. Returns false if the neighbour has exceeded it. */
  takesSummary(nowMs: number): boolean {
    const second = Math.floor(nowMs / 1_000);
    this.#summaries = { second, count: second === this.#summaries.second ? this.#summaries.count + 1 : 1 };
    return this.#summaries.count <= summariesPerSecond;
  }

  /** Sends the note's next version in full, because the neighbour has missed one. */
  startOver(note: NoteId): void {
    this.#sent.delete(note);
  }

  pack(note: NoteId, { note: version, findings }: VersionWithFindings): PackedVersion {
    const base = this.#sent.get(note);
    const whole = encodings.getOrInsertComputed(version, () => encodeDraft(version));
    this.#sent.set(note, { id: versionId(version.vector), bytes: whole });
    const bytes = new ByteWriter();
    writeFindings(bytes, findings);
    bytes.bytes(base === undefined ? whole : encodeDelta(whole, base.bytes));
    return { base: base?.id ?? null, bytes: bytes.view().slice() };
  }

  /** Returns null if the bytes are damaged, or their base is not known. */
  unpack(note: NoteId, packed: PackedVersion): VersionWithFindings | null {
    const base = packed.base === null ? undefined : this.#received.get(note);
    const start = packed.base === (base?.id ?? null) ? splitFindings(packed.bytes) : null;
    if (start === null) return null;
    const bytes = base === undefined ? start.rest : applyDelta(base.bytes, start.rest, draftLimits.bytes);
    const version = bytes === null ? null : decodeDraft(bytes);
    if (bytes === null || version === null) return null;
    this.#received.set(note, { id: versionId(version.vector), bytes });
    return { note: version, findings: start.findings };
  }
}

function splitFindings(packed: Uint8Array): { findings: MergeFinding[]; rest: Uint8Array } | null {
  const bytes = new ByteReader(packed);
  try {
    return { findings: readFindings(bytes), rest: packed.subarray(bytes.position) };
  } catch (error) {
    if (error instanceof SnapshotError) return null;
    throw error;
  }
}

interface LastVersion {
  readonly id: VersionId;
  readonly bytes: Uint8Array;
}

class LastVersions {
  readonly #versions = new Map<NoteId, LastVersion>();

  get(note: NoteId): LastVersion | undefined {
    return this.#versions.get(note);
  }

  delete(note: NoteId): void {
    this.#versions.delete(note);
  }

  set(note: NoteId, version: LastVersion): void {
    this.#versions.delete(note);
    this.#versions.set(note, version);
    let size = 0;
    for (const [i, [each, { bytes }]] of [...this.#versions].reverse().entries()) {
      size += bytes.length;
      if (i >= rememberedNotes || size > rememberedBytes) this.#versions.delete(each);
    }
  }
}
