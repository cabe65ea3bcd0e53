import type { MemberStatus } from '../../../../src/api/contract.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import { openInvites } from '../../../state/group/guests.ts';

/** Says that a removal also ends the open invites. Empty if there are none. */
export function invitesEndSentence(status: MemberStatus | null): string {
  const inviters = openInvites(status).map(({ inviterName }) => inviterName);
  return inviters.length === 0 ? '' : i18n.messages.access.invitesEnd(inviters.length, [...new Set(inviters)]);
}
