import { i18n } from '../../i18n/i18n.svelte.ts';
import type { MemberState } from '../../state/group/member-state.svelte.ts';

/**
 * Tells the sides of a merge apart if the user wrote them on different laptops, because both have the same name. Returns
 * null for any other merge.
 */
export function ownSideLabels(
  laptops: readonly (string | undefined)[],
  member: Pick<MemberState, 'self' | 'isOwn'>,
): string[] | null {
  const { thisLaptop, otherLaptop } = i18n.messages.ownLaptops;
  const areOwn = new Set(laptops).size > 1 && laptops.every((laptop) => laptop !== undefined && member.isOwn(laptop));
  return areOwn ? laptops.map((laptop) => (laptop === member.self ? thisLaptop : otherLaptop)) : null;
}
