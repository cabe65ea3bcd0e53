/** Reports to the app's main process, which shows notifications, writes the log file and saves diagnostic reports. */
import { wasLeftBehind } from '../api/cluster/left-behind.ts';
import type { MemberStatus, Phase } from '../api/contract.ts';
import type { MemberSummary } from '../api/shell/member-summary.ts';
import { systemClock } from '../system/clock.ts';
import { Throttle } from '../system/emitter.ts';
import type { Member } from './member.ts';

const intervalMs = 1_000;

/**
 * Status fields whose values Raftpad generates itself. Any other string is redacted, so new fields are private by
 * default.
 */
const technicalFields: ReadonlySet<string> = new Set([
  ...['type', 'role', 'state', 'reason', 'what', 'direction', 'demotedFor', 'disk', 'foreign'],
  ...['id', 'member', 'leader', 'through', 'fingerprint', 'appVersion'],
]);

const phasesForPerson: readonly Phase['type'][] = [
  'refused',
  'join-failed',
  'invite-failed',
  'removed',
  'copied',
  'read-only',
];

/**
 * Sends the summary and logs the situation, initially and on every change, at most once a second. A change of phase,
 * cluster or archive count is sent immediately, because the shell uses those to decide which members to run.
 */
export function reportChanges(member: Member, send: (summary: MemberSummary) => void): void {
  let last = { summary: '', situation: '' };
  let lastStanding = '';
  const report = (): void => {
    const status = member.status();
    const summary = summaryOf(member, status);
    const next = { summary: JSON.stringify(summary), situation: situationOf(status) };
    if (next.summary !== last.summary) send(summary);
    if (next.situation !== last.situation) console.log(`raftpad: ${next.situation}`);
    last = next;
  };
  const throttle = new Throttle(systemClock, intervalMs, report);
  const changed = (): void => {
    const standing = `${member.lifecycle.phase().type} ${member.recordedCluster?.id ?? ''} ${member.archivedCopies.size}`;
    if (standing === lastStanding) throttle.ask();
    else report();
    lastStanding = standing;
  };
  member.events.statusChanged.listen(changed);
  member.events.binChanged.listen(changed);
  member.nearbyChanged.listen(changed);
  member.events.shareLinksChanged.listen(changed);
  changed();
}

/** Returns the status, the metrics and the events of the last ten minutes, without names, addresses or codes. */
export function diagnosticsOf(member: Member): unknown {
  const status = JSON.stringify(member.status(), (field, value: unknown) =>
    typeof value === 'string' && !technicalFields.has(field) ? '…' : value,
  );
  return {
    status: JSON.parse(status) as unknown,
    metrics: member.metrics(),
    trace: member.lifecycle.cluster?.parts.consensus.recorder.kept(0, 0, Infinity) ?? [],
  };
}

function summaryOf(
  { recordedCluster, lifecycle, archivedCopies, shareLinks, backupKeyring: { current: backupKey } }: Member,
  status: MemberStatus,
): MemberSummary {
  const { self, phase, cluster, joinRequests, onlyHereSinceMs, foundTexts, automaticBackups } = status;
  const wantedName = 'clusterName' in phase && phase.type !== 'removed' ? phase.clusterName : null;
  return {
    member: self.member,
    contents: {
      clusterId: recordedCluster?.id ?? lifecycle.joining.clusterId,
      groupName: cluster?.name ?? recordedCluster?.name ?? wantedName,
      formerGroups: archivedCopies.list().map(({ clusterName }) => clusterName),
      formerClusterIds: archivedCopies.list().map(({ clusterId }) => clusterId),
      laptopName: self.name,
    },
    hasNotes: phase.type === 'member',
    needsPerson:
      phasesForPerson.includes(phase.type) ||
      wasLeftBehind(status) ||
      foundTexts > 0 ||
      status.cluster?.proposedRemovals !== undefined,
    joinRequests: joinRequests.map(({ member, name }) => ({ member, name })),
    hasUnsharedWork: onlyHereSinceMs !== undefined,
    mention: lifecycle.cluster?.parts.arrivals.latest ?? undefined,
    lastErased: lifecycle.readyCluster?.parts.notes.purgedNotes().at(-1),
    newLines: lifecycle.cluster?.parts.inbox.newCount ?? 0,
    linkEndsSoon: shareLinks.hasLinkThatEndsSoon,
    isOnlyCopy: cluster?.members.length === 1 && (lifecycle.cluster?.parts.notes.noteCount ?? 0) > 0,
    copiedAs: phase.type === 'copied' ? self.member : undefined,
    automaticBackups,
    backupKey,
    otherVersions: (cluster?.members ?? [])
      .filter(({ appVersion, foreign }) => (appVersion === null ? foreign === 'newer' : appVersion !== self.appVersion))
      .map(({ name, appVersion }) => ({ name, version: appVersion })),
  };
}

function situationOf({ phase, cluster }: MemberStatus): string {
  if (cluster === null) return `phase ${phase.type}`;
  const { role, term, leader, reachable, members, disk, agreement } = cluster;
  return (
    `phase ${phase.type}, ${role} in term ${term}, leader ${leader ?? 'unknown'}, ` +
    `${reachable} of ${members.length} reachable, disk ${disk.state}, notes ${agreement.state}`
  );
}
