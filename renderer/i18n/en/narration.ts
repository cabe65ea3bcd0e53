import type { SafetyViolation, MessageOutcome, StepDownReason } from '../../../src/simulation/lab/view/view.ts';
import { count, fullList, list, number } from './grammar.ts';

const quoted = (texts: readonly string[]): string => fullList(texts.map((text) => `“${text}”`));
/** The live view has no access to the text. */
const change = (text: string, index: number): string => (text === '' ? `change ${number(index)}` : `“${text}”`);

/** Some parameters are only used by the Raft vocabulary. Unknown counts are null. */
interface EventWords {
  readonly preVote: (name: string, term: number) => string;
  readonly campaign: (name: string, term: number) => string;
  readonly preVoteRefused: (name: string) => string;
  readonly hearsLeader: (name: string, leader: string) => string;
  readonly notElected: (name: string, term: number) => string;
  readonly splitVote: (names: readonly string[], term: number) => string;
  readonly elected: (name: string, term: number, votes: number | null, voters: number) => string;
  readonly steppedDown: Readonly<Record<StepDownReason, (name: string, term: number) => string>>;
  readonly appended: (name: string, text: string, index: number) => string;
  readonly committed: (name: string, text: string, index: number, stored: number | null, voters: number) => string;
  readonly resent: (name: string, texts: readonly string[], to: string) => string;
  /** Extends a sentence about an entry. */
  readonly wasResent: (sentence: string, name: string) => string;
  readonly answered: (name: string, text: string) => string;
  readonly unanswered: (name: string) => string;
  readonly rolledBack: (name: string, texts: readonly string[], from: number) => string;
  readonly groupChanges: string;
  readonly groupChanged: (voters: number, learners: number) => string;
  readonly transfer: (name: string, to: string) => string;
  readonly transferAborted: (name: string, to: string) => string;
  readonly snapshotSent: (name: string, to: string, index: number) => string;
  readonly snapshotTaken: (name: string, index: number) => string;
  readonly snapshotInstalled: (name: string, index: number) => string;
}

type HarmWords = Readonly<Record<SafetyViolation['kind'], (names: readonly string[], harm: SafetyViolation) => string>>;

