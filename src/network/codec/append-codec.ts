/**
 * A shortcut for the two frames that a busy cluster sends for each commit. It writes and reads the same bytes as the generated
 * codec, and returns null for all other frames. See "Hand-tuned parts" in docs/bench.md.
 */
import { asEventId, asLogIndex, asTerm, type Message } from '../../raft/types.ts';
import { delimitedBytes, FieldReader, FieldWriter, numberBytes } from '../../wire/fields.ts';
import { decodeEntries, encodeEntries } from './entry-codec.ts';

// The field numbers of the schema.
const frame = { raft: 1 } as const;
const envelope = { term: 1, epoch: 2, event: 3, request: 8, accepted: 9 } as const;
const request = { previousIndex: 1, previousTerm: 2, entries: 3, leaderCommit: 4, round: 5 } as const;
const accepted = { matchIndex: 1, round: 2 } as const;

export function encodeAppend(message: Message): Uint8Array | null {
  if (message.type === 'append-request' && message.nextMs === undefined) {
    const { previousIndex, previousTerm, leaderCommit, round } = message;
    const entries = encodeEntries(message.entries);
    const numbers =
      numberBytes(previousIndex) + numberBytes(previousTerm) + numberBytes(leaderCommit) + numberBytes(round);
    const fields = beginFrame(message, envelope.request, numbers + delimitedBytes(entries.length));
    fields.number(request.previousIndex, previousIndex);
    fields.number(request.previousTerm, previousTerm);
    fields.bytes(request.entries, entries);
    fields.number(request.leaderCommit, leaderCommit);
    fields.number(request.round, round);
    return fields.finish();
  }
  if (message.type !== 'append-accepted' || message.full === true || message.resting === true) return null;
  const fields = beginFrame(message, envelope.accepted, numberBytes(message.matchIndex) + numberBytes(message.round));
  fields.number(accepted.matchIndex, message.matchIndex);
  fields.number(accepted.round, message.round);
  return fields.finish();
}

function beginFrame({ term, epoch, event }: Message, body: number, bodyBytes: number): FieldWriter {
  const bytes = numberBytes(term) + numberBytes(epoch) + numberBytes(event) + delimitedBytes(bodyBytes);
  const fields = new FieldWriter(delimitedBytes(bytes));
  fields.message(frame.raft, bytes);
  fields.number(envelope.term, term);
  fields.number(envelope.epoch, epoch);
  fields.number(envelope.event, event);
  fields.message(body, bodyBytes);
  return fields;
}

/** Throws like `decodeEntries`. */
export function decodeAppend(bytes: Uint8Array): Message | null {
  const fields = new FieldReader(bytes);
  if (fields.message(frame.raft) !== bytes.length) return null;
  const term = asTerm(fields.number(envelope.term));
  const epoch = fields.number(envelope.epoch);
  const event = asEventId(fields.number(envelope.event));
  const isRequest = fields.isNext(envelope.request);
  if (fields.message(isRequest ? envelope.request : envelope.accepted) !== bytes.length) return null;
  if (!isRequest) {
    const matchIndex = asLogIndex(fields.number(accepted.matchIndex));
    const round = fields.number(accepted.round);
    fields.end(bytes.length);
    return fields.matches ? { type: 'append-accepted', term, matchIndex, round, epoch, event } : null;
  }
  const previousIndex = asLogIndex(fields.number(request.previousIndex));
  const previousTerm = asTerm(fields.number(request.previousTerm));
  const encoded = fields.bytes(request.entries);
  const leaderCommit = asLogIndex(fields.number(request.leaderCommit));
  const round = fields.number(request.round);
  fields.end(bytes.length);
  if (!fields.matches) return null;
  const entries = decodeEntries(encoded);
  return { type: 'append-request', term, previousIndex, previousTerm, entries, leaderCommit, round, epoch, event };
}
