import { expect, it } from 'vitest';
import { en } from '../../../renderer/i18n/en/index.ts';
import { raftTerms } from '../../../renderer/i18n/terms/index.ts';
import { withTerms } from '../../../renderer/i18n/vocabulary.ts';
import { eventSentence, sentenceFor, displayRole } from '../../../renderer/lab/sentence.ts';
import { Lab } from '../../../src/simulation/lab/lab.ts';
import { allExtensions, noExtensions } from '../../../src/simulation/lab/moment.ts';
import { isRefusal } from '../../../src/simulation/lab/view/view.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { correctCore } from '../../simulation/lab/cores.ts';
import { drawAction } from '../../simulation/lab/random-actions.ts';
import type { LabAction } from '../../../src/simulation/lab/actions.ts';
import type { LabEvent, LabView, MemberView, PastMessage } from '../../../src/simulation/lab/view/view.ts';
import { sampleSize } from '../../support/thorough.ts';

const words = withTerms(en, raftTerms.en).lab;
const runs = sampleSize(1_500);
const justBeforeMs = 1e-9;

/** A short run that starts with rival candidates or with one leader, and then gets random faults. */
function randomRun(seed: number): Lab {
  const random = new Random(seed);
  const members = random.pick([3, 3, 4, 5]);
  const extensions = seed % 2 === 0 ? allExtensions : noExtensions;
  const lab = new Lab(correctCore, { seed, members, extensions, actions: [], atMs: 1 });
  const anybody = (): number => random.below(members);
  lab.act({ type: 'time-out', member: anybody() });
  while (random.chance(0.5)) lab.act({ type: 'time-out', member: anybody() });
  for (let turn = 0; turn < 8; turn += 1) {
    lab.advance(lab.nowMs + random.between(1, 70));
    const type = random.pick(['stop', 'time-out', 'remove', 'erase'] as const);
    lab.act(random.chance(0.2) ? { type, member: anybody() } : drawAction(random, lab.view()));
  }
  return lab;
}

const numbersIn = (sentence: string): number[] => (sentence.replace(/“.*?”/g, '').match(/\d+/g) ?? []).map(Number);
const votersOf = ({ group }: MemberView): number => new Set([...group.voters, ...group.votersOutgoing]).size;

/**
 * Counts the messages that reach a member at this instant. If there are several, the state between them is not
 * recorded.
 */
function arrivalsAt(lab: Lab, member: number, atMs: number): number {
  return lab.messagesBetween(atMs - justBeforeMs, atMs).filter(({ to, end }) => to === member && end !== null).length;
}

/**
 * Checks the name and numbers in a sentence against the states around its event. Returns null if the event makes no
 * claim.
 */
function isTrue(event: LabEvent, lab: Lab): boolean | null {
  if (event.type === 'action') return null;
  const view = lab.view(event.atMs);
  const now = view.members[event.member]!;
  const before = lab.view(event.atMs - justBeforeMs).members[event.member] ?? now;
  const sentence = eventSentence(event, words);
  const [first = NaN, second, third] = numbersIn(sentence);
  const entry = now.log.find(({ index }) => index === first);
  const isNamed = sentence.startsWith(words.names[event.member]!);
  const all = lab.events(-1);
  const hasWon = (member: number | null): boolean =>
    lab
      .timeline()
      .periods.some(
        (period) => period.state === 'leader' && period.term === first && period.member === (member ?? period.member),
      );
  switch (event.type) {
    case 'pre-vote':
      return isNamed && before.role !== 'leader' && first === before.term + 1;
    case 'campaign':
      return isNamed && now.term === first && now.votedFor === event.member;
    case 'pre-vote-failed':
      if (arrivalsAt(lab, event.member, event.atMs) > 1) return null;
      return (
        now.role !== 'candidate' && now.role !== 'leader' && (event.leader === null || event.leader === now.leader)
      );
    case 'not-elected': {
      const campaigned = (member: number): boolean =>
        all.some((each) => each.type === 'campaign' && each.member === member && each.term === first);
      return event.candidates.every(campaigned) && !hasWon(sentence.includes('nobody') ? null : event.member);
    }
    case 'elected': {
      const votes = lab
        .messagesBetween(0, event.atMs)
        .filter(
          ({ kind, to, term, end }) =>
            kind === 'vote' && to === event.member && term === first && end?.outcome === 'answer-counted',
        );
      const voters = new Set([event.member, ...votes.map(({ from }) => from)]);
      const counted = [...voters].filter((voter) =>
        [...before.group.voters, ...before.group.votersOutgoing].includes(voter),
      );
      return (
        isNamed &&
        now.role === 'leader' &&
        now.term === first &&
        second === counted.length &&
        third === votersOf(before)
      );
    }
    case 'stepped-down':
      if (before.role !== 'leader' || now.role === 'leader') return false;
      if (event.reason === 'removed') return !now.group.voters.includes(event.member);
      return event.reason === 'newer-term'
        ? first > before.term
        : lab.setUp.extensions!.checkQuorum || event.reason === 'disk-stalled';
    case 'appended':
      return isNamed && entry !== undefined && sentence.includes(`“${entry.text}”`) && entry.term === now.term;
    case 'committed': {
      const holders = view.members.filter(
        ({ log, durableIndex, snapshotIndex, absence }) =>
          absence === 'erased' || snapshotIndex >= first || (durableIndex >= first && log.includes(entry!)),
      );
      const isCounted =
        second === undefined ||
        (second <= holders.length && second > third! / 2 && [before, now].map(votersOf).includes(third!));
      return isNamed && now.commitIndex >= first && sentence.includes(`“${entry?.text}”`) && isCounted;
    }
    case 'rolled-back':
      return isNamed && before.lastIndex >= first && entry !== before.log.find(({ index }) => index === first);
    case 'group-changed':
      return now.log.some(
        ({ group, term }) =>
          term === now.term &&
          group !== undefined &&
          (sentence.startsWith('Joint')
            ? group.votersOutgoing.length > 0
            : group.voters.length === first && group.learners.length === (second ?? 0)),
      );
    case 'answered':
      return event.text === (now.applied!.at(-1) ?? '');
    case 'snapshot-taken':
    case 'snapshot-installed':
      return isNamed && now.snapshot?.lastIndex === first;
    case 'snapshot-sent':
    case 'transfer':
    case 'transfer-aborted':
      return isNamed && before.role === 'leader';
    case 'resent':
      return isNamed && lab.setUp.extensions!.resending && event.texts.every((text) => sentence.includes(text));
    case 'unanswered':
      return !lab.setUp.extensions!.resending;
  }
}

