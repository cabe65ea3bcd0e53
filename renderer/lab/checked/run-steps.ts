import type {
  CheckedMessage,
  CheckedRun,
  CheckedState,
  CheckedStep,
} from '../../../src/api/checked-run/checked-run.ts';

interface ReceivedMessage {
  readonly message: CheckedMessage;
  readonly from: number;
  /** The number of the step that sent the message. */
  readonly step: number;
}

/** A step with the facts that earlier steps know about it. */
export interface ReplayedStep extends CheckedStep {
  /** 0 for the first start of each server. */
  readonly number: number;
  readonly before: CheckedState | null;
  readonly received: ReceivedMessage | null;
}

/** Returns the first starts, and then the steps. */
export function replayedSteps({ starts, steps }: CheckedRun): ReplayedStep[] {
  const states = new Map<number, CheckedState | null>();
  const sent = new Map<number, ReceivedMessage>();
  return [...starts, ...steps].map((step, position) => {
    const number = Math.max(0, position + 1 - starts.length);
    const before = states.get(step.me) ?? null;
    const received = step.event.type === 'message' ? (sent.get(step.event.id) ?? null) : null;
    states.set(step.me, step.state);
    for (const message of step.sent) sent.set(message.id, { message, from: step.me, step: number });
    return { ...step, number, before, received };
  });
}
