import { Text } from '@codemirror/state';
import { decodeDraftMessage, encodeDraftMessage } from '../../../src/notebook/drafts/draft-codec.ts';
import type { PeerFrame } from '../../../src/network/types.ts';
import { DraftLink } from '../../../src/sync/drafts/link.ts';
import { groupCount, type DraftEdit, type DraftMessage } from '../../../src/sync/drafts/messages.ts';
import { versionId } from '../../../src/sync/drafts/version-id.ts';
import { logWriter, type VersionVector, type Stamp } from '../../../src/notes/stamps/version-vector.ts';
import { stampWhole, type StampedNote } from '../../../src/notes/stamps/stamped-note.ts';
import { mergeCommands } from '../../../src/notes/state/merge-commands.ts';
import type { Command } from '../../../src/notes/types.ts';
import type { MemberId } from '../../../src/raft/types.ts';
import type { HostileValues } from './hostile-values.ts';

export interface AttackedNotes {
  /**
   * The note that receives every kind of attack. Any member may change any text, so it only has to be usable again
   * afterwards.
   */
  readonly target: string;
  /**
   * The note that the clients write to. It only receives version vectors that claim impossible log steps, and must lose
   * nothing.
   */
  readonly written: string;
}

/** The prefix of every line that the hostile member writes. */
export const forgedMark = 'forged ';
/** Sorts before any real member's ID, so that the others choose it as the sequencer. */
const smallestId = '1111111111';
const impossibleSteps = [2 ** 31, 2 ** 32, 2 ** 40, 2 ** 48 - 1];

/**
 * Generates a hostile member's draft messages: corrupt drafts, forged version vectors, and messages sent at the wrong
 * time.
 */
export class HostileDrafts {
  readonly #values: HostileValues;
  readonly #self: MemberId;
  readonly #notes: AttackedNotes;
  /** The latest version vector that an honest member sent for the target note. It reveals the honest writers' IDs. */
  #heard: VersionVector = new Map();
  #step = 0;

  constructor(values: HostileValues, self: MemberId, notes: AttackedNotes) {
    this.#values = values;
    this.#self = self;
    this.#notes = notes;
  }

  /** Extracts the target note's version vector from an honest member's frame. */
  heard(frame: PeerFrame): void {
    if (frame.type !== 'draft-part' || !frame.isLast) return;
    try {
      const message = decodeDraftMessage(frame.data);
      if (!('note' in message) || message.note !== this.#notes.target) return;
      if (message.type === 'step') this.#heard = new Map(this.#heard).set(message.writer, message.step);
      const version = message.type === 'version' ? new DraftLink().unpack(message.note, message)?.note : null;
      this.#heard = version?.vector ?? this.#heard;
    } catch {
      // The last part of a multi-part message cannot be decoded on its own.
    }
  }

  /**
   * Returns the frames for one attack on `victim`, sometimes preceded by a role change. An undecodable frame closes the
   * stream.
   */
  next(victim: MemberId, mayBeUnreadable: boolean): PeerFrame[] {
    const values = this.#values;
    const role = values.one<DraftMessage>([
      { type: 'led' },
      { type: 'apart', sequencer: values.one([this.#self, smallestId]), hops: values.number(0), parent: null },
      { type: 'apart', sequencer: victim, hops: 1, parent: victim },
    ]);
    const attack = this.#message(victim);
    const bytes = encodeDraftMessage(attack);
    const mayDamage = !('note' in attack) || attack.note !== this.#notes.written;
    const parts = [encodeDraftMessage(role), mayDamage && values.random() < 0.02 ? values.damaged(bytes) : bytes];
    // Change roles rarely, because the victim only accepts this member as its sequencer or neighbour if the role is
    // stable.
    const sent = parts.slice(values.random() < 0.2 ? 0 : 1).filter((data) => mayBeUnreadable || isReadable(data));
    return sent.map((data) => ({ type: 'draft-part', data, isLast: true }));
  }

  /** Returns a command that commits a forged draft. */
  command(): Command {
    const values = this.#values;
    const options = { onlyIfCovers: values.random() < 0.5, atMs: values.number(Date.now()) };
    const command = mergeCommands(this.#notes.target, this.#version(), null, options)[0]!;
    return values.one([command, { ...command, data: values.damaged(command.data) }, { ...command, parts: 2 }]);
  }

  #message(victim: MemberId): DraftMessage {
    const values = this.#values;
    const { target: note, written } = this.#notes;
    const id = values.one([versionId(this.#heard), '0'.repeat(16)]);
    const edit: DraftEdit = {
      base: id,
      editor: values.one([this.#self, victim]),
      sequence: values.number(1),
      changes: values.one([[[0, 'x']], [values.number(1), [values.number(0), values.text()]]]),
      continues: values.random() < 0.5,
      atMs: values.number(Date.now()),
    };
    const version = (of: string, draft: StampedNote): Extract<DraftMessage, { type: 'version' }> => ({
      type: 'version',
      note: of,
      ...new DraftLink().pack(of, { note: draft, findings: [] }),
      hops: values.one([0, 0, 0, 2 ** 32 - 1]),
      follows: values.one([null, id]),
    });
    const whole = version(note, this.#version());
    return values.one<DraftMessage>([
      whole,
      { ...whole, bytes: values.damaged(whole.bytes) },
      { ...whole, base: id },
      version(written, this.#versionAt({ writer: logWriter(0), step: values.one(impossibleSteps) })),
      { type: 'want', note, isWhole: true },
      { type: 'edit', note, sequencer: victim, hops: 0, ...edit },
      { type: 'step', note, ...edit, ...this.#falseStamp() },
      { type: 'saved', note, id, members: [this.#self, victim, smallestId] },
      { type: 'summary', hashes: Array.from({ length: values.one([0, 1, groupCount]) }, () => values.below(2 ** 32)) },
      { type: 'list', groups: [values.below(groupCount)], notes: [{ note, id }] },
    ]);
  }

  /** Returns a version of the target that claims to have seen steps that may not exist. */
  #version(): StampedNote {
    const { writer, step } = this.#falseStamp();
    const version = this.#versionAt({ writer: 'mallory', step: (this.#step += 1) });
    return { ...version, vector: new Map([...this.#heard, [writer, step], ...version.vector]) };
  }

  #versionAt(stamp: Stamp): StampedNote {
    return stampWhole(
      'Forged',
      Text.of(
        this.#values
          .text()
          .split('\n')
          .map((line) => forgedMark + line),
      ),
      stamp,
    );
  }

  /** Returns a stamp for a step that has not happened yet, attributed to the log, an honest writer or this member. */
  #falseStamp(): Stamp {
    const values = this.#values;
    const writer = values.one([...this.#heard.keys(), logWriter(0), logWriter(1), 'mallory']);
    return { writer, step: values.one([(this.#heard.get(writer) ?? 0) + 1 + values.below(9), ...impossibleSteps]) };
  }
}

function isReadable(bytes: Uint8Array): boolean {
  try {
    decodeDraftMessage(bytes);
    return true;
  } catch {
    return false;
  }
}