/** Checks the receiver's reason for rejecting a message against the message's fields and the receiver's state. */
function hasTrueOutcome({ end, rpc, term, from, to }: PastMessage, lab: Lab): boolean | null {
  if (end === null || !isRefusal(end.outcome)) return null;
  const receiver = lab.view(end.atMs - justBeforeMs).members[to]!;
  // A sleeping laptop does not handle the message until later.
  if (receiver.power !== 'on' || Number.isInteger(end.atMs) || arrivalsAt(lab, to, end.atMs) > 1) return null;
  const field = (name: string): number => (rpc!.fields.find((each) => each.name === name) as { value: number }).value;
  const last = receiver.log.at(-1)?.term ?? receiver.snapshot?.lastTerm ?? 0;
  const claims: Partial<Record<typeof end.outcome, () => boolean>> = {
    'stale-term': () => term < receiver.term,
    'term-not-newer': () => term <= receiver.term,
    'already-voted': () => term === receiver.term && receiver.votedFor !== null && receiver.votedFor !== from,
    'has-leader': () => receiver.leader !== null,
    'log-behind': () =>
      field('lastLogTerm') < last || (field('lastLogTerm') === last && field('lastLogIndex') < receiver.lastIndex),
    'entry-missing': () => field('prevLogIndex') > receiver.lastIndex,
    'term-differs': () =>
      receiver.log.find(({ index }) => index === field('prevLogIndex'))?.term !== field('prevLogTerm'),
    'disk-full': () => receiver.disk === 'full',
  };
  return claims[end.outcome]?.() ?? null;
}

/** Checks a laptop's label: “crashed” only if the user switched it off, and otherwise its Raft role. */
function hasTrueLabel(number: number, { members }: LabView, actions: readonly LabAction[]): boolean {
  const member = members[number]!;
  const did = (type: LabAction['type']): boolean =>
    actions.some((action) => action.type === type && 'member' in action && action.member === number);
  const { voters, votersOutgoing, learners } = member.group;
  const label = displayRole(number, member);
  if (label === 'off') return did('stop');
  if (label === 'paused') return did('pause');
  if (label === 'erased') return did('erase') && member.log.length === 0;
  if (label === 'removed') return did('remove') || did('erase');
  if (label === 'learner') return learners.includes(number) && member.role === 'follower';
  if (label === 'outside')
    return ![...voters, ...votersOutgoing, ...learners].includes(number) && member.role === 'follower';
  return member.power === 'on' && label === member.role;
}

it(`Sentences and labels agree with the state of the members in ${runs} runs with random faults`, () => {
  const checked = new Set<string>();
  const wrong: string[] = [];
  for (let seed = 1; seed <= runs; seed += 1) {
    const lab = randomRun(seed);
    const check = (kind: string, result: boolean | null, atMs: number): void => {
      if (result !== null) checked.add(kind);
      if (result === false) wrong.push(`seed ${seed} at ${atMs} ms: ${kind}`);
    };
    const end = lab.view();
    check('safe', end.broken === null, end.atMs);
    check('begin', sentenceFor(lab.view(0), words).endsWith(`term ${lab.view(0).members[0]!.term}`), 0);
    for (const event of lab.events(-1)) {
      const isSplit = event.type === 'not-elected' && event.candidates.length > 1;
      check(isSplit ? 'split-vote' : event.type, isTrue(event, lab), event.atMs);
    }
    for (const message of lab.messagesBetween(0, end.atMs))
      check(message.end?.outcome ?? '', hasTrueOutcome(message, lab), message.sentAtMs);
    const actions = lab.moment().actions.map(({ action }) => action);
    end.members.forEach((member, number) =>
      check(displayRole(number, member), hasTrueLabel(number, end, actions), end.atMs),
    );
  }
  expect(wrong).toEqual([]);
  const expected = 'split-vote not-elected elected committed rolled-back stepped-down group-changed answered';
  const reasons = 'stale-term already-voted log-behind entry-missing removed erased off';
  expect([...checked]).toEqual(expect.arrayContaining(`${expected} ${reasons}`.split(' ')));
});
