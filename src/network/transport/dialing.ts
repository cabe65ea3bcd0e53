import { reasonOf, UnreachableError } from '../errors.ts';
import { timeout } from '../shared/timeout.ts';

export interface DialTimeouts {
  /** Time for each address, one number for each round. Only addresses that timed out are dialed again. */
  readonly eachMs: readonly number[];
  readonly totalMs: number;
}

/** For dials that are repeated soon. A dead address must not use up the time for the others. */
export const shortDial: DialTimeouts = { eachMs: [1_000], totalMs: 5_000 };

/** For dials that a person waits for. TCP sends a lost packet again after a second, and a busy laptop takes longer. */
export const longDial: DialTimeouts = { eachMs: [1_000, 4_000], totalMs: 9_000 };

/** The time for the handshake once TCP has connected. A busy laptop would only get busier if the dial began again. */
const handshakeMs = 4_000;

/**
 * Dials the addresses one after the other and returns the first connection.
 *
 * @param dial calls `onReached` when TCP has connected
 * @throws UnreachableError with the reasons of all addresses
 */
export async function dialEach<Address, Connection>(
  addresses: readonly Address[],
  dial: (address: Address, signal: AbortSignal, onReached: () => void) => Promise<Connection>,
  signal: AbortSignal,
  { eachMs, totalMs }: DialTimeouts,
): Promise<Connection> {
  const all = timeout(signal, totalMs);
  const reasons = new Set<string>();
  try {
    let remaining = addresses;
    for (const limitMs of eachMs) {
      const timedOut: Address[] = [];
      for (const address of remaining) {
        if (all.signal.aborted) break;
        const one = timeout(all.signal, limitMs);
        try {
          return await dial(address, one.signal, () => one.restart(handshakeMs));
        } catch (error) {
          if (one.signal.aborted) timedOut.push(address);
          reasons.add(one.signal.aborted && !signal.aborted ? 'no answer in time' : reasonOf(error));
        } finally {
          one.clear();
        }
      }
      remaining = timedOut;
    }
  } finally {
    all.clear();
  }
  throw new UnreachableError([...reasons].join('; ') || 'no answer');
}
