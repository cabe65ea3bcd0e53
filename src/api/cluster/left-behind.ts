import type { MemberStatus } from './member-status.ts';

/** True if the cluster has gone on without this laptop, which gets back in only through a person's decision or an invite. */
export function wasLeftBehind({ phase, cluster }: MemberStatus): boolean {
  if (phase.type === 'repairing' || phase.type === 'rejoining')
    return ['recovered', 'approval', 'refused', 'unanswered'].includes(phase.step.type);
  return cluster !== null && cluster.elsewhere.length > 0;
}
