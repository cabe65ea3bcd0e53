import { memberNumber } from '../../members/member.ts';
import { viewEntry, viewGroup } from './member-view.ts';
import { votersIn } from './view.ts';
import type { Raft } from '../../../raft/raft.ts';
import { asLogIndex, type TraceEvent } from '../../../raft/types.ts';
import type { CoreEvent } from './narrator.ts';
import type { EntryView, MemberView } from './view.ts';

/**
 * Translates a simulated core's trace event for the narrator.
 *
 * @param before the member's state before `raft` stepped, but with the configuration as of this event
 */
export function coreEventsOf(event: TraceEvent, before: MemberView, raft: Raft): CoreEvent[] {
  switch (event.type) {
    case 'role': {
      const leader = event.leader === null ? null : memberNumber(event.leader);
      // A candidate counts one vote in each step. Its own vote counts only if it is a voter.
      const counted = before.votes.filter((voter) => votersIn(before.group).includes(voter));
      return [{ ...event, leader, votes: counted.length + 1 }];
    }
    case 'vote':
      return [{ ...event, candidate: memberNumber(event.candidate), isPreVote: event.preVote }];
    case 'step-down':
      return [{ type: 'stepped-down', reason: event.reason }];
    case 'append':
      return commands(raft, event.from, event.to).map(({ index, text }) => ({ type: 'appended', index, text }));
    case 'commit':
      return commands(raft, before.commitIndex + 1, event.index).map(({ index, text }) => ({
        type: 'committed',
        index,
        text,
        // Earlier entries are committed implicitly with the last one, rather than by counting replicas.
        ...(index === event.index &&
          before.group.votersOutgoing.length === 0 && { stored: holders(raft, before, index) }),
      }));
    case 'truncate': {
      const removed = before.log.filter(({ index, kind }) => index >= event.from && kind === 'command');
      return [{ type: 'truncated', from: event.from, texts: removed.map(({ text }) => text) }];
    }
    case 'configuration':
      return [{ type: 'group', group: viewGroup(event.configuration) }];
    case 'transfer':
      if (event.phase === 'told') return [];
      return [{ type: event.phase === 'begun' ? 'transfer' : 'transfer-aborted', to: memberNumber(event.to) }];
    case 'snapshot': {
      const { index } = event;
      if (event.phase === 'sending') return [{ type: 'snapshot-sent', to: memberNumber(event.to), index }];
      return event.phase === 'taken' || event.phase === 'installed' ? [{ type: `snapshot-${event.phase}`, index }] : [];
    }
    case 'input':
    case 'message-received':
    case 'message-sent':
    case 'apply':
    case 'compact':
    case 'other-epoch':
    case 'rejected-message':
      return [];
  }
}

function commands(raft: Raft, from: number, to: number): EntryView[] {
  const entries = raft.entries(asLogIndex(from), asLogIndex(to));
  return entries.filter(({ kind }) => kind === 'command').map(viewEntry);
}

/** Returns the number of voters that have an entry on disk, as far as the leader knows. */
function holders(raft: Raft, { group }: MemberView, index: number): number {
  const { self, durableIndex, peers } = raft.status();
  const known = [{ member: self, matchIndex: durableIndex }, ...peers];
  return known.filter(({ member, matchIndex }) => matchIndex >= index && group.voters.includes(memberNumber(member)))
    .length;
}
