/**
 * Figure 13 sends snapshots in chunks, but our rules only understand whole snapshots and would report each chunk as
 * incorrect.
 */
import { serverNameOf, ProtocolLimitError, type InstallArgs } from '../protocol/protocol.ts';
import type { ClusterFacts, RuleViolation, Transition } from './cluster-facts.ts';

const fieldsOfChunks = /offset|done|chunk|part|piece|more|final|total/i;

/** Throws a `ProtocolLimitError` if a chunk explains a broken rule. A program whose chunks break none can still pass. */
export function rejectChunkedSnapshots(step: Transition, broken: readonly RuleViolation[], facts: ClusterFacts): void {
  if (!broken.some(([rule]) => rule.startsWith('install-snapshot'))) return;
  const messages = [step.event, ...step.sent.map(({ message }) => ({ ...message, from: step.me }))];
  for (const message of messages)
    if (message.event === 'InstallSnapshot' && isChunk(message.args, facts))
      throw new ProtocolLimitError(
        `${serverNameOf(message.from)} sends a snapshot in chunks. Figure 13 allows that, but this protocol wants the whole snapshot in one request, without offset and done.`,
      );
}

/**
 * Whether a request carries only part of a snapshot. Chunking fields alone do not prove this: a program may send them
 * with a whole snapshot, or leave them at their defaults.
 */
function isChunk(args: InstallArgs, { savedSnapshots }: ClusterFacts): boolean {
  const isPiece = !savedSnapshots.has(args.data) && [...savedSnapshots].some((data) => data.includes(args.data));
  return isPiece && Object.keys(args).some((field) => fieldsOfChunks.test(field));
}
