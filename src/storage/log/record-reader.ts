import { asLogIndex, asMemberId, asSequence, asTerm } from '../../raft/types.ts';
import type {
  CommandEntry,
  Configuration,
  ConfigurationChange,
  ConfigurationEntry,
  HardState,
  LogEntry,
  LogIndex,
  MemberId,
  Sequence,
  Term,
  VoteRule,
} from '../../raft/types.ts';
import {
  changeCodes,
  commandHeaderBytes,
  demotionCodes,
  observersName,
  recordKinds,
  voteRuleNames,
} from './record-format.ts';
import type { SegmentFrame, SegmentImage } from './segment-image.ts';
import type { LogPosition } from '../types.ts';

/** Receives the records of a frame in order. Throws if a record contradicts an earlier one. */
export interface RecordReader {
  checkpoint(isReset: boolean, last: LogPosition): void;
  position(lastIndex: LogIndex): void;
  truncate(from: LogIndex): void;
  hardState(hardState: HardState): void;
  /** Receives the location of the next entry, for `readEntry`. */
  entry(image: SegmentImage, at: number, term: Term): void;
}

/** Reads the records of a frame. Throws if the frame is invalid. */
export function readRecords(image: SegmentImage, { start, end }: SegmentFrame, reader: RecordReader): void {
  const { view, bytes, members } = image;
  const index = (at: number): LogIndex => asLogIndex(view.getFloat64(at, true));
  let at = start;
  while (at < end) {
    const kind = view.getUint8(at);
    switch (kind) {
      case recordKinds.command: {
        const length = view.getUint32(at + 4, true);
        const next = at + commandHeaderBytes + length;
        if (next > end) throw new Error('a command exceeds its frame');
        memberAt(image, at + 2);
        reader.entry(image, at, asTerm(view.getFloat64(at + 8, true)));
        at = next;
        break;
      }
      case recordKinds.padding:
        if (end - at >= 8) throw new Error('a record has no kind');
        at = end;
        break;
      case recordKinds.checkpoint: {
        const last = { index: index(at + 2), term: asTerm(view.getFloat64(at + 10, true)) };
        reader.checkpoint(view.getUint8(at + 1) === 1, last);
        at += 18;
        break;
      }
      case recordKinds.position:
        reader.position(index(at + 1));
        at += 9;
        break;
      case recordKinds.truncate:
        reader.truncate(index(at + 1));
        at += 9;
        break;
      case recordKinds.hardState: {
        const vote = view.getUint16(at + 1, true);
        const votedFor = vote === 0 ? null : memberNumbered(image, vote - 1);
        const epoch = view.getFloat64(at + 3, true);
        const term = asTerm(view.getFloat64(at + 11, true));
        reader.hardState({ epoch, term, votedFor, commitIndex: index(at + 19) });
        at += 27;
        break;
      }
      case recordKinds.member: {
        const length = view.getUint16(at + 3, true);
        const id = Buffer.from(bytes.buffer, bytes.byteOffset + at + 5, length).toString('utf8');
        members.set(view.getUint16(at + 1, true), asMemberId(id));
        at += 5 + length;
        break;
      }
      case recordKinds.noOp:
        reader.entry(image, at, asTerm(view.getFloat64(at + 1, true)));
        at += 9;
        break;
      case recordKinds.configuration: {
        const { entry, next } = readConfiguration(image, at, noIndex);
        reader.entry(image, at, entry.term);
        at = next;
        break;
      }
      default:
        throw new Error(`a record has the unknown kind ${kind}`);
    }
  }
  if (at !== end) throw new Error('a record exceeds its frame');
}

/** Returns the entry at a location reported by `readRecords`. */
export function readEntry(image: SegmentImage, at: number, index: LogIndex): LogEntry {
  switch (image.view.getUint8(at)) {
    case recordKinds.command:
      return new StoredCommand(image, at, index);
    case recordKinds.noOp:
      return { kind: 'no-op', index, term: asTerm(image.view.getFloat64(at + 1, true)) };
    case recordKinds.configuration:
      return readConfiguration(image, at, index).entry;
    default:
      throw new Error(`no entry at byte ${at}`);
  }
}

