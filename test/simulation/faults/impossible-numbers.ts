import { isCount, numberLimit } from '../../../src/raft/types.ts';
import { violated } from '../../../src/simulation/shared/violation.ts';
import type { SimulatedCluster } from '../../../src/simulation/members/cluster.ts';
import type { SimulatedMember } from '../../../src/simulation/members/member.ts';

/** Numbers that no correct member sends. */
export const impossibleNumbers = [
  numberLimit,
  Number.MAX_SAFE_INTEGER,
  2 ** 53,
  1e300,
  Infinity,
  NaN,
  -1,
  0.5,
] as const;

/** Repeats the latest message with an impossible number in one field. The member must reject the message completely. */
export function sendImpossibleNumber(
  cluster: SimulatedCluster,
  member: SimulatedMember,
  fieldNumber: number,
  number: number,
): void {
  const { run } = member;
  const received = run?.lastReceived ?? null;
  if (run === null || received === null || member.isPaused || received.message.epoch !== run.epoch) return;
  const fields = Object.entries(received.message).filter(([, value]) => typeof value === 'number');
  const [field] = fields[fieldNumber % fields.length] ?? [];
  if (field === undefined || isCount(number)) return;
  member.settle();
  if (member.run !== run) return;
  cluster.countEvent();
  cluster.trace(`${member.id} ← ${received.from}  ${received.message.type} with ${field} ${number}`);
  const before = JSON.stringify(run.raft.status());
  const message = { ...received.message, [field]: number };
  const { effects } = member.stepCore(run, { type: 'message', from: received.from, message });
  const isRejected = effects.every(({ type }) => type === 'trace') && JSON.stringify(run.raft.status()) === before;
  if (!isRejected)
    violated('impossible-number-rejected', `${member.id} accepts a ${message.type} with ${field} ${number}`);
  cluster.coverage.count('impossible numbers rejected');
}
