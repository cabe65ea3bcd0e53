/**
 * A server may respond to a read only after it has heard from a majority, directly or indirectly, since the read arrived. Otherwise
 * the silent servers could have completed a write, and the response would have been the same (dissertation, section 6.4).
 * The checker tracks causality instead of message contents, so this covers ReadIndex, reads through the log and retries alike.
 */
import type { ClientCall } from './client-calls.ts';

/** For each read, the servers that are known to have acted after it arrived. Every message carries its sender's witnesses. */
export type ReadWitnesses = ReadonlyMap<ClientCall, ReadonlySet<number>>;

export const noWitnesses: ReadWitnesses = new Map();

/** Adds what a server learns from an event. The server itself becomes a witness of each read that the event tells it about. */
export function mergeWitnesses(me: number, known: ReadWitnesses, learned: ReadWitnesses): ReadWitnesses {
  const merged = new Map(known);
  for (const [read, servers] of learned) merged.set(read, new Set([me, ...servers, ...(known.get(read) ?? [])]));
  return merged;
}
