import { memberNumber } from '../../members/member.ts';
import type { Input, TraceEvent } from '../../../raft/types.ts';
import type { MemberView } from './view.ts';

/** Remembers the winning votes and the rejections for the diagram, because the core forgets them immediately. */
export class Ballots {
  readonly #winningVotes = new Map<number, readonly number[]>();
  readonly #refusals = new Map<number, { readonly candidate: number; readonly term: number }>();

  /** `before` is the member's state before the step that produced `event`. */
  note(member: number, before: MemberView, input: Input, event: TraceEvent): void {
    if (event.type === 'role' && event.role === 'leader') {
      const lastVoter = input.type === 'message' ? memberNumber(input.from) : member;
      this.#winningVotes.set(member, [...before.votes, lastVoter]);
    } else if (event.type === 'vote' && !event.granted && !event.preVote && event.term >= before.term) {
      this.#refusals.set(member, { candidate: memberNumber(event.candidate), term: event.term });
    }
  }

  addTo(member: number, view: MemberView): MemberView {
    const refusal = this.#refusals.get(member);
    const refused = view.power !== 'off' && refusal?.term === view.term ? refusal.candidate : null;
    const votes = isJustElected(view) ? (this.#winningVotes.get(member) ?? view.votes) : view.votes;
    return { ...view, votes, refused };
  }
}

/** True until a follower confirms an entry, or the leader has more to replicate than its no-op. */
function isJustElected({ role, peers = [], log, commitIndex, lastIndex }: MemberView): boolean {
  const hasOnlyNoOp = log.at(-1)?.kind === 'no-op' && commitIndex < lastIndex;
  return role === 'leader' && hasOnlyNoOp && peers.every(({ matchIndex }) => matchIndex === 0);
}
