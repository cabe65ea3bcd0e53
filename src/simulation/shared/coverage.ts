/** Situations that a run should reach. A long run reports those that no seed reached, because they were not tested. */
export const coverageNames = [
  'elections',
  'pre-votes rejected',
  'votes rejected',
  'leaders without quorum stepped down',
  'leaders with a stalled disk stepped down',
  'two leaders at the same time',
  'entries committed',
  'commits of older terms',
  'truncations',
  'configurations rolled back',
  'configuration changes',
  'joint states reached',
  'learners promoted',
  'observers added',
  'voters demoted',
  'resting voters demoted',
  'silent voters demoted',
  'members shut down gracefully',
  'last members shut down',
  'clusters shut down to one member',
  'members shut down with their votes',
  'majorities that wrote the next morning',
  'members removed',
  'leaders removed',
  'members rejoined',
  'groups of wiped members readmitted',
  'readmitted members cut off as an old quorum',
  'members replaced',
  'membership changes rejected',
  'recoveries from a lost majority',
  'committed entries lost with a majority',
  'uncommitted entries kept by a recovery',
  'newcomers to a new epoch',
  'members returned to an old epoch',
  'commits in an old epoch',
  'messages of another epoch rejected',
  'transfers requested',
  'transfers completed',
  'transfers failed',
  'transfers without faults',
  'learners promoted under load',
  'leaders cut off from the majority',
  'data directories restored',
  'impossible numbers rejected',
  'snapshots taken',
  'logs compacted',
  'snapshots sent',
  'snapshot transfers failed',
  'snapshots installed',
  'snapshot chunks received',
  'snapshot transfers resumed',
  'snapshot chunks of a former leader',
  'snapshots replaced while being sent',
  'snapshots received for an earlier attempt',
  'restarts from a snapshot',
  'crashes',
  'crashes before a sync',
  'crashes after a sync',
  'torn writes',
  'writes lost at a crash',
  'commit indexes lost at a crash',
  'restarts',
  'pauses',
  'clock jumps',
  'disk stalls',
  'messages delivered',
  'messages lost',
  'messages duplicated',
  'messages reordered',
  'connections closed',
  'partitions',
  'one-way cuts',
  'bridges',
  'isolations',
  'writes synced',
  'compare-and-sets succeeded',
  'compare-and-sets failed',
  'notes edited',
  'notes returned from the bin',
  'reads completed',
  'reads by followers',
  'client timeouts',
  'retries after timeouts',
  'proposals held',
  'partial faults with progress',
  'leaders undisturbed by a partial fault',
  'leaders lost in an idle cluster',
  'register histories checked',
] as const;
export type CoverageName = (typeof coverageNames)[number];

export class Coverage {
  readonly counts: Record<CoverageName, number>;

  constructor() {
    this.counts = Object.fromEntries(coverageNames.map((name) => [name, 0])) as Record<CoverageName, number>;
  }

  count(name: CoverageName, by = 1): void {
    this.counts[name] += by;
  }

  add(other: Readonly<Record<CoverageName, number>>): void {
    for (const name of coverageNames) this.counts[name] += other[name];
  }

  missing(): CoverageName[] {
    return coverageNames.filter((name) => this.counts[name] === 0);
  }
}
