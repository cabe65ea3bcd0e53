/**
 * macOS remembers the permission for the local network by the UUID of the main executable (Apple's TN3179). All apps on one version
 * of Electron share that UUID, so Raftpad replaces it.
 */
import { createHash } from 'node:crypto';

const magic64 = 0xfeedfacf;
const headerBytes = 32;
const uuidCommand = 0x1b;
const uuidBytes = 16;

/**
 * Changes `executable` in place, which voids its signature. The UUID depends only on `appId` and the processor, so the permission
 * survives an update.
 *
 * @throws if this is no 64-bit Mach-O file for one processor, or if the file has no UUID
 */
export function replaceUuid(executable: Buffer, appId: string): void {
  if (executable.length < headerBytes || executable.readUInt32LE(0) !== magic64)
    throw new Error('The executable is no 64-bit Mach-O file for one processor.');
  const processor = executable.readUInt32LE(4);
  const commands = executable.readUInt32LE(16);
  // Each load command begins with its type and its length.
  for (let index = 0, at = headerBytes; index < commands; index += 1, at += executable.readUInt32LE(at + 4)) {
    if (executable.readUInt32LE(at) !== uuidCommand) continue;
    const uuid = createHash('sha256').update(`${appId} ${processor}`).digest().subarray(0, uuidBytes);
    // Version 8 and the variant of RFC 9562.
    uuid.writeUInt8(0x80 | (uuid.readUInt8(6) & 0x0f), 6);
    uuid.writeUInt8(0x80 | (uuid.readUInt8(8) & 0x3f), 8);
    uuid.copy(executable, at + 8);
    return;
  }
  throw new Error('The executable has no UUID.');
}