/** A placeholder, because `readRecords` does not know an entry's index. */
const noIndex = asLogIndex(0);

/**
 * A view of a command within its segment's bytes. Wrapper objects for a million payloads would use more memory than the
 * payloads themselves. The fields are getters, so spreading does not copy them.
 */
class StoredCommand implements CommandEntry {
  readonly index: LogIndex;
  readonly #image: SegmentImage;
  readonly #at: number;

  constructor(image: SegmentImage, at: number, index: LogIndex) {
    this.index = index;
    this.#image = image;
    this.#at = at;
  }

  get kind(): 'command' {
    return 'command';
  }

  get term(): Term {
    return asTerm(this.#image.view.getFloat64(this.#at + 8, true));
  }

  get member(): MemberId {
    return memberAt(this.#image, this.#at + 2);
  }

  get sequence(): Sequence {
    return asSequence(this.#image.view.getFloat64(this.#at + 16, true));
  }

  get payload(): Uint8Array {
    const { buffer, byteOffset } = this.#image.bytes;
    return new Uint8Array(buffer, byteOffset + this.#at + commandHeaderBytes, this.payloadBytes);
  }

  get payloadBytes(): number {
    return this.#image.view.getUint32(this.#at + 4, true);
  }
}

function readConfiguration(
  image: SegmentImage,
  at: number,
  index: LogIndex,
): { readonly entry: ConfigurationEntry; readonly next: number } {
  const { view } = image;
  const term = asTerm(view.getFloat64(at + 1, true));
  const requestedBy = memberAt(image, at + 9);
  let next = at + 11;
  const count = (): number => {
    next += 2;
    return view.getUint16(next - 2, true);
  };
  const member = (): MemberId => {
    next += 2;
    return memberAt(image, next - 2);
  };
  const list = (): MemberId[] => Array.from({ length: count() }, member);
  const configuration = { voters: list(), learners: list(), votersOutgoing: list(), ...splitLastList(list()) };
  const changes = Array.from({ length: count() }, (): ConfigurationChange => {
    const code = view.getUint8(next);
    next += 1;
    const because = demotionCauses.find((known) => demotionCodes[known] === code);
    if (because !== undefined) return { type: 'demote', member: member(), because };
    const type = changeTypes.find((known) => changeCodes[known] === code);
    if (type === undefined) throw new Error(`a change has the unknown type ${code}`);
    const named = member();
    const isObserver = type === 'add-learner' && configuration.observers?.includes(named) === true;
    if (isObserver) return { type, member: named, isObserver };
    const chosen = voteRuleNamed(named);
    return chosen === undefined ? { type, member: named } : { type: 'set-votes', member: requestedBy, votes: chosen };
  });
  return { entry: { kind: 'configuration', index, term, configuration, changes, requestedBy }, next };
}

/** A configuration's last list holds the demoted members, the observers and the voting rule. */
function splitLastList(names: readonly MemberId[]): Pick<Configuration, 'demoted' | 'observers' | 'votes'> {
  const votes = voteRuleNamed(names.at(-1));
  const members = votes === undefined ? names : names.slice(0, -1);
  const rule = votes === undefined ? {} : { votes };
  const at = members.indexOf(observersName);
  if (at === -1) return { demoted: members, ...rule };
  return { demoted: members.slice(0, at), observers: members.slice(at + 1), ...rule };
}

function voteRuleNamed(name: MemberId | undefined): VoteRule | undefined {
  return (['keep', 'shrink'] as const).find((rule) => voteRuleNames[rule] === name);
}

function memberAt(image: SegmentImage, at: number): MemberId {
  return memberNumbered(image, image.view.getUint16(at, true));
}

function memberNumbered(image: SegmentImage, number: number): MemberId {
  const member = image.members.get(number);
  if (member === undefined) throw new Error(`member ${number} has no member record`);
  return member;
}

const changeTypes = ['create', 'recover', 'add-learner', 'promote', 'demote', 'remove'] as const;
const demotionCauses = ['resting', 'silent'] as const;
