import type { BinLine } from '../../../src/api/contract.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { LocalUser } from '../../state/notes/own-change.ts';

/** Says who deleted or moved a note, and when. */
export function deletionSentence(line: BinLine, user: LocalUser): string {
  const { deletedBy, deletedByMember, deletedAtMs, moved } = line;
  const { groups, bin } = i18n.messages;
  const sentence = moved === true ? groups.movedAway.inBin : bin.deletedBy;
  return sentence(
    user.isOwn(deletedByMember) ? null : deletedBy,
    i18n.isJustNow(deletedAtMs) ? null : i18n.time(deletedAtMs),
  );
}
