/** Detects peers that run another version of a Raftpad protocol. */
import type { Connection } from '@libp2p/interface';

/**
 * `newer` means that the peer runs a newer Raftpad, so this laptop needs an update. `unsure` means that either side
 * could be the older one.
 */
export type VersionMismatch = 'newer' | 'unsure';

export function isUnsupported(error: unknown): boolean {
  return error instanceof Error && error.name === 'UnsupportedProtocolError';
}

/** Tries the next few versions of `protocol`, because the peer does not list its protocols. Never rejects. */
export async function detectNewerVersion(
  connection: Connection,
  protocol: string,
  signal: AbortSignal,
): Promise<VersionMismatch> {
  const [, name = protocol, version = '0'] = /^(.*\/)(\d+)$/.exec(protocol) ?? [];
  const newer = Array.from({ length: versionsTried }, (_, n) => `${name}${Number(version) + 1 + n}`);
  try {
    const stream = await connection.newStream(newer, { signal });
    stream.abort(new Error('only checked the version'));
    return 'newer';
  } catch {
    return 'unsure';
  }
}

const versionsTried = 5;
