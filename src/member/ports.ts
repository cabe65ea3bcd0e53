import { join } from 'node:path';
import { createNetwork } from '../network/libp2p-network.ts';
import { systemClock, type Clock } from '../system/clock.ts';
import { systemRandomness, type Randomness } from '../system/randomness.ts';
import { JobThread, type JobPort } from '../notebook/editing/job-thread.ts';
import { openMember } from '../lifecycle/open-member.ts';
import type { VisitorGatewayOptions } from '../visitors/serving/visitor-gateway.ts';
import type { VisitPort } from '../visitors/serving/visit-server.ts';

/**
 * A member's interfaces to the outside world. Virtual-time tests replace them all, to run several members in one
 * process.
 */
export interface MemberPorts {
  readonly clock: Clock;
  readonly random: Randomness;
  readonly jobs: JobPort;
  /** The returned directory provides the storage ports: files, compression and a clock. */
  readonly openMember: typeof openMember;
  readonly createNetwork: typeof createNetwork;
  readonly createVisitPort: (options: VisitorGatewayOptions) => Promise<VisitPort>;
}

export const systemPorts: MemberPorts = {
  clock: systemClock,
  random: systemRandomness,
  jobs: new JobThread(() => join(__dirname, 'merge-worker.cjs')),
  openMember,
  createNetwork,
  // Loaded lazily, because most members never share anything.
  createVisitPort: async (options) => new (await import('../visitors/serving/visit-server.ts')).VisitServer(options),
};
