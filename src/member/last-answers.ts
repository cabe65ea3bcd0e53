import { attachmentsIn } from '../api/attachments/attachments.ts';
import { wasLeftBehind } from '../api/cluster/left-behind.ts';
import type { ClusterStatus, MemberLine, MemberStatus } from '../api/contract.ts';
import type { LastAnswers } from '../api/shell/last-answers.ts';
import type { NoteId } from '../notes/types.ts';
import type { Lifecycle } from '../lifecycle/lifecycle.ts';
import type { UnsentFile } from '../lifecycle/unsent-file.ts';
import type { ViewedFile } from '../lifecycle/viewed-file.ts';

interface StoppedMember {
  readonly lifecycle: Pick<Lifecycle, 'readyCluster'>;
  readonly viewedFile: Pick<ViewedFile, 'read'>;
  readonly unsentFile: Pick<UnsentFile, 'read'>;
  status(): MemberStatus;
}

/**
 * Call this after the cluster has stopped, so that no erasure or removal can follow. Returns null if the next window
 * should not start with these notes.
 */
export async function lastAnswersOf(member: StoppedMember, shown: ReadonlySet<NoteId>): Promise<LastAnswers | null> {
  const parts = member.lifecycle.readyCluster?.parts;
  const status = member.status();
  if (parts === undefined || status.cluster?.agreement.state !== 'agreed' || wasLeftBehind(status)) return null;
  const notes = parts.noteList.lines();
  const open = notes
    .filter(({ note }) => shown.has(note))
    .map(({ note }) => ({ note, text: parts.noteList.textOf(note) }));
  if (open.length === 0) return null;
  const used = new Set(open.flatMap(({ text }) => attachmentsIn(text)));
  const { images, files } = await parts.attachments.lines();
  return {
    status: statusAtRest(status, status.cluster),
    notes,
    open,
    attachments: [...images, ...files].filter(({ name }) => used.has(name)),
    viewed: await member.viewedFile.read(),
    unsent: (await member.unsentFile.read()).notes,
  };
}

/** Keeps only what will still be true at the next launch. Every field is listed, so that a new one needs a decision. */
function statusAtRest({ self, phase, keptCopies }: MemberStatus, cluster: ClusterStatus): MemberStatus {
  const { id, name, term, commitIndex, appliedIndex, lastIndex, firstIndex, snapshotIndex, full, votes } = cluster;
  return {
    self: { ...self, addresses: [] },
    phase,
    cluster: {
      ...{ id, name, term, commitIndex, appliedIndex, lastIndex, firstIndex, snapshotIndex, full, votes },
      role: 'follower',
      leader: null,
      members: cluster.members.map(memberAtRest),
      newcomers: cluster.newcomers.map((line) => ({ ...line, connected: false })),
      ...(cluster.namesakes && { namesakes: cluster.namesakes }),
      reachable: 1,
      writable: false,
      snapshotTransfers: [],
      agreement: { state: 'agreed', comparedIndex: 0 },
      disk: { state: 'ok', freeBytes: null },
      lostMajority: null,
      recovery: null,
      elsewhere: [],
      featureLevel: { ...cluster.featureLevel, heldBackBy: [] },
    },
    unseen: [],
    sightings: [],
    joinRequests: [],
    invites: [],
    waitingEdits: 0,
    foundTexts: 0,
    keptCopies,
    backup: null,
    unpluggedUntilMs: null,
  };
}

function memberAtRest(line: MemberLine): MemberLine {
  const { member, fingerprint, name, label, formerNames = [], person, color, self, vote, guest, observer } = line;
  return {
    ...{ member, fingerprint, name, formerNames, color, self, vote, guest, observer },
    ...(label !== undefined && { label }),
    ...(person !== undefined && { person }),
    role: self ? 'follower' : 'away',
    connected: self,
    demotedFor: null,
    awaySinceMs: null,
    matchIndex: null,
    differs: false,
    disk: null,
    addresses: [],
    appVersion: null,
    foreign: null,
  };
}
