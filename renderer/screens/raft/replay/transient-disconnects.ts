import type { TraceLine } from '../../../../src/api/cluster/trace.ts';

type Line = Omit<TraceLine, 'event'> & { readonly event: { readonly type: string; readonly term?: number } };

/** Connections that drop within this interval are assumed to have the same cause. */
const togetherMs = 2_000;

/**
 * Returns the `lost` lines after which the member kept its role until its next report. A returning member reports every
 * role change, including one caused by a restart, so if it reports none, it kept its role. If this laptop lost all the
 * others at once, the fault was local, and every member that returns is assumed to have kept running.
 */
export function transientDisconnects<Of extends Line>(lines: readonly Of[]): Set<Of> {
  const survived = new Set<Of>();
  const reachable = new Map<string, number | undefined>();
  const losses = new Map<string, { readonly line: Of; readonly term: number | undefined; isOwnFault: boolean }>();
  for (const line of lines) {
    const { member, atMs, event } = line;
    if (event.type === 'lost' && reachable.has(member)) {
      losses.set(member, { line, term: reachable.get(member), isOwnFault: false });
      reachable.delete(member);
      const together = [...losses.values()].filter((loss) => atMs - loss.line.atMs <= togetherMs);
      if (reachable.size <= 1 && together.length > 1) for (const loss of together) loss.isOwnFault = true;
    } else if (event.type === 'state' || event.type === 'role') {
      const loss = losses.get(member);
      const isUnchanged = event.type === 'state' && event.term === loss?.term;
      if (loss !== undefined && (isUnchanged || loss.isOwnFault)) survived.add(loss.line);
      losses.delete(member);
      if (event.type === 'state' || reachable.has(member)) reachable.set(member, event.term);
    }
  }
  return survived;
}
