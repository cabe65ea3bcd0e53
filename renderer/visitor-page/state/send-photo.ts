import { attachmentLimits } from '../../../src/api/attachments/attachments.ts';
import { failureCode } from '../../client/failure.ts';
import type { MemberConnection } from '../../client/rpc.ts';
import { toBase64 } from './link-storage.ts';

/** A phone drops the connection while its camera is open. A host that restarts on a busy laptop is away for longer. */
const reconnectingMs = 120_000;
const attempts = 3;

/** Uploads a photo to the host, and returns its name. Starts over if the connection drops. Throws MemberError. */
export async function sendPhoto(connection: MemberConnection, photo: Uint8Array): Promise<string> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await sendPieces(connection, photo);
    } catch (error) {
      const mayRetry = failureCode(error) === 'disconnected' && attempt < attempts;
      if (!mayRetry || !(await isConnectedSoon(connection))) throw error;
    }
  }
}

/** Sends one chunk at a time, so that keystrokes can be interleaved. */
async function sendPieces(connection: MemberConnection, photo: Uint8Array): Promise<string> {
  const { pieceBytes } = attachmentLimits;
  for (let offset = 0; ; offset += pieceBytes) {
    const content = toBase64(photo.subarray(offset, offset + pieceBytes));
    const { name } = await connection.call('images.addPiece', { content, offset, bytes: photo.length });
    if (name !== null) return name;
  }
}

function isConnectedSoon(connection: MemberConnection): Promise<boolean> {
  return new Promise((resolve) => {
    const end = (isConnected: boolean): void => {
      clearTimeout(timer);
      stopListening();
      resolve(isConnected);
    };
    const timer = setTimeout(() => end(false), reconnectingMs);
    const stopListening = connection.onConnected(() => end(true));
  });
}
