/** Detects peers that run another version of a Raftpad protocol. */
import type { Connection } from '@libp2p/interface';
import type { HelloInfo } from '../types.ts';

/**
 * `newer` means that the peer runs a newer Raftpad, so this laptop needs an update. `unsure` means that either side
 * could be the older one.
 */
export type VersionMismatch = 'newer' | 'unsure';

/** Compares the feature levels in two hellos. A laptop that is in no cluster does not state one. */
export function levelMismatch({ cluster: own }: HelloInfo, { cluster: theirs }: HelloInfo): VersionMismatch | null {
  if (own === null || theirs === null) return null;
  const lead = (theirs.featureLevel ?? 1) - (own.featureLevel ?? 1);
  if (lead === 0) return null;
  return lead > 0 ? 'newer' : 'unsure';
}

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
