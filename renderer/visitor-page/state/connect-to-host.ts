import type { VisitorGreeting } from '../../../src/api/visits/visitor.ts';
import { ChannelEndedError } from '../../../src/visitor-channel/channel.ts';
import type { LinkKeys } from '../../../src/visitor-channel/link-keys.ts';
import { LongPollClientSocket } from '../../../src/visitor-channel/long-poll-client-socket.ts';
import { channelUrl, openVisitSession, type VisitSession } from '../../../src/visitor-channel/open-visit-session.ts';

/** On a local network, a WebSocket opens within a tenth of this time. */
const openingMs = 2_000;

/**
 * Connects over a WebSocket, falling back to long polling. In Safari 26 with iCloud Private Relay, a WebSocket can fail
 * immediately or never open (WebKit bug 302561). Rejects with ChannelEndedError.
 */
export async function connectToHost(keys: LinkKeys, greeting: VisitorGreeting): Promise<VisitSession> {
  try {
    return await openVisitSession(impatientWebSocket(keys), keys, greeting);
  } catch (error) {
    const isAnswer = error instanceof ChannelEndedError && error.reason !== 'lost';
    if (isAnswer) throw error;
    return await openVisitSession(new LongPollClientSocket(location.host, keys), keys, greeting);
  }
}

function impatientWebSocket(keys: LinkKeys): WebSocket {
  const socket = new WebSocket(channelUrl(location.host, keys));
  const timer = setTimeout(() => socket.close(), openingMs);
  socket.addEventListener('open', () => clearTimeout(timer));
  return socket;
}
