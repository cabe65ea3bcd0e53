import type { Messages } from '../../../i18n/en/index.ts';
import { confirmationsIn, type TracedCommit } from '../replay/commit-timeline.ts';

/** Describes the commit if it is among the steps, and otherwise the last step. */
export function commitSentence(
  t: Messages['live']['panel']['slowMotion'],
  { index, leader, voters, steps }: TracedCommit,
  nameOf: (member: string) => string,
): string {
  const step = steps.find(({ type }) => type === 'committed') ?? steps.at(-1);
  if (step === undefined || step.type === 'appended') return t.appended(nameOf(leader), index);
  const holders = confirmationsIn(steps.slice(0, steps.indexOf(step) + 1)).length;
  const time = t.time(roundedMs(step.afterMs));
  if (step.type === 'committed') return t.committed(index, holders, voters.length, time);
  return t[step.type](nameOf(step.member), holders, voters.length, time);
}

/** Keeps a decimal for short times, whose order it would otherwise hide. */
export const roundedMs = (ms: number): number => (ms < 10 ? Math.max(0.1, Number(ms.toFixed(1))) : Math.round(ms));
