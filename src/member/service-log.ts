import { problemsOf, describeMembership, type MemberProblem } from '../api/cluster/condition.ts';
import { systemClock } from '../system/clock.ts';
import { logger } from '../system/logger.ts';
import type { Member } from './member.ts';

/** How long a problem must last before it is logged. The majority is briefly missing at startup and during elections. */
const settleMs = 2_000;

type LastingKind = Exclude<MemberProblem['kind'], 'not-a-member'>;

const endings: Readonly<Record<LastingKind, string>> = {
  'left-behind': 'The laptops that continued without this member are no longer nearby.',
  'no-majority': 'The group has a majority again.',
  'disk-full': 'This member can save changes again.',
  'other-disks-full': 'A majority of the laptops have disk space again.',
  'notes-differ': "This member's notes match the majority's again.",
  'no-backup': 'Automatic backups are no longer failing.',
};

/** Logs a headless member's phase changes, and when each problem starts and ends. */
export function logHealthChanges(member: Member): void {
  let lastPhase = JSON.stringify({ type: 'member' });
  let logged = new Map<LastingKind, string>();
  let isWaiting = false;

  const logPhase = (): void => {
    const phase = JSON.stringify(member.lifecycle.phase());
    if (phase !== lastPhase) console.log(`raftpad: This member ${describeMembership(member.status())}.`);
    lastPhase = phase;
  };
  const logProblems = (): void => {
    isWaiting = false;
    const status = member.status();
    const present = new Map<LastingKind, string>();
    for (const { kind, text } of problemsOf(status)) if (kind !== 'not-a-member') present.set(kind, text);
    for (const [kind, text] of present) if (!logged.has(kind)) logger.warn(text);
    for (const kind of logged.keys()) {
      // Don't log a problem as resolved if it is merely masked, because this member has left the group or learned of a
      // recovery.
      const isHidden = status.phase.type !== 'member' || (kind === 'no-majority' && present.has('left-behind'));
      if (!present.has(kind) && !isHidden) console.log(`raftpad: ${endings[kind]}`);
    }
    logged = present;
  };
  const changed = (): void => {
    logPhase();
    if (!isWaiting) systemClock.after(settleMs, logProblems);
    isWaiting = true;
  };
  member.events.statusChanged.listen(changed);
  member.nearbyChanged.listen(changed);
  changed();
}
