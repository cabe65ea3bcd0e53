import { transferSnapshot } from './snapshot-transfer.ts';
import type { MemberId, Message } from '../../raft/types.ts';
import type { Environment } from './environment.ts';
import type { MemberRun, MessageInput, SendEffect, SendSnapshotEffect } from './member-run.ts';
import type { MemberLinks, SimulatedMember } from './member.ts';
import type { SentMessage } from './observer.ts';

/** Carries messages and snapshots between the members, and tells them about opened and closed connections. */
export class Connections implements MemberLinks {
  readonly #environment: Environment;
  readonly #members: ReadonlyMap<MemberId, SimulatedMember>;

  constructor(environment: Environment, members: ReadonlyMap<MemberId, SimulatedMember>) {
    this.#environment = environment;
    this.#members = members;
  }

  send(sender: SimulatedMember, { to, message }: SendEffect): void {
    const environment = this.#environment;
    const { network, coverage, observer } = environment;
    environment.invariants.sent(sender.id, to, message);
    const receiver = this.#members.get(to);
    if (receiver === undefined) return;
    if (receiver.run === null) return observer?.lost(sentMessage(sender, receiver, message));
    const delivery = network.send(sender.number, receiver.number, environment.nowMs);
    const [firstAtMs, secondAtMs] = delivery.copiesAtMs;
    if (delivery.mayBeOvertaken) coverage.count('messages reordered');
    if (firstAtMs === undefined) {
      observer?.lost(sentMessage(sender, receiver, message));
      return coverage.count('messages lost');
    }
    const input: MessageInput = { type: 'message', from: sender.id, message };
    const deliver = (): void => {
      const { run } = receiver;
      if (run === null) return;
      coverage.count('messages delivered');
      receiver.whenAwake(run, () => receiver.step(input));
    };
    const arrive = (): void => {
      if (network.isOpen(sender.number, receiver.number, delivery.connection)) deliver();
    };
    if (observer === null) environment.at(firstAtMs, arrive);
    else observer.carry(sentMessage(sender, receiver, message), firstAtMs, arrive);
    if (secondAtMs === undefined) return;
    coverage.count('messages duplicated');
    // The second copy may arrive on a later connection, or after a restart of the receiver. Old messages must do no harm.
    environment.scheduleFaultAt(secondAtMs, () => {
      if (network.isConnected(sender.number, receiver.number)) deliver();
    });
  }

  sendSnapshot(sender: SimulatedMember, run: MemberRun, effect: SendSnapshotEffect): void {
    const receiver = this.#members.get(effect.to);
    if (receiver !== undefined) transferSnapshot(this.#environment, sender, run, receiver, effect);
  }

  openAll(member: SimulatedMember): void {
    for (const other of this.#members.values()) {
      const isReachable = other.run !== null && this.#environment.network.isConnected(member.number, other.number);
      if (other !== member && isReachable) this.open(member, other);
    }
  }

  closeAll(member: SimulatedMember): void {
    for (const other of this.#members.values()) if (other !== member) this.close(member, other);
  }

  open(a: SimulatedMember, b: SimulatedMember): void {
    const environment = this.#environment;
    for (const [member, peer] of bothWays(a, b)) {
      member.at(environment.nowMs + environment.network.drawDelayMs() + 1, () => {
        if (peer.run !== null && environment.network.isConnected(member.number, peer.number))
          member.step({ type: 'peer-connected', peer: peer.id });
      });
    }
  }

  /** Closes the connection. Messages in flight are lost, and both members are notified. */
  close(a: SimulatedMember, b: SimulatedMember): void {
    const environment = this.#environment;
    environment.network.close(a.number, b.number);
    environment.coverage.count('connections closed');
    for (const [member, peer] of bothWays(a, b)) {
      member.at(environment.nowMs + environment.network.drawDelayMs(), () =>
        member.step({ type: 'peer-disconnected', peer: peer.id }),
      );
    }
  }
}

function sentMessage(sender: SimulatedMember, receiver: SimulatedMember, message: Message): SentMessage {
  return { from: sender.number, to: receiver.number, message };
}

function bothWays(a: SimulatedMember, b: SimulatedMember): [SimulatedMember, SimulatedMember][] {
  return [
    [a, b],
    [b, a],
  ];
}
