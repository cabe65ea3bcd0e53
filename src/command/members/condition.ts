/** Describes a member in plain words, for `raftpad status` and for the log of a headless member. */
import { rejoinOffers } from '../../api/cluster/left-behind.ts';
import type { ClusterStatus, MemberStatus, Phase, RepairStep } from '../../api/contract.ts';
import { protectionsLevel } from '../../api/visits/visitor.ts';
import { counted } from '../shared/terminal.ts';

/** A reason why a member does not do its job. */
export interface MemberProblem {
  readonly kind: 'not-a-member' | 'left-behind' | 'no-majority' | 'disk-full' | 'other-disks-full' | 'notes-differ';
  /** States what happened and what to do. */
  readonly text: string;
}

const joinAdvice = 'Get a new invite, and run “raftpad join LINK”';

/** Continues a sentence that begins with the name of the member. */
export function standingOf({ phase, cluster }: MemberStatus): string {
  return phase.type === 'member' ? `is in the group “${cluster?.name ?? ''}”` : standingOutside(phase);
}

function standingOutside(phase: Exclude<Phase, { type: 'member' }>): string {
  if (phase.type === 'alone') return 'is in no group. Start it with --join LINK or --create NAME';
  if (phase.type === 'copied') return `has a copy of the folder of another member, and is in no group. ${joinAdvice}`;
  const group = `the group “${phase.clusterName}”`;
  switch (phase.type) {
    case 'asking':
      return `asks to join ${group}. ${approvalAdvice(phase.code)}`;
    case 'joining':
      return `is joining ${group} with an invite of ${phase.inviter}`;
    case 'refused':
      return `was not admitted to ${group} by ${phase.by}. ${joinAdvice}`;
    case 'join-failed':
    case 'invite-failed':
      return `could not join ${group} (${phase.reason.replace('-', ' ')}). ${joinAdvice}`;
    case 'removed':
      return `was removed from ${group} by ${phase.by}, and receives no notes any more. ${joinAdvice}`;
    case 'repairing':
      return `needs all notes of ${group} again, because its files are damaged or old. ${stepOf(phase.step)}`;
    case 'rejoining':
      return `is joining ${group} again, which went on with ${phase.by}. ${stepOf(phase.step)}`;
    case 'read-only':
      return (
        `has damaged files of ${group}, and no other laptop has a copy. ` +
        'Run “raftpad restore FILE” with a backup, or “raftpad recover” to go on with the readable notes'
      );
  }
}

function stepOf(step: RepairStep): string {
  switch (step.type) {
    case 'looking':
      return 'It waits for another laptop of the group';
    case 'asking':
      return `It waits for the answer of ${step.by}`;
    case 'recovered':
      return `The group went on with ${step.by} meanwhile. Run “raftpad rejoin”`;
    case 'no-majority':
      return 'It waits until a majority of the laptops is here';
    case 'approval':
      return approvalAdvice(step.code);
    case 'refused':
      return `${step.by} has not admitted it. ${joinAdvice}`;
    case 'unanswered':
      return `Nobody has admitted it. ${joinAdvice}`;
    case 'catching-up':
      return 'It is receiving the notes';
  }
}

function approvalAdvice(code: string | null): string {
  return `A person must approve that in the app${code === null ? '' : `, which shows the digits ${code}`}`;
}

/** Returns an empty list if the member receives and stores all changes of its group. */
export function problemsOf(status: MemberStatus): MemberProblem[] {
  const { phase, cluster } = status;
  if (phase.type !== 'member' || cluster === null)
    return [{ kind: 'not-a-member', text: `This member ${standingOf(status)}.` }];
  return [groupProblem(cluster), diskProblem(cluster), agreementProblem(cluster)].filter((each) => each !== null);
}

function groupProblem(cluster: ClusterStatus): MemberProblem | null {
  const { lostMajority, leader } = cluster;
  const [other] = rejoinOffers(cluster);
  if (other !== undefined) {
    const what =
      other.type !== 'apart'
        ? `The group went on with ${other.by}, without this member, which receives no changes any more.`
        : `The group went on twice: here, and with ${other.by}. The two parts share no changes.`;
    return { kind: 'left-behind', text: `${what} Run “raftpad rejoin” to join ${other.by} again.` };
  }
  if (lostMajority?.neighbourWithLeader !== undefined) {
    const text = `This member does not reach the leader. ${lostMajority.neighbourWithLeader} does, and passes texts on.`;
    return { kind: 'no-majority', text };
  }
  if (lostMajority !== null) {
    const away = lostMajority.missing.map(({ name }) => name).join(', ');
    const text = `The group has no majority${away === '' ? '' : ` without ${away}`}. If it is lost for good, run “raftpad recover”.`;
    return { kind: 'no-majority', text };
  }
  return leader === null ? { kind: 'no-majority', text: 'The laptops have not elected a leader yet.' } : null;
}

function diskProblem({ disk, leader, writable }: ClusterStatus): MemberProblem | null {
  if (disk.state === 'full')
    return { kind: 'disk-full', text: 'The disk is full, so this member stores no changes. Free some space.' };
  if (writable || leader === null) return null;
  return { kind: 'other-disks-full', text: 'The disks of too many other laptops are full. Free some space there.' };
}

function agreementProblem({ agreement }: ClusterStatus): MemberProblem | null {
  if (agreement.state === 'agreed') return null;
  const text =
    agreement.state === 'reloading'
      ? 'The notes of this member are wrong. It is loading those of the majority.'
      : 'The laptops have different notes, and no majority has the same ones. Save a backup on each.';
  return { kind: 'notes-differ', text };
}

/** Returns sentences about matters that need a person, although the member works. */
export function warningsOf({ cluster, foundTexts, previousLaptop }: MemberStatus): string[] {
  const warnings: string[] = [];
  if (cluster?.disk.state === 'low') warnings.push('The disk is almost full.');
  if (cluster?.purge === 'disk-full')
    warnings.push(
      'Permanently deleted notes are still on this disk. Free some disk space, and they will be erased automatically.',
    );
  const outdated = cluster?.featureLevel.heldBackBy.map(({ name }) => name) ?? [];
  if (outdated.length > 0)
    warnings.push(
      `Newer features wait until Raftpad is updated on ${outdated.join(', ')}, or “raftpad remove” is used.`,
    );
  if (outdated.length > 0 && (cluster?.featureLevel.current ?? 0) < protectionsLevel)
    warnings.push(
      'Until then, older laptops share notes with browsers unasked, guests can empty the bin with them, and old invites admit removed laptops.',
    );
  for (const { member, name, by } of cluster?.proposedRemovals ?? [])
    warnings.push(
      `${name} was removed on the side of ${by}, whose rejoin waits for a decision. On another member, run ` +
        `“raftpad remove ${member}”, or “raftpad call declineRemoval” with that member.`,
    );
  if (previousLaptop !== undefined)
    warnings.push(
      `This member was copied from another one, which is still in the group. If that one is retired, run “raftpad remove ${previousLaptop}”.`,
    );
  if (foundTexts > 0)
    warnings.push(`This member keeps ${counted(foundTexts, 'text')} that no note has. See “raftpad call found.list”.`);
  return warnings;
}
