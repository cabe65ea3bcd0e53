/** An export tells the person about notes that are not settled, because the readers of the file cannot tell. */
import type { DoubtResults } from '../notes/doubts.ts';

export const openQuestionKinds = ['versions', 'doubts', 'suggestions'] as const;

/** The numbers of open questions in a note. `versions` counts the places that have two. */
export interface UnsettledNote extends Readonly<Record<(typeof openQuestionKinds)[number], number>> {
  readonly note: string;
  readonly title: string;
}

export const isUnsettled = (note: UnsettledNote): boolean => openQuestionKinds.some((kind) => note[kind] > 0);

interface MemberWithDoubts {
  call(method: 'doubts.list', params: { note: string; limit: number }): Promise<DoubtResults['doubts.list']>;
}

/** A member before release 0.5 lists no doubts, nor does a damaged one. The export must still succeed. */
export async function countDoubts(member: MemberWithDoubts, note: string): Promise<number> {
  const answer = await member.call('doubts.list', { note, limit: 0 }).catch(() => null);
  return answer?.total ?? 0;
}
