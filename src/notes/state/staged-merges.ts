import { ByteReader } from '../encoding/byte-reader.ts';
import { ByteWriter } from '../encoding/byte-writer.ts';
import { Hasher } from '../encoding/hash128.ts';
import type { Hash128 } from '../encoding/hash128.ts';
import { versionLimits } from '../stamps/draft-versions.ts';
import { draftLimits } from '../stamps/encoding.ts';
import { limits } from '../types.ts';
import type { ApplyContext, Command, NoEffectReason, NoteId } from '../types.ts';
import { isValidId } from './valid-values.ts';

export type MergeCommand = Extract<Command, { type: 'merge-note' }>;
/** `add-history` is sent in parts too. */
export type StagedPart = Pick<MergeCommand, 'note' | 'delta' | 'part' | 'parts' | 'data'>;

/** The parts of a delta received so far. See `MergeCommand`. */
export interface StagedMerge {
  readonly member: string;
  readonly note: NoteId;
  readonly delta: number;
  readonly parts: number;
  readonly received: readonly { readonly index: number; readonly data: Uint8Array }[];
}

const mergePartBytes = 256 * 1024;
/** A merge counts as abandoned once its first part is this many log entries old. */
const abandonedAfter = 100_000;

/** The merges that wait for their last part, oldest first. A member has at most one for each note. */
export class StagedMerges {
  #merges: readonly StagedMerge[] = [];

  entries(): readonly StagedMerge[] {
    return this.#merges;
  }

  /** Returns the whole delta with the log indexes of its parts, null if more parts follow, or the reason for a rejection. */
  add(
    command: StagedPart,
    { index, member }: ApplyContext,
    maxVersions: number = versionLimits.versions,
  ): { data: Uint8Array; indexes: number[] } | NoEffectReason | null {
    const { note, delta, part, parts, data } = command;
    const earlier = this.#merges.find((each) => each.member === member && each.note === note);
    this.#merges = this.#merges.filter(
      (each) => each !== earlier && index - (each.received[0]?.index ?? 0) < abandonedAfter,
    );
    const before = part !== 0 && earlier?.delta === delta && earlier.parts === parts ? earlier.received : [];
    if (part !== before.length) return 'edit-out-of-order';
    // Copy `data`, because it may be a view of a much larger buffer.
    const merge = { member, note, delta, parts, received: [...before, { index, data: new Uint8Array(data) }] };
    const refusal = faultOf(merge, maxVersions);
    if (refusal !== null) return refusal;
    if (merge.received.length === parts) return joined(merge);
    this.#merges = [...this.#merges, merge];
    while (!this.#fits()) this.#merges = this.#merges.slice(1);
    return null;
  }

  /** Adds a merge from a snapshot. Returns the reason for a rejection, or null. */
  restore(merge: StagedMerge): NoEffectReason | null {
    this.#merges = [...this.#merges, merge];
    return faultOf(merge, versionLimits.versions) ?? (this.#fits() ? null : 'too-large');
  }

  /** The delta's hash already covers the parts' bytes. */
  hashes(): Hash128[] {
    return this.#merges.map((merge) => new Hasher().bytes(headOf(new ByteWriter(), merge)).finish());
  }

  #fits(): boolean {
    const bytes = this.#merges.reduce((sum, merge) => sum + sizeOf(merge), 0);
    return this.#merges.length <= limits.stagedMerges && bytes <= limits.stagedBytes;
  }
}

/** Yields the snapshot blocks for a staged merge. See state-format.ts. */
export function* stagedBlocks(block: ByteWriter, merge: StagedMerge): Generator<Uint8Array> {
  yield headOf(block, merge);
  for (const { data } of merge.received) yield data;
}

/** Parses the output of `stagedBlocks`, receiving one block per `yield`. */
export function* parseStaged(): Generator<void, StagedMerge, Uint8Array> {
  const head = new ByteReader(yield);
  const member = head.text();
  const note = head.text();
  const delta = head.number();
  const parts = head.number(versionLimits.versions);
  const indexes: number[] = [];
  while (!head.atEnd && indexes.length < parts - 1) indexes.push(head.number());
  head.end();
  const received = [];
  for (const index of indexes) received.push({ index, data: new Uint8Array(yield) });
  return { member, note, delta, parts, received };
}

function headOf(block: ByteWriter, { member, note, delta, parts, received }: StagedMerge): Uint8Array {
  block.clear();
  block.text(member);
  block.text(note);
  for (const value of [delta, parts, ...received.map(({ index }) => index)]) block.number(value);
  return block.view();
}

/** Each version of a merge takes a part, so it may have more parts than its size requires. */
function faultOf(merge: StagedMerge, maxVersions: number): NoEffectReason | null {
  const { member, note, delta, parts, received } = merge;
  if (!isValidId(member) || !isValidId(note)) return 'bad-id';
  if (!Number.isSafeInteger(delta) || delta < 0 || !Number.isInteger(parts) || parts < received.length)
    return 'bad-command';
  const isTooLarge =
    parts > Math.max(limits.mergeParts, maxVersions) || received.some(({ data }) => data.length > mergePartBytes);
  return isTooLarge || sizeOf(merge) > draftLimits.bytes ? 'too-large' : null;
}

function sizeOf({ received }: StagedMerge): number {
  return received.reduce((sum, { data }) => sum + data.length, 0);
}

function joined({ received }: StagedMerge): { data: Uint8Array; indexes: number[] } {
  const whole = new ByteWriter();
  for (const { data } of received) whole.bytes(data);
  return { data: whole.view(), indexes: received.map(({ index }) => index) };
}
