/** Checks the form of an answer, and fills in the parts that a program may leave out. */
import { z } from 'zod';
import { runLimits } from '../../api/checked-run/checked-run.ts';
import { ProgramError, type ProgramAnswer, type ProgramEvent, type RpcMessage } from './protocol.ts';

// Each message of a schema completes the sentence "… must be".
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
  .max(runLimits.commandLength)
  .nullable()
  .default(null);
const entry = object({ term: between(1, 'a term from 1 (leave out a dummy entry)'), command });
const entries = list(entry, runLimits.entries);

const index = between(-1, 'an index').nullable();
const indexes = z
  .union([z.array(index), z.record(z.string(), index)], { error: 'a list or an object with an index for each server' })
  .nullish();

const request = z.discriminatedUnion(
  'rpc',
  [
    z.object({
      to: whole,
      rpc: z.literal('RequestVote'),
      args: object({ term: whole, candidateId: whole, lastLogIndex: whole, lastLogTerm: whole }),
    }),
    z.object({
      to: whole,
      rpc: z.literal('AppendEntries'),
      args: object({
        term: whole,
        leaderId: whole,
        prevLogIndex: whole,
        prevLogTerm: whole,
        entries,
        leaderCommit: whole,
      }),
    }),
  ],
  { error: '"RequestVote" or "AppendEntries"' },
);

const answerFields = z.object({
  state: z.object(
    {
      role: z.enum(['follower', 'candidate', 'leader'], { error: '"follower", "candidate" or "leader"' }),
      currentTerm: whole,
      votedFor: vote,
      log: entries,
      commitIndex: whole,
      nextIndex: indexes,
      matchIndex: indexes,
    },
    { error: 'an object' },
  ),
  save: object({
    currentTerm: whole.optional(),
    votedFor: vote,
    log: z.array(entry, { error: 'a list' }).nullish(),
  }).nullish(),
  send: list(request, runLimits.messagesPerStep - 1),
  apply: list(object({ index: between(1, 'an index from 1'), command }), runLimits.entries),
  resetElectionTimer: trueOrFalse.nullish(),
});

const envelope = z.object({ error: z.unknown().optional(), reply: z.unknown().optional() }, { error: 'an object' });
const voteReply = z.object({ reply: object({ term: whole, voteGranted: trueOrFalse }) });
const appendReply = z.object({ reply: object({ term: whole, success: trueOrFalse }) });

/** Throws a `ProgramError` that names the wrong field. */
export function readAnswer(line: unknown, event: ProgramEvent, servers: readonly number[]): ProgramAnswer {
  const { error, reply = null } = parse(envelope, line);
  if (error) throw new ProgramError(`Your program failed: ${lastLine(error)}`);
  const { state, save, send, apply, resetElectionTimer } = parse(answerFields, line);

  const votedFor = voteOf(state.votedFor);
  if (votedFor !== null && votedFor >= servers.length)
    throw wrongField('state.votedFor', `a server below ${servers.length}`, votedFor);
  const stray = send.find(({ to }) => to >= servers.length || to === event.me);
  if (stray !== undefined) throw wrongField('"to" in send', `another of the ${servers.length} servers`, stray.to);

  // Go and Rust walk through a map in random order, and a seed must always give the same run.
  const requests = send.sort((a, b) => a.to - b.to).map((each) => ({ to: each.to, message: requestOf(each) }));
  return {
    state: {
      ...state,
      votedFor,
      nextIndex: byServer(state.nextIndex, servers),
      matchIndex: byServer(state.matchIndex, servers),
    },
    save: save ?? null,
    sent: reply === null ? requests : [replyTo(event, line), ...requests],
    applied: apply,
    resetsTimer: resetElectionTimer ?? false,
  };
}

/** Both null and -1 mean no vote. */
export function voteOf(votedFor: number | null | undefined): number | null {
  return votedFor === undefined || votedFor === -1 ? null : votedFor;
}

function requestOf({ rpc, args }: z.infer<typeof request>): RpcMessage {
  return { event: rpc, args } as RpcMessage;
}

function replyTo(event: ProgramEvent, line: unknown): { to: number; message: RpcMessage } {
  if (event.event === 'RequestVote')
    return { to: event.from, message: { event: 'RequestVoteReply', args: event.args, ...parse(voteReply, line) } };
  if (event.event === 'AppendEntries')
    return { to: event.from, message: { event: 'AppendEntriesReply', args: event.args, ...parse(appendReply, line) } };
  throw new ProgramError(`The answer to ${event.event} has a reply. Only RequestVote and AppendEntries take one.`);
}

/** A list of another length does not say which server an item belongs to, so it counts as not reported. */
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
  const { path = [], message = 'valid' } = result.error.issues[0] ?? {};
  const given = path.reduce<unknown>((value, key) => (value as Record<PropertyKey, unknown> | null)?.[key], line);
  throw wrongField(z.core.toDotPath(path), message, given);
}

function wrongField(field: string, wanted: string, given: unknown): ProgramError {
  const found = given === undefined ? 'missing' : JSON.stringify(given).slice(0, 80);
  return new ProgramError(`In the answer, ${field} must be ${wanted}, but it is ${found}.`);
}

/** A traceback ends with its message. */
function lastLine(error: unknown): string {
  const text = typeof error === 'string' ? error.trim() : JSON.stringify(error);
  return text.slice(text.lastIndexOf('\n') + 1).slice(0, 300);
}
