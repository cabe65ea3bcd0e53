/** Validates a program's answer and fills in defaults for the optional parts. */
import { z } from 'zod';
import { checkStages, runLimits, type CheckedState, type CheckStage } from '../../api/checked-run/checked-run.ts';
import {
  hasSnapshots,
  ProgramError,
  ProtocolLimitError,
  type AppliedItem,
  type ProgramResponse,
  type ProgramEvent,
  type RpcMessage,
} from './protocol.ts';
import { reportedStore } from './reported-store.ts';

// Each schema's error message completes the sentence "… must be".
const between = (min: number, error: string) => z.int({ error }).min(min).max(runLimits.number);
const whole = between(0, 'a whole number from 0');
const trueOrFalse = z.boolean({ error: 'true or false' });
const vote = between(-1, 'the number of a server, or null').nullish();
const object = <Shape extends z.ZodRawShape>(shape: Shape) => z.looseObject(shape, { error: 'an object' });

/** Go writes an empty list as null. */
const list = <Item extends z.ZodType>(item: Item, maxLength: number) =>
  z
    .array(item, { error: 'a list' })
    .max(maxLength, { error: `a list of at most ${maxLength} items` })
    .nullish()
    .transform((items) => items ?? []);

const command = z
  .string({ error: 'the text of a command, or null for a no-op' })
  .max(runLimits.commandLength, { error: `a text of at most ${runLimits.commandLength} characters` })
  .nullable()
  .default(null);
const entry = object({ term: between(1, 'a term from 1 (leave out a dummy entry)'), command });
const entries = list(entry, runLimits.entries);

const index = between(-1, 'an index').nullable();
const indexes = z
  .union([z.array(index), z.record(z.string(), index)], { error: 'a list or an object with an index for each server' })
  .nullish();

const snapshotEnd = { lastIncludedIndex: whole, lastIncludedTerm: whole };
const wantedData = 'a text with the contents of the state machine';
const data = z.string({ error: wantedData });

const voteRequest = z.object({
  to: whole,
  rpc: z.literal('RequestVote'),
  args: object({ term: whole, candidateId: whole, lastLogIndex: whole, lastLogTerm: whole }),
});
const appendRequest = z.object({
  to: whole,
  rpc: z.literal('AppendEntries'),
  args: object({ term: whole, leaderId: whole, prevLogIndex: whole, prevLogTerm: whole, entries, leaderCommit: whole }),
});
const installRequest = z.object({
  to: whole,
  rpc: z.literal('InstallSnapshot'),
  args: object({ term: whole, leaderId: whole, ...snapshotEnd, data }),
});

const stateFields = {
  role: z.enum(['follower', 'candidate', 'leader'], { error: '"follower", "candidate" or "leader"' }),
  currentTerm: whole,
  votedFor: vote,
  log: entries,
  commitIndex: whole,
  nextIndex: indexes,
  matchIndex: indexes,
};
const savedFields = {
  currentTerm: whole.optional(),
  votedFor: vote,
  log: z.array(entry, { error: 'a list' }).nullish(),
};
const appliedFields = { index: between(1, 'an index from 1'), command };
const maxRequests = runLimits.messagesPerStep - 1;

/** The basic stages ignore the later stages' fields, so that unfinished work on a later stage cannot fail them. */
const basicAnswer = z.object({
  state: z.object(stateFields, { error: 'an object' }),
  save: object(savedFields).nullish(),
  send: list(
    z.discriminatedUnion('rpc', [voteRequest, appendRequest], { error: '"RequestVote" or "AppendEntries"' }),
    maxRequests,
  ),
  apply: list(z.object(appliedFields, { error: 'an object' }), runLimits.entries),
  resetElectionTimer: trueOrFalse.nullish(),
});

/** A snapshot that ends at index 0 means "no snapshot", so it needs no data. */
const savedSnapshot = object({ ...snapshotEnd, data: data.nullish() }).refine(
  (snapshot) => snapshot.lastIncludedIndex === 0 || typeof snapshot.data === 'string',
  { path: ['data'], error: wantedData },
);
const responseValue = z.string({ error: 'the text of the key' }).max(runLimits.textLength).nullish();

const laterAnswer = basicAnswer.extend({
  state: z.object(
    { ...stateFields, snapshot: z.object(snapshotEnd, { error: 'an object' }).nullish() },
    { error: 'an object' },
  ),
  save: object({ ...savedFields, snapshot: savedSnapshot.nullish() }).nullish(),
  send: list(
    z.discriminatedUnion('rpc', [voteRequest, appendRequest, installRequest], {
      error: '"RequestVote", "AppendEntries" or "InstallSnapshot"',
    }),
    maxRequests,
  ),
  apply: list(z.object({ ...appliedFields, data: data.nullish() }, { error: 'an object' }), runLimits.entries),
  respond: list(object({ client: whole, number: whole, value: responseValue }), runLimits.entries),
});

type AnswerFields = z.infer<typeof laterAnswer>;

const envelope = z.object(
  { error: z.unknown().optional(), reply: z.unknown().optional(), stages: z.unknown().optional() },
  { error: 'an object' },
);
const voteReply = z.object({ reply: object({ term: whole, voteGranted: trueOrFalse }) });
const appendReply = z.object({ reply: object({ term: whole, success: trueOrFalse }) });
const installReply = z.object({ reply: object({ term: whole }) });

const rpcsOfExtensions = /pre.?vote|timeout.?now|read.?index|forward|chunk/i;

