import { withoutAlias } from '../../../src/notes/text/author-ids.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { MemberState } from '../../state/group/member-state.svelte.ts';

/**
 * Tells the sides of a merge apart if the user wrote them on different laptops, because both have the same name. Returns
 * null for any other merge.
 */
export function ownSideLabels(
  laptops: readonly (string | undefined)[],
  member: Pick<MemberState, 'self' | 'isOwn' | 'namesakes'>,
): string[] | null {
  const { thisLaptop, otherLaptop, formerLaptop } = i18n.messages.ownLaptops;
  const own = laptops.flatMap((laptop) => (laptop !== undefined && member.isOwn(laptop) ? withoutAlias(laptop) : []));
  if (own.length < laptops.length || new Set(own).size < 2) return null;
  return own.map((laptop) => {
    if (laptop === member.self) return thisLaptop;
    return member.namesakes.some((each) => each.member === laptop && each.isFormer) ? formerLaptop : otherLaptop;
  });
}
