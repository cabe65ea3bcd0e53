import { createHash } from 'node:crypto';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { withoutAlias } from '../../notes/text/author-ids.ts';
import { asMemberId, type MemberId } from '../../raft/types.ts';

/** Identifies a member or a group in backups without revealing its ID. It is stored in them, so it must not change. */
export function tagOf(id: string): string {
  return createHash('sha256').update(id).digest('hex').slice(0, 8);
}

/** Finds the current or former member that has a tag. */
export function laptopWithTag(notes: Pick<NotesState, 'roster'>, tag: string): MemberId | undefined {
  return notes
    .roster()
    .map(({ member }) => asMemberId(withoutAlias(member)))
    .find((member) => tagOf(member) === tag);
}
