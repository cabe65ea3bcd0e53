/** Encodes and decodes the messages of `/raftpad/reach/1`. */
import { DecodeError, guardDecode, lookUpEnum, text, wholeNumber } from '../../wire/checks.ts';
import { raftpad } from '../../wire/generated/raftpad.js';
import type { ProbeOutcome } from './dial-probe.ts';
import { invertTable } from '../codec/entry-codec.ts';

export interface ReachAsk {
  /** The requester's TCP port. */
  readonly port: number;
}
export interface ReachAnswer {
  /**
   * The result of dialling back. `other-peer` means that a different program or peer is listening there, and `busy`
   * that the request was rate-limited and nothing was dialled.
   */
  readonly outcome: ProbeOutcome | 'other-peer' | 'busy';
  readonly tookMs: number;
  /** The host that was dialled, which is the requester's address as the peer sees it. */
  readonly host: string;
}

/** The lowest port that we dial back to. The well-known ports below it belong to other programs. */
export const lowestPort = 1024;
const highestPort = 65_535;
const hostLength = 64;

export function encodeReachAsk({ port }: ReachAsk): Uint8Array {
  return raftpad.ReachAsk.encode({ port });
}

export function decodeReachAsk(bytes: Uint8Array): ReachAsk {
  return guardDecode('reach request', () => {
    const port = wholeNumber(raftpad.ReachAsk.decode(bytes).port, 'port');
    if (port < lowestPort || port > highestPort) throw new DecodeError('port is out of range');
    return { port };
  });
}

const outcomes = {
  connected: raftpad.ReachOutcome.REACH_CONNECTED,
  refused: raftpad.ReachOutcome.REACH_REFUSED,
  'no-answer': raftpad.ReachOutcome.REACH_NO_ANSWER,
  'no-route': raftpad.ReachOutcome.REACH_NO_ROUTE,
  'not-allowed': raftpad.ReachOutcome.REACH_NOT_ALLOWED,
  failed: raftpad.ReachOutcome.REACH_FAILED,
  'other-peer': raftpad.ReachOutcome.REACH_OTHER_PEER,
  busy: raftpad.ReachOutcome.REACH_BUSY,
} as const;
const outcomeNames = invertTable(outcomes);

export function encodeReachAnswer({ outcome, tookMs, host }: ReachAnswer): Uint8Array {
  return raftpad.ReachAnswer.encode({ outcome: outcomes[outcome], tookMs: Math.round(tookMs), host });
}

export function decodeReachAnswer(bytes: Uint8Array): ReachAnswer {
  return guardDecode('reach answer', () => {
    const wire = raftpad.ReachAnswer.decode(bytes);
    return {
      outcome: lookUpEnum(outcomeNames, wire.outcome, 'outcome'),
      tookMs: wholeNumber(wire.tookMs, 'tookMs'),
      host: text(wire.host, hostLength, 'host'),
    };
  });
}
