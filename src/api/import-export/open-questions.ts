/** Exports warn about notes with open questions, because readers of the exported file would have no way of knowing. */
import type { DoubtResults } from '../notes/doubts.ts';

export const openQuestionKinds = ['versions', 'doubts', 'suggestions'] as const;

/** A note's open questions, counted by kind. `versions` counts conflicts. */
export interface UnsettledNote extends Readonly<Record<(typeof openQuestionKinds)[number], number>> {
  readonly note: string;
  readonly title: string;
}

export const isUnsettled = (note: UnsettledNote): boolean => openQuestionKinds.some((kind) => note[kind] > 0);

interface MemberWithWarnings {
  call(method: 'doubts.list', params: { note: string; limit: number }): Promise<DoubtResults['doubts.list']>;
}

/** A member with corrupt files cannot list merge warnings. The export must still succeed. */
export async function countWarnings(member: MemberWithWarnings, note: string): Promise<number> {
  const answer = await member.call('doubts.list', { note, limit: 0 }).catch(() => null);
  return answer?.total ?? 0;
}
