import type { MessageStyle } from './message-styles.ts';

/** What can occur in a run. The legends list only these things. */
export interface Legend {
  readonly hasEntries: boolean;
  readonly hasSnapshots: boolean;
  readonly hasPreVotes: boolean;
  readonly hasConfigurations: boolean;
  /** Whether there are `nextIndex` and `matchIndex` markers. */
  readonly hasProgress: boolean;
}

/** Real laptops use all of Raft, but do not report the progress of followers. */
export const tracedLegend: Legend = {
  hasEntries: true,
  hasSnapshots: true,
  hasPreVotes: true,
  hasConfigurations: true,
  hasProgress: false,
};

type ListedLook = Exclude<MessageStyle, 'pre-vote' | 'pre-refusal'>;

export function messageStylesIn({ hasEntries, hasPreVotes, hasSnapshots }: Legend): ListedLook[] {
  const when = (canOccur: boolean, ...looks: ListedLook[]): ListedLook[] => (canOccur ? looks : []);
  return [
    ...when(hasEntries, 'change', 'stored'),
    'request',
    'vote',
    ...when(hasPreVotes, 'pre-request'),
    'refusal',
    'beat',
    ...when(hasSnapshots, 'snapshot'),
  ];
}
