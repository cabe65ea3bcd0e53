/** The recording file format: gzipped JSON Lines, with a header followed by one `TraceLine` per row. */
import * as z from 'zod/mini';
import { tracedEntries, tracedMessageKinds } from '../../../../src/api/cluster/trace.ts';
import type { RecordedLine } from './cluster-state.ts';
import { maxLaptops, maxLines, Recording } from './recording.ts';

export interface SavedRecording {
  readonly recording: Recording;
  /** The time at which it was saved, in milliseconds since 1970. */
  readonly endMs: number;
}

/** A later release saved the recording. */
export class NewerRecordingError extends Error {}

const formatVersion = 1;
const format = `raftpad-recording-${formatVersion}`;
/** A small file can expand to gigabytes. In characters. */
const maxLength = 40_000_000;
const maxRowLength = 40_000;
const maxPauses = 200;
/** The browser inflates each chunk in one go, by a factor of up to a thousand. */
const pieceBytes = 8_192;

export function encodeRecording({ recording, endMs }: SavedRecording): Promise<ArrayBuffer> {
  const { lines } = recording.replay;
  // Earlier releases ignore a new field of the header, but would reject a new kind of row.
  const unwatchedMs = lines.filter(isUnwatched).map(({ atMs }) => atMs);
  const header = { format, endMs, laptops: [...recording.names], unwatchedMs: unwatchedMs.slice(-maxPauses) };
  // Short IDs halve the size, and other people need not know the real ones.
  const aliases = new Map<unknown, string>(header.laptops.map(([id], number) => [id, `m${number}`]));
  const events = lines.filter((line) => !isUnwatched(line)).map(({ member, atMs, event }) => ({ member, atMs, event }));
  const rows = [header, ...events].map(
    (row) => `${JSON.stringify(row, (_, value: unknown) => aliases.get(value) ?? value)}\n`,
  );
  return new Response(new Blob([rows.join('')]).stream().pipeThrough(new CompressionStream('gzip'))).arrayBuffer();
}

/** Rejects if the recording is invalid, incomplete or exceeds the limits. */
export async function decodeRecording(bytes: ArrayBuffer): Promise<SavedRecording> {
  let header: z.output<typeof headerSchema> | undefined;
  const lines: RecordedLine[] = [];
  for await (const rows of rowsOf(bytes)) {
    for (const row of rows) {
      if (header === undefined) header = readHeader(JSON.parse(row));
      else if (lines.push(lineSchema.parse(JSON.parse(row))) > maxLines) throw new Error('Too many events.');
    }
  }
  if (header === undefined || lines.length === 0) throw new Error('The recording is empty.');
  const member = header.laptops[0]?.[0] ?? '';
  for (const atMs of header.unwatchedMs ?? []) lines.push({ member, atMs, event: { type: 'unwatched' } });
  const recording = new Recording(header.laptops, lines);
  return { recording, endMs: Math.max(header.endMs, recording.replay.lastMs) };
}

const isUnwatched = ({ event }: RecordedLine): boolean => event.type === 'unwatched';

function readHeader(json: unknown): z.output<typeof headerSchema> {
  const stated = z.object({ format: z.string() }).parse(json).format;
  if (Number(/^raftpad-recording-(\d+)$/.exec(stated)?.[1]) > formatVersion) throw new NewerRecordingError(stated);
  return headerSchema.parse(json);
}

async function* rowsOf(bytes: ArrayBuffer): AsyncGenerator<string[]> {
  let offset = 0;
  const pieces = new ReadableStream<Uint8Array<ArrayBuffer>>({
    pull(controller) {
      if (offset >= bytes.byteLength) return controller.close();
      controller.enqueue(new Uint8Array(bytes.slice(offset, (offset += pieceBytes))));
    },
  });
  const reader = pieces.pipeThrough(new DecompressionStream('gzip')).pipeThrough(new TextDecoderStream()).getReader();
  let length = 0;
  let rest = '';
  for (let read = await reader.read(); !read.done; read = await reader.read()) {
    length += read.value.length;
    const rows = (rest + read.value).split('\n');
    if (length > maxLength || rows.some((row) => row.length > maxRowLength))
      throw new Error('The recording is too large.');
    rest = rows.pop() ?? '';
    yield rows;
  }
  if (rest !== '') throw new Error('The recording is incomplete.');
}

const whole = z.int().check(z.gte(0));
const time = z.number().check(z.gte(0), z.lte(Date.UTC(3000, 0)));
const text = z.string().check(z.maxLength(200));
const ids = z.array(text).check(z.maxLength(256));
const group = { voters: ids, votersOutgoing: ids, learners: ids };
const role = {
  role: z.enum(['follower', 'pre-candidate', 'candidate', 'leader']),
  term: whole,
  leader: z.nullable(text),
};
const entries = { from: whole, to: whole, term: whole, kind: z.enum(['command', 'no-op', 'configuration']) };
const indexes = { commitIndex: whole, lastIndex: whole, durableIndex: whole, snapshotIndex: whole };
const log = z.array(z.object(entries)).check(z.maxLength(tracedEntries));

const headerSchema = z.object({
  format: z.literal(format),
  endMs: time,
  laptops: z.array(z.tuple([text, text])).check(z.minLength(1), z.maxLength(maxLaptops)),
  unwatchedMs: z.optional(z.array(time).check(z.maxLength(maxPauses))),
});

const lineSchema = z.object({
  member: text,
  atMs: time,
  event: z.discriminatedUnion('type', [
    z.object({ type: z.literal('state'), ...role, votedFor: z.nullable(text), ...indexes, log, ...group }),
    z.object({ type: z.literal('lost') }),
    z.object({ type: z.literal('role'), ...role }),
    z.object({ type: z.literal('vote'), term: whole, candidate: text, granted: z.boolean(), isPreVote: z.boolean() }),
    z.object({ type: z.literal('heartbeat'), term: whole }),
    z.object({
      type: z.literal('sent'),
      id: whole,
      to: text,
      kind: z.enum(tracedMessageKinds),
      term: whole,
      index: whole,
    }),
    z.object({ type: z.literal('received'), id: whole, from: text }),
    z.object({ type: z.literal('appended'), ...entries }),
    z.object({ type: z.literal('truncated'), from: whole }),
    z.object({ type: z.literal('stored'), index: whole, tookMs: time }),
    z.object({ type: z.enum(['committed', 'snapshot-taken', 'snapshot-installed']), index: whole }),
    z.object({ type: z.literal('group'), index: whole, ...group }),
    z.object({ type: z.literal('transfer'), to: text }),
    z.object({ type: z.literal('snapshot-sent'), index: whole, to: text }),
    z.object({ type: z.literal('stepped-down'), reason: z.enum(['disk-stalled', 'no-quorum', 'removed']) }),
  ]),
});
