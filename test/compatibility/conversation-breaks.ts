/** The documented behaviour that has changed since the last release, and how its conversation is adapted to that. */
import type { Json, Step } from './conversation-steps.ts';

interface Break {
  /** Words from the changelog's entry. */
  readonly changelog: string;
  /** Returns the steps that replace a recorded one. */
  readonly adapt: (step: Step) => Step[];
  /** The fields whose values may differ. */
  readonly fields?: readonly string[];
}

type Call = Extract<Step, { type: 'call' | 'poll' }>;

export const breaks: readonly Break[] = [
  {
    changelog: 'Pass `"votes":"shrink"`',
    adapt: (step) => [isCall(step, 'create') ? withDefaults(step, { votes: 'shrink' }) : step],
  },
  {
    changelog: 'Pass `"guestsVote":true`',
    adapt: (step) => [isCall(step, 'createInvite') ? withDefaults(step, { guestsVote: true }) : step],
  },
  {
    changelog: 'no `raise-feature-level` entry',
    adapt: (step) => [withoutRaisedLevel(step)],
  },
  {
    changelog: '`rejoin` and `join` always merge',
    adapt: withoutUnmergedText,
    fields: ['foundTexts', 'waitingEdits', 'notice.found', 'found.list.texts'],
  },
  {
    changelog: 'leaves no archived copy',
    adapt: (step) => [step],
    fields: ['keptCopies'],
  },
];

/** The recording's offline edits became recovered text, and then a new note. Here, that note is written directly. */
function withoutUnmergedText(step: Step): Step[] {
  if (isCall(step, 'notes.edit') && JSON.stringify(step.params).includes('Only here.')) return [];
  if (isCall(step, 'found.read') || isCall(step, 'found.discard')) return [];
  if (!isCall(step, 'found.add')) return [step];
  const { id: note, title } = step.params as { id: string; title: string };
  const splices = [{ from: 0, to: 0, insert: 'Only here. tent\nSee [[Plan]]' }];
  const answer = { result: {} };
  return [
    { ...step, method: 'notes.create', params: { note, title }, answer },
    { ...step, method: 'notes.edit', params: { note, splices, committed: true }, answer },
  ];
}

function withoutRaisedLevel(step: Step): Step {
  const revive = (key: string, value: unknown): unknown =>
    key === 'entries' && Array.isArray(value)
      ? value.filter((entry) => entry.what?.type !== 'raise-feature-level')
      : value;
  return JSON.parse(JSON.stringify(step), revive) as Step;
}

function isCall<M extends string>(step: Step, method: M): step is Call & { readonly method: M } {
  return step.type === 'call' && step.method === method;
}

function withDefaults(call: Call, defaults: Record<string, Json>): Call {
  return { ...call, params: { ...defaults, ...(call.params as Record<string, Json>) } };
}
