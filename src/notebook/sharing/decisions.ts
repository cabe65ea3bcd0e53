import type { SharingDecision } from '../../network/types.ts';
import { limits, type NoteId } from '../../notes/types.ts';
import { Emitter } from '../../system/emitter.ts';
import type { TagLink } from './group-links.ts';

type LinkName = Pick<TagLink, 'visit'>;
/** `live` and `catch-up` decisions come from another member: see `SharingUpdate.isCatchUp`. */
type DecisionOrigin = 'here' | 'live' | 'catch-up';

/** Rounds are 32-bit on the wire. */
export const lastRound = 2 ** 32 - 1;
/**
 * The maximum number of decisions per link. It exceeds the note limit because deleted notes keep theirs until the link
 * ends.
 */
const maxNotesOfLink = 4 * limits.notes;

/**
 * Records which notes each tag link may share. A note needs both the tag and an `isShared` decision.
 *
 * Adding or removing the tag starts a new round. A round starts out closed, and any member can share it. Later rounds
 * win, and within a round `isShared` wins, so all laptops converge regardless of the order in which decisions arrive.
 *
 *     Bo types #work                   round 1, closed
 *     ten seconds pass                 round 1, shared
 *     Bo deletes the tag on a train    round 2, closed
 *     Bo begins to type #workshop      round 3, closed, although the host never saw the note without #work
 */
export class Decisions {
  /** Emits the decisions that took effect. */
  readonly made = new Emitter<{ readonly decisions: readonly SharingDecision[]; readonly origin: DecisionOrigin }>();
  readonly #byLink = new Map<string, Map<NoteId, SharingDecision>>();

  constructor(saved: readonly SharingDecision[]) {
    this.take(saved);
  }

  isShared(link: LinkName, note: NoteId): boolean {
    return this.#byLink.get(link.visit)?.get(note)?.isShared === true;
  }

  roundOf({ visit }: Pick<LinkName, 'visit'>, note: NoteId): number {
    return this.#byLink.get(visit)?.get(note)?.round ?? 0;
  }

  sharedBy({ visit }: LinkName): NoteId[] {
    return [...(this.#byLink.get(visit)?.values() ?? [])].filter(({ isShared }) => isShared).map(({ note }) => note);
  }

  /** Shares the current round of each note. */
  share(link: LinkName, notes: readonly NoteId[]): void {
    const { visit } = link;
    this.take(notes.map((note) => ({ visit, note, round: this.roundOf(link, note), isShared: true })));
  }

  /** Ends a round. Has no effect if a later one has begun. */
  close(link: LinkName, note: NoteId, round = this.roundOf(link, note)): void {
    this.take([{ visit: link.visit, note, round: Math.min(round + 1, lastRound), isShared: false }]);
  }

  take(heard: readonly SharingDecision[], origin: DecisionOrigin = 'here'): void {
    const decisions: SharingDecision[] = [];
    for (const decision of heard) {
      const ofLink = this.#byLink.getOrInsertComputed(decision.visit, () => new Map());
      const known = ofLink.get(decision.note);
      if (known === undefined ? ofLink.size >= maxNotesOfLink : rankOf(decision) <= rankOf(known)) continue;
      ofLink.set(decision.note, decision);
      decisions.push(decision);
    }
    if (decisions.length > 0) this.made.emit({ decisions, origin });
  }

  all(): SharingDecision[] {
    return [...this.#byLink.values()].flatMap((ofLink) => [...ofLink.values()]);
  }

  keepOnly(isRunning: (linkId: string) => boolean): void {
    for (const linkId of this.#byLink.keys()) if (!isRunning(linkId)) this.#byLink.delete(linkId);
  }
}

const rankOf = ({ round, isShared }: SharingDecision): number => 2 * round + Number(isShared);
