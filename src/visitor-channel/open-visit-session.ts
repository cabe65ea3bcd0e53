/** The visitor's end of the channel, for the page and for scripts. */
import type { RpcRequest } from '../api/contract.ts';
import { visitHeartbeatMs, type VisitorGreeting, type VisitorWelcome } from '../api/visits/visitor.ts';
import {
  Channel,
  ChannelEndedError,
  channelPath,
  type ChannelCloseReason,
  type VisitorBatch,
  type VisitSocket,
} from './channel.ts';
import type { LinkKeys } from './link-keys.ts';

/** A connection to the member, compatible with the window client's `Port`. */
export interface VisitSession {
  readonly welcome: VisitorWelcome;
  readonly ended: Promise<ChannelCloseReason>;
  /** Calls `take` for each response and event. The member sends none before the first API call. */
  listen(take: (message: VisitorBatch[number]) => void): void;
  send(request: Omit<RpcRequest, 'id'>): void;
  close(): void;
}

/** `host` is the page's host and port. */
export function channelUrl(host: string, keys: LinkKeys): string {
  return `ws://${host}${channelPath}${keys.id}`;
}

/**
 * Greets the member through a new socket to `channelUrl`. Rejects with ChannelEndedError.
 *
 * @param silenceLimitMs The connection ends as `lost` if no byte arrives for this long.
 */
export async function openVisitSession(
  socket: VisitSocket,
  keys: LinkKeys,
  greeting: VisitorGreeting,
  silenceLimitMs = 3 * visitHeartbeatMs,
): Promise<VisitSession> {
  const channel = new Channel(socket, 'visitor');
  closeAfterSilence(channel, socket, silenceLimitMs);
  const welcomed = new Promise<VisitorWelcome>((resolve) => {
    channel.listen((message) => resolve(message.read() as VisitorWelcome));
  });
  await channel.secure(keys);
  channel.send(greeting);
  const welcome = await Promise.race([welcomed, channel.ended]);
  if (typeof welcome === 'string') throw new ChannelEndedError(welcome);
  return {
    welcome,
    ended: channel.ended,
    listen: (take) =>
      channel.listen((batch) => ((batch.read() ?? []) as VisitorBatch).forEach((message) => take(message))),
    send: (request) => channel.send(request),
    close: () => channel.close(),
  };
}

/** Resets the timer on every chunk rather than every message, because a long note takes many seconds on a slow network. */
function closeAfterSilence(channel: Channel, socket: VisitSocket, limitMs: number): void {
  let timer = setTimeout(() => channel.close(), limitMs);
  socket.addEventListener('message', () => {
    clearTimeout(timer);
    timer = setTimeout(() => channel.close(), limitMs);
  });
  void channel.ended.then(() => clearTimeout(timer));
}
