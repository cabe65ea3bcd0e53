/** The client calls in a checked run. Retries count as part of the original call. */
import type { CheckedRequest, CheckedRun } from '../../../src/api/checked-run/checked-run.ts';
import type { ReplayedStep } from '../../../src/api/checked-run/run-steps.ts';

export interface RunCall {
  readonly request: CheckedRequest;
  /** The step of the first request. */
  readonly step: number;
  /** The server that has responded, or else the one that was asked last. */
  server: number;
  /** The step of the first response, and the distinct values of all responses. */
  response: { readonly step: number; readonly values: Set<string> } | null;
}

/** Returns the state of the calls after a step, oldest first. */
export function callsUntil({ steps }: CheckedRun, lastStep: number): RunCall[] {
  const calls = new Map<string, RunCall>();
  for (const [position, { me, event, responses = [] }] of steps.slice(0, lastStep).entries()) {
    const step = position + 1;
    if (event.type === 'request') {
      const call = calls.get(keyOf(event.request)) ?? { request: event.request, step, server: me, response: null };
      if (call.response === null) call.server = me;
      calls.set(keyOf(event.request), call);
    }
    for (const response of responses) {
      const call = calls.get(keyOf(response));
      if (call === undefined) continue;
      if (call.response === null) call.server = me;
      call.response ??= { step, values: new Set() };
      call.response.values.add(response.value);
    }
  }
  return [...calls.values()];
}

/** Maps log commands to labels short enough for an entry. Each program encodes calls in its own format, such as JSON. */
export function callLabels(steps: readonly ReplayedStep[]): Map<string | null, string> {
  const labels = new Map<string | null, string>();
  for (const { event, before, state } of steps) {
    const appended = state?.log.slice(before?.log.length).at(-1)?.command ?? null;
    if (event.type !== 'request' || appended === null) continue;
    labels.set(appended, event.request.op === 'get' ? callText(event.request) : event.request.value);
  }
  return labels;
}

export function withLabels(step: ReplayedStep, labels: ReadonlyMap<string | null, string>): ReplayedStep {
  if (step.state === null || labels.size === 0) return step;
  const labelled = <Entry extends { command: string | null }>(entry: Entry): Entry => ({
    ...entry,
    command: labels.get(entry.command) ?? entry.command,
  });
  return { ...step, state: { ...step.state, log: step.state.log.map(labelled) }, applied: step.applied.map(labelled) };
}

/** Returns, for example, `append x a` or `get x`. */
export const callText = ({ op, key, value }: CheckedRequest): string => `${op} ${key} ${value}`.trim();

const keyOf = ({ client, number }: Pick<CheckedRequest, 'client' | 'number'>): string => `${client}/${number}`;
