import type { CheckedMessage, CheckedRun, CheckedState, CheckedStep, RunFault } from './checked-run.ts';

interface ReceivedMessage {
  readonly message: CheckedMessage;
  readonly from: number;
  /** The number of the step that sent the message. */
  readonly step: number;
}

/** A step, with context from earlier steps. */
export interface ReplayedStep extends CheckedStep {
  /** 0 for each server's initial startup. */
  readonly number: number;
  readonly before: CheckedState | null;
  readonly received: ReceivedMessage | null;
  /** Whether the user had crashed the server before this step. */
  readonly wasDown: boolean;
  /** The faults that the user injected after this step. */
  readonly faults: readonly RunFault[];
}

/** Returns each server's initial startup, followed by the steps. */
export function replayedSteps({ starts, steps, faults: timedFaults = [] }: CheckedRun): ReplayedStep[] {
  const states = new Map<number, CheckedState | null>();
  const sent = new Map<number, ReceivedMessage>();
  const crashed = new Set<number>();
  return [...starts, ...steps].map((step, position) => {
    const number = Math.max(0, position + 1 - starts.length);
    const before = states.get(step.me) ?? null;
    const received = step.event.type === 'message' ? (sent.get(step.event.id) ?? null) : null;
    states.set(step.me, step.state);
    for (const message of step.sent) sent.set(message.id, { message, from: step.me, step: number });
    const wasDown = crashed.delete(step.me);
    const isLastOfNumber = position + 1 >= starts.length;
    const faults = timedFaults
      .filter(({ afterStep }) => isLastOfNumber && afterStep === number)
      .map(({ fault }) => fault);
    for (const fault of faults) if (fault.type === 'crash') crashed.add(fault.me);
    return { ...step, number, before, received, wasDown, faults };
  });
}
