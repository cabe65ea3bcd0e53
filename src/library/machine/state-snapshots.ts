/** Saves and loads the user's state, with their codec or the default one. */
import { RaftError } from '../api/errors.ts';
import type { SnapshotCodec } from '../api/node.ts';
import { deserialize, serialize } from './cloning.ts';
import { machineError } from './machine-errors.ts';
import { PlainDataCheck } from './plain-data.ts';

interface Snapshotting<State> {
  readonly snapshots?: SnapshotCodec<State>;
}

/**
 * Returns the number of values that had to be inspected.
 *
 * @throws RaftError if the default snapshot would alter the state
 */
export function requireSavable<State>({ snapshots }: Snapshotting<State>, state: State): number {
  if (snapshots !== undefined) return 0;
  const check = new PlainDataCheck('state');
  const problem = check.problemIn(state);
  if (problem === null) return check.visited;
  const message = `${problem}, which a snapshot would alter. Use plain data, or give the machine a snapshots codec.`;
  throw new RaftError('machine-failed', 'maybe', message);
}

/** Captures the state now. The chunks can be read later. Throws RaftError, and so may they. */
export function saveState<State>(machine: Snapshotting<State>, state: State): Iterable<Uint8Array> {
  requireSavable(machine, state);
  try {
    return checkedChunks(machine.snapshots === undefined ? [serialize(state)] : machine.snapshots.save(state));
  } catch (cause) {
    throw machineError('snapshots.save', cause);
  }
}

/** Throws RaftError, or the error of `chunks`. */
export async function loadState<State>(
  { snapshots }: Snapshotting<State>,
  chunks: AsyncIterator<Uint8Array> | Iterator<Uint8Array>,
): Promise<State> {
  // The user's code may stop reading early or catch errors, but a damaged snapshot must never pass as whole.
  let last: Promise<IteratorResult<Uint8Array>> = Promise.resolve({ done: false, value: new Uint8Array() });
  const next = (): typeof last => (last = last.then(() => chunks.next()));
  const source = { [Symbol.asyncIterator]: () => ({ next }) };
  try {
    const state = await (snapshots === undefined ? loadDefault<State>(source) : snapshots.load(source));
    if (Object(state) !== state) throw new TypeError('it returned no object');
    return state;
  } catch (cause) {
    throw machineError('snapshots.load', cause);
  } finally {
    while ((await next()).done !== true);
  }
}

async function loadDefault<State>(chunks: AsyncIterable<Uint8Array>): Promise<State> {
  const saved: Uint8Array[] = [];
  for await (const chunk of chunks) saved.push(chunk);
  return deserialize(Buffer.concat(saved)) as State;
}

function* checkedChunks(chunks: Iterable<Uint8Array>): Generator<Uint8Array> {
  try {
    for (const chunk of chunks) {
      if (!ArrayBuffer.isView(chunk)) throw new TypeError('each chunk must be a Uint8Array');
      yield chunk;
    }
  } catch (cause) {
    throw machineError('snapshots.save', cause);
  }
}
