import { smallClusterSize } from '../../../src/raft/small-cluster.ts';
import { count, number } from './grammar.ts';

/** The pictures of the practice and of the live view. */
export const stageEn = {
  picture: 'Picture',
  ring: 'Ring',
  diagram: 'Over time',
  diagramHint: 'Click an arrow to read its message',
  diagramKeys: 'Messages. Choose one with ↑ and ↓, and open it with Enter.',
  zoomIn: 'Show a shorter time',
  zoomOut: 'Show a longer time',
  timeRuns: 'time →',
  ms: (ms: string): string => `${ms} ms`,
  client: 'Client',
  clientAt: (name: string): string => `Client at ${name} · `,
  others: (laptops: number): string => `${laptops} others`,
  term: (term: number): string => `term ${term}`,
  votesOf: (votes: number): string => count(votes, 'vote', 'votes'),
  votedFor: (name: string): string => `voted for ${name}`,
  refused: (name: string): string => `refused ${name}`,
  unknownRole: 'not recorded',
  lessons: 'Lessons',

  legend: {
    change: 'change',
    stored: '“I have it”',
    request: 'asks for a vote',
    vote: 'vote',
    'pre-request': '“May I?”',
    refusal: '“No”',
    beat: '“I am here”',
  },

  /** Up to two lines of twelve letters. */
  dial: {
    votes: (name: string | null): string => (name === null ? 'votes' : `votes for\n${name}`),
    'pre-votes': (name: string | null): string => `would elect\n${name ?? ''}`,
    stored: (index: string): string => `have no. ${index}`,
    committed: (index: string): string => `have no. ${index}\nit counts`,
    old: 'old',
    new: 'new',
  },

  logs: {
    title: 'Logs',
    hint: 'Colour and number: the term of the leader',
    earlier: '‹ Earlier',
    latest: 'Latest ›',
    index: 'No.',
    value: 'Result',
    commit: 'counts',
    open: 'does not count here yet',
    'no-op': 'new leader',
    configuration: 'group',
    snapshotName: 'all notes',
    match: 'confirmed',
    next: 'sent next',
    contradicted: 'counts, but differs',
    joint: 'both',
    members: (voters: number, learners: number): string => (learners > 0 ? `${voters}+${learners}` : `×${voters}`),
    others: (laptops: number): string => `and ${laptops} more`,
    behind: (index: number): string => `‹ ends at ${number(index)}`,
    snapshot: (index: number, term: number | null): string =>
      term === null ? `to ${index}` : `to ${index} · term ${term}`,
    entry: (index: number, term: number, content: string): string => `${index} · term ${term} · ${content}`,
    summary: (names: string, last: number, committed: number, value: string | null): string =>
      `${names}: the log ends at ${last}, and counts up to ${committed}.${value === null ? '' : ` Result: ${value}`}`,
  },

  facts: {
    votes: 'Votes',
    preVotes: 'Would be elected by',
    stateMachine: 'Result',
    configuration: 'Group',
    snapshotMembers: 'Group in its notes',
    empty: 'empty',
    names: (names: readonly string[]): string =>
      names.length > smallClusterSize ? `${names.length} laptops` : names.join(', ') || 'none',
    joint: (old: string, next: string): string => `old: ${old}; new: ${next}`,
    withLearners: (voters: string, learners: string): string => `${voters}; without a vote: ${learners}`,
    request: (rpc: string): string => `${rpc}, request`,
    response: (rpc: string): string => `${rpc}, response`,
    because: (name: string): string => `Why ${name} answers so:`,
    at: (name: string): string => `At ${name}:`,
    underWay: (name: string): string => `Still on its way. When it arrives, you see the rule that ${name} applies.`,
    tracedMember: 'Real laptops do not report lastApplied, nextIndex and matchIndex.',
    lastKnown: 'This is the last state that the laptop reported.',
    tracedMessage: 'Real laptops report only these fields, and not the rule that they apply.',
  },
};
