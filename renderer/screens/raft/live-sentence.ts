import { leaderIn, type LabView, type MemberView } from '../../../src/simulation/lab/view/view.ts';
import { rolesOf, type Role } from '../../lab/inspector/selection.ts';
import { eventSentence } from '../../lab/sentence.ts';
import type { Messages } from '../../i18n/en/index.ts';
import type { LiveEvent } from './replay/event-timeline.ts';

/** `names` lists every laptop in the recording. */
export function liveEventSentence(event: LiveEvent, names: string[], { live, lab }: Messages): string {
  const name = 'member' in event ? (names[event.member] ?? '') : '';
  if (event.type === 'lost') return live.away([name]);
  if (event.type === 'back') return live.back(name);
  if (event.type === 'pre-vote') {
    // Do not mention a timeout: a closed connection or a rejection can trigger a pre-vote early, and traces have no
    // timers.
    const leader = names[event.formerLeader ?? -1];
    return leader === undefined ? live.knowsNoLeader(name, event.term) : live.lostLeader(name, leader, event.term);
  }
  return eventSentence(event, { ...lab, names });
}

/** `relays`: for each member, the name of the laptop through which this one reaches it, or null. */
export function liveRoles(
  members: readonly MemberView[],
  t: Messages,
  relays: readonly (string | null)[] = [],
): Role[] {
  return tracedRoles(members, t).map((role, member) => {
    const relay = relays[member] ?? null;
    return relay === null || role.id === 'off' ? role : { ...role, way: t.attendance.through(relay) };
  });
}

/** A laptop cannot tell a crash from a broken connection. */
function tracedRoles(members: readonly MemberView[], { lab, live, stage }: Messages): Role[] {
  return rolesOf(members, lab).map((role, member) => {
    if (role.id === 'off') return { id: 'off', name: live.outOfReach };
    if (role.id === 'learner') return { id: 'learner', name: live.learner };
    return role.id === 'follower' && members[member]?.term === 0 ? { id: 'unknown', name: stage.unknownRole } : role;
  });
}

/**
 * Describes an idle moment.
 *
 * @param dueIndex a member without this entry is behind. If null, all committed entries are due.
 * @param names the laptops in the ring
 * @param outdated the laptops that need an update, which may be guests outside the ring
 */
export function idleSentence(
  view: LabView,
  dueIndex: number | null,
  names: readonly string[],
  outdated: readonly string[],
  t: Messages['live'],
): string {
  const { members } = view;
  const number = leaderIn(view) ?? -1;
  const leader = members[number];
  const first =
    leader === undefined
      ? t.noLeader(Math.max(...members.map(({ term }) => term)))
      : t.leads(names[number] ?? '', leader.term);
  const away = names.filter((_, member) => members[member]?.power === 'off');
  if (away.length > 0) return t.sentences(first, t.away(away));
  if (outdated.length > 0) return t.sentences(first, t.away(outdated));
  if (members.length === 1) return t.sentences(first, t.alone);
  // Logs are not recorded until someone is watching.
  if (leader === undefined || members.some(({ lastIndex }) => lastIndex === 0)) return first;
  const behind = names.filter((_, member) => (members[member]?.durableIndex ?? 0) < (dueIndex ?? leader.commitIndex));
  return t.sentences(first, behind.length > 0 ? t.behind(behind) : t.upToDate);
}
