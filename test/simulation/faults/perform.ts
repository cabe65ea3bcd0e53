import { isInMask } from '../../../src/simulation/faults/actions.ts';
import { burst, edit, useRegister } from '../../../src/simulation/faults/client-operations.ts';
import { closeLaptop } from './closing.ts';
import { impossibleNumbers, sendImpossibleNumber } from './impossible-numbers.ts';
import { loseMajority } from './lost-majority.ts';
import { addObservers, change, rejoin, replace, transfer } from '../../../src/simulation/faults/membership-changes.ts';
import { partitionFor, cutOffLeader } from './network-faults.ts';
import { readmit } from './readmission.ts';
import { restoreDirectory } from '../../../src/simulation/faults/restored-directory.ts';
import type { SimulatedCluster } from '../../../src/simulation/members/cluster.ts';
import type { SimulatedMember } from '../../../src/simulation/members/member.ts';
import type { Action } from '../../../src/simulation/faults/actions.ts';

/** Performs an action now. Faults that have a duration schedule their own end. */
export function perform(cluster: SimulatedCluster, action: Action): void {
  const { coverage } = cluster;
  switch (action.type) {
    case 'client': {
      const member = cluster.numbered(action.member);
      const register = cluster.history(member.epoch).register(action.register);
      return useRegister(cluster, member, register, action.verb);
    }
    case 'edit':
      return edit(cluster.numbered(action.member));
    case 'burst':
      return burst(cluster, cluster.numbered(action.member), action.count);
    case 'crash': {
      const { point, downMs } = action;
      const member = cluster.target(action.member);
      if (member.run === null) return;
      if (point !== 'now') {
        member.plannedCrash = { point, downMs };
        return;
      }
      member.crashAnywhere();
      return cluster.scheduleFault(downMs, () => member.start());
    }
    case 'disk-stall': {
      const member = cluster.target(action.member);
      cluster.trace(`the disk of ${member.id} stalls for ${action.durationMs.toFixed(0)} ms`);
      coverage.count('disk stalls');
      member.diskStalledUntilMs = Math.max(member.diskStalledUntilMs, cluster.nowMs + action.durationMs);
      return;
    }
    case 'pause': {
      const member = cluster.target(action.member);
      if (member.isPaused) return;
      member.pause(action.clockContinues);
      return cluster.scheduleFault(action.durationMs, () => member.wake());
    }
    case 'close':
      return closeLaptop(cluster, cluster.target(action.member), action);
    case 'clock-jump': {
      const member = cluster.target(action.member);
      cluster.trace(`the clock of ${member.id} jumps by ${action.aheadMs.toFixed(0)} ms`);
      coverage.count('clock jumps');
      member.clock.jump(cluster.nowMs, action.aheadMs);
      return member.rearmTimer();
    }
    case 'clock-drift': {
      const member = cluster.target(action.member);
      member.clock.setRate(cluster.nowMs, action.rate);
      return member.rearmTimer();
    }
    case 'restore-directory':
      return restoreDirectory(cluster, cluster.target(action.member), action.asker, action.delayMs);
    case 'partition': {
      coverage.count('partitions');
      const isCut = (from: SimulatedMember, to: SimulatedMember): boolean =>
        isInMask(action.sides, from) !== isInMask(action.sides, to);
      return partitionFor(cluster, action.durationMs, action.isNoticed, isCut);
    }
    case 'one-way': {
      const sender = cluster.target(action.from);
      const receiver = cluster.numbered(action.to);
      if (sender === receiver) return;
      coverage.count('one-way cuts');
      return partitionFor(cluster, action.durationMs, false, (from, to) => from === sender && to === receiver);
    }
    case 'bridge': {
      coverage.count('bridges');
      const bridge = cluster.target(action.over);
      const isCut = (from: SimulatedMember, to: SimulatedMember): boolean =>
        from !== bridge && to !== bridge && isInMask(action.sides, from) !== isInMask(action.sides, to);
      return partitionFor(cluster, action.durationMs, false, isCut);
    }
    case 'isolate': {
      coverage.count('isolations');
      const member = cluster.target(action.member);
      const isCut = (from: SimulatedMember, to: SimulatedMember): boolean => (from === member) !== (to === member);
      return partitionFor(cluster, action.durationMs, action.isNoticed, isCut);
    }
    case 'disconnect': {
      const member = cluster.target(action.member);
      const other = cluster.numbered(action.other);
      if (member === other) return;
      cluster.trace(`the connection between ${member.id} and ${other.id} closes`);
      cluster.connections.close(member, other);
      return cluster.connections.open(member, other);
    }
    case 'cut-off-leader':
      return cutOffLeader(cluster, action.keeps, action.durationMs);
    case 'impossible-number': {
      const number = impossibleNumbers[action.number] ?? -1;
      return sendImpossibleNumber(cluster, cluster.target(action.member), action.field, number);
    }
    case 'change':
      return change(cluster, action);
    case 'add-observers':
      return addObservers(cluster, cluster.target(action.asker), action.count);
    case 'rejoin':
      return rejoin(cluster, action.member, action.asker);
    case 'readmit':
      return readmit(cluster, action);
    case 'replace':
      return replace(cluster, cluster.target(action.member), action.asker);
    case 'transfer':
      return transfer(cluster, action, 0);
    case 'lose-majority':
      return loseMajority(cluster, cluster.target(action.survivor), action);
  }
}
