/** Methods that concern this laptop itself. */
import { z } from 'zod';
import { eventTopics } from './events.ts';
import type { LogLine } from './cluster/log.ts';
import type { MemberStatus } from './cluster/member-status.ts';
import type { MetricsReport } from './cluster/metrics.ts';
import { name, none, wait } from './shared/parameters.ts';

export const laptopMethods = {
  status: none,
  /** Sets the events that this connection receives, replacing any previous subscription. */
  subscribe: z.object({ topics: z.array(z.enum(eventTopics)).max(20) }).strict(),
  setName: z.object({ name }).strict(),
  /** Sets what tells this laptop from others with the same name. Only members learn it. */
  setLabel: z.object({ label: name }).strict(),
  /**
   * Prepares this laptop for sleep. It hands over leadership and then gives up its vote, so that the others can
   * continue without it. Resolves within 2 s, or `timeoutMs`. The laptop regains its vote after `wake`, or if it is
   * still awake 30 s later.
   */
  sleep: z.object(wait).strict(),
  /** Asks for this laptop's vote back after sleep. */
  wake: none,
  /**
   * Disconnects this laptop from all others for 20 s, as an experiment. It reconnects automatically at
   * `status.unpluggedUntilMs`, and further calls until then have no effect.
   */
  unplug: none,
  /** Returns this member's counters and latencies since startup. */
  metrics: none,
  /**
   * Dismisses the notice about a failed join (`status.phase`) or, if there is none, about a removal or a copied
   * directory.
   */
  dismiss: none,
  /** Clears `onlyHereSinceMs`. It only returns for later work, after this work has reached another laptop or a backup. */
  dismissReminder: none,
  /** Returns the last log entries, newest first. */
  log: z.object({ limit: z.number().int().min(1).max(200).optional() }).strict(),
} as const;

export interface LaptopResults {
  status: MemberStatus;
  subscribe: Record<string, never>;
  setName: Record<string, never>;
  setLabel: Record<string, never>;
  /**
   * - `resting`: the others continue without this laptop.
   * - `last`: no other member was awake.
   * - `alone`: too few members were reachable to remove its vote.
   * - `late`: time ran out. The others will notice that it is gone.
   * - `keeping`: this laptop keeps its vote, because the cluster uses the `keep` policy.
   */
  sleep: { closing: 'resting' | 'last' | 'alone' | 'late' | 'keeping' };
  wake: Record<string, never>;
  unplug: { untilMs: number };
  metrics: MetricsReport;
  dismiss: Record<string, never>;
  dismissReminder: Record<string, never>;
  log: { entries: LogLine[] };
}
