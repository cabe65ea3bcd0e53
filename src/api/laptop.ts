/** The methods about this laptop itself. */
import { z } from 'zod';
import { eventTopics } from './events.ts';
import type { LogLine } from './cluster/log.ts';
import type { MemberStatus } from './cluster/member-status.ts';
import type { MetricsReport } from './cluster/metrics.ts';
import { name, none, wait } from './shared/parameters.ts';

export const laptopMethods = {
  status: none,
  /** Chooses the events that this connection receives. Replaces the earlier choice. */
  subscribe: z.object({ topics: z.array(z.enum(eventTopics)).max(20) }).strict(),
  setName: z.object({ name }).strict(),
  /**
   * Prepares for the sleep of this laptop: it gives up its vote, and leadership before that, so that the others can continue
   * without it. Resolves after 2 s at the latest, or after `timeoutMs`. The laptop votes again after `wake`, or if it is
   * still awake 30 s later.
   */
  sleep: z.object(wait).strict(),
  /** Asks for the vote of this laptop again, after its sleep. */
  wake: none,
  /**
   * Disconnects this laptop from all others for 20 s, as an experiment. The connections return by themselves. Another call
   * meanwhile changes nothing. `status.unpluggedUntilMs` shows the end.
   */
  unplug: none,
  /** Returns counters and durations of this laptop since its member started. */
  metrics: none,
  /** Clears the notice of a failed attempt to join (`status.phase`), or else that of a removal or a copied directory. */
  dismiss: none,
  /** Returns the last log entries, newest first. */
  log: z.object({ limit: z.number().int().min(1).max(200).optional() }).strict(),
} as const;

export interface LaptopResults {
  status: MemberStatus;
  subscribe: Record<string, never>;
  setName: Record<string, never>;
  /**
   * - `resting`: the others continue without this laptop.
   * - `last`: no other member was awake.
   * - `alone`: too few members were reachable to take the vote away.
   * - `late`: the time was too short. The others will notice the absence.
   * - `keeping`: this laptop keeps its vote, because the cluster has the rule `keep`.
   */
  sleep: { closing: 'resting' | 'last' | 'alone' | 'late' | 'keeping' };
  wake: Record<string, never>;
  unplug: { untilMs: number };
  metrics: MetricsReport;
  dismiss: Record<string, never>;
  log: { entries: LogLine[] };
}
