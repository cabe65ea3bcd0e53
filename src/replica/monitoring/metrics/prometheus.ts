import type { DurationMetrics, MetricsReport } from '../../../api/cluster/metrics.ts';

type Sample = readonly [labels: string, value: number];

/** Formats metrics in the Prometheus text format (https://prometheus.io/docs/instrumenting/exposition_formats/). */
export function prometheusText(report: MetricsReport): string {
  const { cluster, memory, elections, snapshots } = report;
  return [
    metric('process_start_time_seconds', 'gauge', 'Start of the member', [['', report.startedAtMs / 1_000]]),
    metric('process_cpu_seconds_total', 'counter', 'Processor time', [['', report.processorMs / 1_000]]),
    metric('process_resident_memory_bytes', 'gauge', 'Memory of the process', [['', memory.residentBytes]]),
    metric('raftpad_heap_bytes', 'gauge', 'Memory of JavaScript objects', [['', memory.heapBytes]]),
    metric('raftpad_commands_total', 'counter', 'Applied commands', [['', report.commands]]),
    metric('raftpad_mended_merges_total', 'counter', 'Merges that the gate corrected', [['', report.mendedMerges]]),
    metric('raftpad_elections_total', 'counter', 'Elections of this laptop, and new leaders that it followed or was', [
      ['{event="started"}', elections.started],
      ['{event="won"}', elections.won],
      ['{event="leader"}', elections.leaders],
    ]),
    metric('raftpad_snapshots_total', 'counter', 'Snapshots', [
      ['{event="taken"}', snapshots.taken],
      ['{event="sent"}', snapshots.sent],
      ['{event="installed"}', snapshots.installed],
    ]),
    histogram(
      'raftpad_majority_seconds',
      'Time until a majority stored an entry, on the leader',
      report.timeToMajority,
    ),
    histogram('raftpad_disk_write_seconds', 'Time of a durable write to the log', report.diskWrites),
    ...(cluster === null ? [] : clusterText(cluster)),
  ].join('');
}

function clusterText(cluster: NonNullable<MetricsReport['cluster']>): string[] {
  return [
    metric('raftpad_role', 'gauge', 'The role of this laptop', [[`{role="${cluster.role}"}`, 1]]),
    metric('raftpad_term', 'gauge', 'The current term', [['', cluster.term]]),
    metric('raftpad_log_index', 'gauge', 'Positions in the log', [
      ['{position="last"}', cluster.lastIndex],
      ['{position="committed"}', cluster.commitIndex],
      ['{position="applied"}', cluster.appliedIndex],
      ['{position="snapshot"}', cluster.snapshotIndex],
    ]),
    metric('raftpad_members', 'gauge', 'Members, including this laptop', [
      ['{state="all"}', cluster.members],
      ['{state="reachable"}', cluster.reachable],
    ]),
  ];
}

function metric(name: string, type: 'gauge' | 'counter', help: string, samples: readonly Sample[]): string {
  const lines = samples.map(([labels, value]) => `${name}${labels} ${value}\n`);
  return `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${lines.join('')}`;
}

function histogram(name: string, help: string, { count, totalMs, buckets }: DurationMetrics): string {
  const lines = buckets.map(({ upToMs, count: upTo }) => `${name}_bucket{le="${upToMs / 1_000}"} ${upTo}\n`);
  const total = `${name}_bucket{le="+Inf"} ${count}\n${name}_sum ${totalMs / 1_000}\n${name}_count ${count}\n`;
  return `# HELP ${name} ${help}\n# TYPE ${name} histogram\n${lines.join('')}${total}`;
}
