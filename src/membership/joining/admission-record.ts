import { memberId } from '../../network/codec/entry-codec.ts';
import { decodeAdmissions, encodeAdmissions } from '../../network/codec/frame-codec.ts';
import type { SignedAdmission } from '../../network/types.ts';
import { ownRegisters } from '../../notes/state/registers.ts';
import type { SparedNote } from '../../notes/types.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { MemberId } from '../../raft/types.ts';
import { required } from '../../wire/checks.ts';
import { raftpad } from '../../wire/generated/raftpad.js';
import type { NotesConsensus } from '../../replica/raft/notes-consensus.ts';
import { SerialQueue } from '../../system/serial-queue.ts';

/** Each list holds the latest entry per laptop, oldest first. */
export interface RecordedAdmissions {
  /** See signed-admissions.ts. */
  readonly signed: readonly SignedAdmission[];
  /** See guests.ts. */
  readonly guests: readonly Guest[];
  /** See removals.ts. */
  readonly removals: readonly string[];
  /** See rejoin-record.ts for this field and the next two. */
  readonly mergedEpochs: readonly MergedEpoch[];
  readonly carriedRemovals: readonly CarriedRemoval[];
  /** Only added by release 0.10. A note now records this itself. */
  readonly sparedNotes: readonly SparedNote[];
}

/** How much of an abandoned epoch's log has been merged. */
export interface MergedEpoch {
  readonly epoch: number;
  /** The highest commit index of the merged logs. */
  readonly index: number;
  /** With `lastIndex`, the last entry of the most up-to-date merged log, committed or not. Both are 0 if it is unknown. */
  readonly lastTerm: number;
  readonly lastIndex: number;
}

/** A laptop that was removed in an abandoned epoch. */
export interface CarriedRemoval {
  readonly epoch: number;
  readonly member: MemberId;
  /** The rejoining laptop that proposed the removal. Only set while it awaits confirmation. */
  readonly proposedBy?: MemberId;
}

export interface Guest {
  readonly member: MemberId;
  readonly invite: string;
  /** False if the admission is in progress or was interrupted. */
  readonly hasJoined: boolean;
  /** Recorded here as well as in the configuration, so that a repair or recovery cannot give the guest a vote. */
  readonly isObserver?: true;
  /** The other room invites that this laptop has used, oldest first. */
  readonly usedInvites: readonly string[];
}

type RecordEdit = (before: RecordedAdmissions) => RecordedAdmissions;

const name = ownRegisters.admissions;
const empty: RecordedAdmissions = {
  signed: [],
  guests: [],
  removals: [],
  mergedEpochs: [],
  carriedRemovals: [],
  sparedNotes: [],
};
const writeTimeoutMs = 15_000;

/** The register that records how each laptop was admitted, and which ones were removed. */
export class AdmissionRecord {
  readonly #notes: Pick<NotesState, 'register'>;
  readonly #consensus: Pick<NotesConsensus, 'run'>;
  readonly #writes = new SerialQueue();
  readonly #waiting: RecordEdit[] = [];
  #nextWrite: Promise<void> | null = null;
  #decoded: { readonly bytes: Uint8Array | null; readonly record: RecordedAdmissions } = { bytes: null, record: empty };

  constructor(notes: Pick<NotesState, 'register'>, consensus: Pick<NotesConsensus, 'run'>) {
    this.#notes = notes;
    this.#consensus = consensus;
  }

  read(): RecordedAdmissions {
    const bytes = this.#notes.register(name);
    if (bytes !== this.#decoded.bytes) this.#decoded = { bytes, record: admissionsIn(this.#notes) };
    return this.#decoded.record;
  }

  /**
   * Resolves when the edit is committed. Each write contains the whole record, so edits that arrive during one are
   * batched into the next.
   *
   * @throws ApiError
   */
  change(edit: RecordEdit): Promise<void> {
    this.#waiting.push(edit);
    this.#nextWrite ??= this.#writes.run(() => {
      this.#nextWrite = null;
      return this.#write(this.#waiting.splice(0));
    });
    return this.#nextWrite;
  }

  async #write(edits: readonly RecordEdit[]): Promise<void> {
    // Retry if another member writes concurrently.
    for (let isDone = false; !isDone;) {
      const value = encode(edits.reduce((record, edit) => edit(record), this.read()));
      const command = { type: 'compare-and-set-register', name, expected: this.#notes.register(name), value } as const;
      const { outcome } = await this.#consensus.run(command, 'The admission', writeTimeoutMs);
      isDone = outcome.type !== 'no-effect' || outcome.reason !== 'not-equal';
    }
  }
}

/** Reads the record of any state, such as an archived one. */
export function admissionsIn(notes: Pick<NotesState, 'register'>): RecordedAdmissions {
  const bytes = notes.register(name);
  return bytes === null ? empty : decode(bytes);
}

function encode({
  signed,
  guests,
  removals,
  mergedEpochs,
  carriedRemovals,
  sparedNotes,
}: RecordedAdmissions): Uint8Array {
  const wire = guests.map((guest) => ({
    ...guest,
    invite: Buffer.from(guest.invite, 'hex'),
    usedInvites: guest.usedInvites.map((invite) => Buffer.from(invite, 'hex')),
  }));
  // Concatenating two protobuf messages merges their fields.
  return Buffer.concat([
    encodeAdmissions(signed),
    raftpad.SignedAdmissions.encode({
      admissions: [],
      guests: wire,
      removals: [...removals],
      mergedEpochs: [...mergedEpochs],
      carriedRemovals: [...carriedRemovals],
      sparedNotes: [...sparedNotes],
    }),
  ]);
}

function decode(bytes: Uint8Array): RecordedAdmissions {
  try {
    const wire = raftpad.SignedAdmissions.decode(bytes);
    const guests = wire.guests.map(({ member, invite, hasJoined, isObserver, usedInvites }) => ({
      member: memberId(member, 'guest.member'),
      invite: required(invite, 'guest.invite').toHex(),
      hasJoined: hasJoined === true,
      usedInvites: usedInvites.map((used) => used.toHex()),
      ...(isObserver === true ? { isObserver } : {}),
    }));
    const mergedEpochs = wire.mergedEpochs.map(({ epoch = 0, index = 0, lastTerm = 0, lastIndex = 0 }) => ({
      epoch,
      index,
      lastTerm,
      lastIndex,
    }));
    const carriedRemovals = wire.carriedRemovals.map(({ epoch = 0, member, proposedBy }) => ({
      epoch,
      member: memberId(member, 'removal.member'),
      ...(proposedBy !== undefined && { proposedBy: memberId(proposedBy, 'removal.proposedBy') }),
    }));
    const sparedNotes = wire.sparedNotes.map(({ epoch = 0, note = '', erasedBy = '' }) => ({ epoch, note, erasedBy }));
    const { removals } = wire;
    return { signed: decodeAdmissions(bytes), guests, removals, mergedEpochs, carriedRemovals, sparedNotes };
  } catch {
    return empty; // any member can write to a register
  }
}