/** The sentences and labels about what happens in a cluster, simulated or real. */
export const narrationEn = {
  role: {
    leader: 'leads',
    candidate: 'asks for votes',
    'pre-candidate': 'seeks support',
    follower: 'follows',
    learner: 'has no vote yet',
    outside: 'not in the group',
    paused: 'asleep',
    off: 'off',
    erased: 'disk erased',
    removed: 'removed',
  },

  begin: ((laptops) => `${count(laptops, 'laptop', 'laptops')}, just switched on. There is no leader yet.`) as (
    laptops: number,
    term: number,
  ) => string,
  nobodyLeads: 'There is no leader.',
  leads: (leader: string): string => `${leader} leads.`,
  twoLead: (leader: string, deposed: string): string => `${leader} leads, and ${deposed} still leads an earlier term.`,
  yourTurn: (situation: string): string => `${situation} Your turn.`,

  /** One sentence for each event. */
  event: {
    preVote: (name) => `${name} stops waiting and asks if the others would vote for it.`,
    campaign: (name) => `${name} starts an election and asks for votes.`,
    preVoteRefused: (name) => `${name} goes back to waiting without starting an election.`,
    hearsLeader: (name, leader) => `${name} hears from ${leader} and follows.`,
    notElected: (name) => `Too many have said no, so ${name} gives up.`,
    splitVote: (names) => `${list(names)} asked at the same time, and nobody can get enough votes.`,
    elected: (name) => `${name} has won the election and is now the leader.`,
    steppedDown: {
      'newer-term': (name) => `${name} hears of a newer election and steps down.`,
      'no-quorum': (name) => `${name} cannot reach enough laptops and steps down.`,
      'disk-stalled': (name) => `${name} steps down because its disk is too slow.`,
      removed: (name) => `${name} no longer has a vote and steps down.`,
    },
    appended: (name, text, index) => `${name}, the leader, adds ${change(text, index)} to its log.`,
    committed: (name, text, index) => `${name} marks ${change(text, index)} as final.`,
    resent: (name, texts, to) => `${name} is still waiting for ${quoted(texts)} to be saved, and resends to ${to}.`,
    wasResent: (sentence, name) => `${sentence} This is the copy that ${name} resent.`,
    answered: (name, text) =>
      text === ''
        ? `${name} answers that nothing has been written yet.`
        : `${name} answers that the latest text is “${text}”.`,
    unanswered: (name) => `${name}’s client got no answer and gives up.`,
    rolledBack: (name, texts) =>
      texts.length === 0 ? `${name} drops the end of its log.` : `${name} drops ${quoted(texts)} from its log.`,
    groupChanges: 'The group is changing. For now, decisions need a majority of both the old and the new group.',
    groupChanged: (voters, learners) =>
      `The group now has ${count(voters, 'laptop', 'laptops')} with a vote${learners > 0 ? `, and ${learners} without` : ''}.`,
    transfer: (name, to) => `${name} wants ${to} to lead.`,
    transferAborted: (name, to) => `${name} stops waiting for ${to} to take over.`,
    snapshotSent: (name, to) => `${to} missed too much: ${name} sends a full copy of the notes.`,
    snapshotTaken: (name) => `${name} saves a full copy of the notes and can discard old changes.`,
    snapshotInstalled: (name) => `${name} installs the full copy of the notes.`,
  } as EventWords,

  /** One sentence for each user action. */
  did: {
    stop: (name: string): string => `${name} is switched off.`,
    start: (name: string): string => `${name} is on again.`,
    pause: (name: string): string => `${name} goes to sleep.`,
    resume: (name: string): string => `${name} is awake again.`,
    erase: (name: string): string => `${name} lost its disk. The others have to remove it and add it again.`,
    'time-out': (name: string): string => `${name} times out.`,
    'slow-disk': (name: string): string => `${name}’s disk is slow now.`,
    'full-disk': (name: string): string => `${name}’s disk is full.`,
    'normal-disk': (name: string): string => `${name}’s disk works normally.`,
    'take-snapshot': (name: string): string => `${name} is asked to save a full copy of the notes.`,
    add: (name: string): string => `${name} wants to join.`,
    remove: (name: string): string => `The leader is asked to remove ${name}.`,
    transfer: (name: string): string => `${name} is asked to lead.`,
    read: (name: string): string => `${name} is asked for the latest text.`,
    write: (name: string, text: string): string => `A client writes “${text}” on ${name}’s laptop.`,
    cut: (from: string, to: string): string => `The link between ${from} and ${to} is cut.`,
    'cut-one-way': (from: string, to: string): string => `${to} can no longer hear ${from}.`,
    'slow-link': (from: string, to: string): string => `The link between ${from} and ${to} is slow.`,
    'lossy-link': (from: string, to: string): string =>
      `The link between ${from} and ${to} loses half of the messages.`,
    heal: (from: string, to: string): string => `The link between ${from} and ${to} works again.`,
    split: (names: readonly string[]): string =>
      `The network splits, which cuts ${fullList(names)} off from the others.`,
    drop: 'A message is dropped.',
    hold: 'A message is held up.',
    duplicate: 'A message is sent twice.',
    deliver: 'A message is delivered at once.',
    'align-timers': 'Every laptop waiting for a leader will now time out at the same moment.',
    'spread-timers': 'The laptops waiting for a leader will now time out one after another.',
    'heal-all': 'All links work again.',
  },

  request: {
    write: {
      waiting: (text: string): string => `Waiting to save “${text}”`,
      answered: (text: string): string => `Answer: “${text}” is saved`,
      unanswered: (text: string): string => `No answer: “${text}” may or may not be saved`,
    },
    read: {
      waiting: (): string => 'Waiting for the latest text',
      answered: (text: string): string => (text === '' ? 'Answer: nothing written yet' : `Answer: “${text}”`),
      unanswered: (): string => 'No answer to its question',
    },
  },

  /** The rule that the receiver applied to a message, using the RPC's field names. */
  outcome: {
    lost: 'The message was lost.',
    delivered: 'The program received the message. The list of steps shows what it did.',
    unanswered: 'The program received the request, but did not answer it.',
    waits: 'The message waits until the laptop wakes.',
    'stale-term': 'Refused or ignored: term is lower than the receiver’s currentTerm (§5.1).',
    'newer-term': 'term is higher than currentTerm, so the receiver adopts it and becomes a follower (§5.1).',
    'newer-term-ignored':
      'Ignored despite its higher term: with CheckQuorum, not every message may end a term (dissertation §4.2.3).',
    impossible: 'Ignored: a correct member would never send this. For example, it may contradict a committed entry.',
    'not-needed': 'The receiver no longer needs this answer.',
    handled: 'Received. Figure 2 of the paper has no rule for this message.',
    'vote-granted': 'Vote granted: the checks on term, votedFor and the last log entry all pass (§5.2, §5.4.1).',
    'pre-vote-granted':
      'The receiver would vote for the sender. Its currentTerm and votedFor are unchanged (dissertation §9.6).',
    'term-not-newer': 'Refused: the receiver has already reached this term (dissertation §9.6).',
    'already-voted': 'Refused: votedFor already names another candidate in this term (§5.2).',
    'has-leader': 'Refused: the receiver has a leader.',
    'not-caught-up': 'Refused: the receiver has just joined and votes only once its log has caught up.',
    'log-behind': 'Refused: lastLogTerm and lastLogIndex show that the receiver’s own log is more up to date (§5.4.1).',
    'answer-counted': 'The candidate counts this answer. It needs the votes of a majority (§5.2).',
    'heartbeat-accepted':
      'Accepted: the receiver restarts its election timer, and raises its commitIndex if leaderCommit allows (§5.2, §5.3).',
    'entries-accepted':
      'Accepted: the prevLogIndex check passes, so the receiver appends the entries that it lacks (§5.3).',
    'log-truncated':
      'Accepted: the receiver deletes the end of its log, and appends the leader’s entries, if any (§5.3).',
    'disk-full': 'The receiver’s disk is full, so it cannot store new commands.',
    'entry-missing': 'Refused: the receiver’s log has no entry at prevLogIndex (§5.3).',
    'term-differs': 'Refused: the term of the receiver’s entry at prevLogIndex does not match prevLogTerm (§5.3).',
    'match-raised': 'The leader raises matchIndex for this member and checks whether it can commit (§5.3).',
    'still-follows': 'The leader learns that this member is still following. matchIndex is unchanged.',
    'next-lowered': 'The leader lowers nextIndex for this member and tries again (§5.3).',
    'snapshot-needed': 'Accepted: the receiver lacks these entries and waits for the snapshot data (§7).',
    'snapshot-known': 'The receiver already has these entries and needs no snapshot (§7).',
  } as Readonly<Record<MessageOutcome, string>>,

  harm: {
    'two-leaders': (names, { term }) => `${list(names)} have both won term ${term}.`,
    'logs-differ': (names, { index }) =>
      `${list(names)} have the same entry ${index}, but different entries before it.`,
    'incomplete-leader': (names, { index }) => `${list(names)} became leader without the committed entry ${index}.`,
    'different-commits': (names, { index }) =>
      `${list([...new Set(names)])} committed different entries at index ${index}.`,
    'applied-twice': (names, { text }) => `“${text}” was written once, but ${list(names)} has applied it twice.`,
    'stale-read': (names, { text }) => `${list(names)} answered a read without “${text}”, which was already committed.`,
    'no-election': (names) =>
      `${list(names)} has not heard from a leader for two full timeouts, but has not started an election.`,
  } as HarmWords,

  safety: {
    title: 'What Raft promises',
    holds: 'All rules hold',
    hint: 'Raft keeps these promises about the notes. Click to read them.',
    broken: 'A rule is broken',
    stopped: 'An internal check failed and stopped the run.',
    'election-safety': 'Never two leaders in one election',
    'leader-append-only': 'A leader only adds to its own log',
    'log-matching': 'Logs that share an entry also share everything before it',
    'leader-completeness': 'A new leader has everything that became final in earlier terms',
    'state-machine-safety': 'All laptops make the same changes in the same order',
    'exactly-once': 'No change is made twice',
    'linearizable-reads': 'A reader gets the latest text',
    progress: 'Without a leader, an election starts',
  },
};