/** Throws a `ProgramError` that names the invalid field. */
export function parseResponse(
  line: unknown,
  event: ProgramEvent,
  { ids: servers, stage }: { readonly ids: readonly number[]; readonly stage: CheckStage },
): ProgramResponse {
  const { error, reply = null, stages } = parse(envelope, line);
  if (error) throw new ProgramError(`Your program failed: ${lastLine(error)}`);
  const fields: AnswerFields = hasSnapshots(stage)
    ? parse(laterAnswer, line)
    : { ...parse(basicAnswer, line), respond: [] };
  const { save, send, apply, respond, resetElectionTimer } = fields;
  const state = stateOf(fields.state, servers);

  const stray = send.find(({ to }) => to >= servers.length || to === event.me);
  if (stray !== undefined) throw wrongField('"to" in send', `another of the ${servers.length} servers`, stray.to);

  // Sort the requests, because Go and Rust iterate over maps in random order and a seed must always produce the same
  // run.
  const requests = send.sort((a, b) => a.to - b.to).map((each) => ({ to: each.to, message: requestOf(each) }));
  respond.sort((a, b) => a.client - b.client);
  return {
    state,
    save: save ?? null,
    sent: reply === null ? requests : [replyTo(event, line, stage), ...requests],
    applied: apply.map(appliedItemOf),
    responded: respond.map(({ client, number, value }) => ({ client, number, value: value ?? '' })),
    store: stage === 'clients' ? reportedStore(line) : null,
    resetsTimer: resetElectionTimer ?? false,
    announcedStages: Array.isArray(stages) ? checkStages.filter((each) => stages.includes(each)) : [],
  };
}

function stateOf({ snapshot, ...state }: AnswerFields['state'], servers: readonly number[]): CheckedState {
  const votedFor = voteOf(state.votedFor);
  if (votedFor !== null && votedFor >= servers.length)
    throw wrongField('state.votedFor', `a server below ${servers.length}`, votedFor);
  const maxIndex = runLimits.entries - state.log.length;
  if (snapshot && snapshot.lastIncludedIndex > maxIndex)
    throw wrongField('state.snapshot.lastIncludedIndex', `at most ${maxIndex}`, snapshot.lastIncludedIndex);
  return {
    ...state,
    votedFor,
    nextIndex: byServer(state.nextIndex, servers),
    matchIndex: byServer(state.matchIndex, servers),
    ...(snapshot && snapshot.lastIncludedIndex > 0 && { snapshot }),
  };
}

function appliedItemOf({ index, command, data }: AnswerFields['apply'][number]): AppliedItem {
  return command === null && typeof data === 'string' ? { index, command, isSnapshot: true, data } : { index, command };
}

/** Both null and -1 mean no vote. */
export function voteOf(votedFor: number | null | undefined): number | null {
  return votedFor === undefined || votedFor === -1 ? null : votedFor;
}

function requestOf({ rpc, args }: AnswerFields['send'][number]): RpcMessage {
  return { event: rpc, args } as RpcMessage;
}

function replyTo(event: ProgramEvent, line: unknown, stage: CheckStage): { to: number; message: RpcMessage } {
  if (event.event === 'RequestVote')
    return { to: event.from, message: { event: 'RequestVoteReply', args: event.args, ...parse(voteReply, line) } };
  if (event.event === 'AppendEntries')
    return { to: event.from, message: { event: 'AppendEntriesReply', args: event.args, ...parse(appendReply, line) } };
  if (event.event === 'InstallSnapshot')
    return {
      to: event.from,
      message: { event: 'InstallSnapshotReply', args: event.args, ...parse(installReply, line) },
    };
  const requests = hasSnapshots(stage)
    ? 'RequestVote, AppendEntries and InstallSnapshot'
    : 'RequestVote and AppendEntries';
  throw new ProgramError(`The answer to ${event.event} has a reply. Only ${requests} take one.`);
}

/** A list of the wrong length cannot be matched up with the servers, so it is treated as not reported. */
function byServer(given: z.infer<typeof indexes>, servers: readonly number[]): (number | null)[] | undefined {
  if (given === null || given === undefined || (Array.isArray(given) && given.length !== servers.length))
    return undefined;
  const byKey: Readonly<Record<number, number | null>> = given;
  return servers.map((server) => {
    const value = byKey[server] ?? -1;
    return value < 0 ? null : value;
  });
}

function parse<Schema extends z.ZodType>(schema: Schema, line: unknown): z.infer<Schema> {
  const result = schema.safeParse(line);
  if (result.success) return result.data;
  const { path = [], message = 'valid', code } = result.error.issues[0] ?? {};
  const given = path.reduce<unknown>((value, key) => (value as Record<PropertyKey, unknown> | null)?.[key], line);
  const error = wrongField(z.core.toDotPath(path), message, given);
  const isLongCommand = code === 'too_big' && path.at(-1) === 'command';
  const isExtension = path.at(-1) === 'rpc' && typeof given === 'string' && rpcsOfExtensions.test(given);
  throw isLongCommand || isExtension ? new ProtocolLimitError(error.message) : error;
}

function wrongField(field: string, wanted: string, given: unknown): ProgramError {
  const found = given === undefined ? 'missing' : JSON.stringify(given).slice(0, 80);
  return new ProgramError(`In the answer, ${field} must be ${wanted}, but it is ${found}.`);
}

/** Returns the last line of an error, which is where a traceback has its message. */
function lastLine(error: unknown): string {
  const text = typeof error === 'string' ? error.trim() : JSON.stringify(error);
  return text.slice(text.lastIndexOf('\n') + 1).slice(0, 300);
}
