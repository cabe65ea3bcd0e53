/**
 * Reads the headline throughout random runs, as a student would, and compares its words with the members, links
 * and messages on screen. The judge sees neither the narrator's events nor its helpers.
 */
import { expect, it } from 'vitest';
import { en } from '../../../renderer/i18n/en/index.ts';
import { splitAction } from '../../../renderer/lab/practice/composed-actions.ts';
import { sentenceFor } from '../../../renderer/lab/sentence.ts';
import { Lab } from '../../../src/simulation/lab/lab.ts';
import { labForTask } from '../../../src/simulation/lab/lessons/lesson.ts';
import { lessons } from '../../../src/simulation/lab/lessons/lessons.ts';
import { allExtensions, noExtensions } from '../../../src/simulation/lab/moment.ts';
import type { LabView, MemberView } from '../../../src/simulation/lab/view/view.ts';
import { Random } from '../../../src/simulation/shared/random.ts';
import { correctCore, lessonCores } from '../../simulation/lab/cores.ts';
import { drawAction } from '../../simulation/lab/random-actions.ts';
import { sampleSize } from '../../support/thorough.ts';

const { names } = en.lab;
const cores = await lessonCores();
const tasks = lessons
  .flatMap((lesson) => lesson.tasks.map((task, position) => ({ lesson, task, position })))
  .filter(({ task }) => task.begin?.bug === undefined);
const runs = sampleSize(750);

/** A sentence and the screen around it. `a` and `b` are the first two laptops that it names. */
class Reading {
  readonly view: LabView;
  readonly members: readonly MemberView[];
  readonly named: readonly number[];
  readonly numbers: readonly number[];
  readonly texts: readonly string[];
  readonly a: MemberView;
  readonly b: MemberView;

  constructor(sentence: string, view: LabView) {
    const unquoted = sentence.replace(/“.*?”/g, '');
    this.view = view;
    this.members = view.members;
    this.named = (unquoted.match(new RegExp(names.join('|'), 'g')) ?? []).map((name) => names.indexOf(name));
    this.numbers = (unquoted.match(/\d+/g) ?? []).map(Number);
    this.texts = [...sentence.matchAll(/“(.*?)”/g)].map(([, text]) => text!);
    [this.a, this.b] = this.named.map((member) => view.members[member]) as [MemberView, MemberView];
  }

  get leaders(): MemberView[] {
    return this.members.filter(({ role }) => role === 'leader');
  }

  get deadlinesMs(): number[] {
    return this.members.flatMap(({ electionTimer }) => electionTimer?.dueMs ?? []).sort((x, y) => x - y);
  }

  /** The fault from the first named laptop to the second, and back. */
  get faults(): string {
    const fault = (sender?: number, receiver?: number) =>
      this.view.links.find(({ from, to }) => from === sender && to === receiver)?.fault ?? 'none';
    const [first, second] = this.named;
    return `${fault(first, second)} ${fault(second, first)}`;
  }

  /** Whether the votes that this candidate has, and those that are still free, make a majority in the newest term. */
  canWin(candidate: number): boolean {
    const newest = Math.max(...this.members.map(({ term }) => term));
    const { role, term, group } = this.members[candidate]!;
    const isFor = (voter: number): boolean =>
      this.members[voter]!.term < term || (this.members[voter]!.votedFor ?? candidate) === candidate;
    const sides = [group.voters, group.votersOutgoing].filter((side) => side.length > 0);
    return (
      term === newest && role === 'candidate' && sides.every((side) => 2 * side.filter(isFor).length > side.length)
    );
  }

  has(text: string | undefined, upTo = Infinity): boolean {
    return this.a.log.some((entry) => entry.text === text && entry.index <= upTo);
  }

  requests(state: string): string[] {
    return this.view
      .requests!.filter((each) => each.member === this.named[0] && each.state === state)
      .map(({ text }) => text);
  }
}

const isOn = ({ power }: MemberView): boolean => power === 'on';
const hasStoppedLeading = (r: Reading): boolean => r.a.role !== 'leader';

/** What each kind of sentence says about the screen. */
const meanings: readonly (readonly [RegExp, (reading: Reading) => boolean])[] = [
  [/just switched on/, (r) => r.leaders.length === 0 && r.members.length === r.numbers[0]],
  [/^There is no leader/, (r) => r.leaders.length === 0],
  [/^\w+ leads\.$/, (r) => r.leaders.length === 1 && r.a.role === 'leader'],
  [/still leads an earlier term/, (r) => r.a.role === 'leader' && r.b.role === 'leader' && r.b.term < r.a.term],
  [/asks if the others would vote/, (r) => r.a.role === 'pre-candidate'],
  [/starts an election and asks/, (r) => r.a.role === 'candidate' && r.a.votedFor === r.named[0]],
  [/goes back to waiting/, (r) => r.a.role === 'follower' && r.a.leader === null && isOn(r.a)],
  [/hears from \w+ and follows/, (r) => r.a.role === 'follower' && r.a.leader === r.named[1]],
  [/Too many have said no/, (r) => r.a.role === 'follower' && r.a.votedFor === r.named[0]],
  [
    /nobody can get enough votes/,
    (r) =>
      r.named.every((member) => r.members[member]!.votedFor === member && r.members[member]!.term === r.a.term) &&
      r.members.every(({ term }, member) => term <= r.a.term && !r.canWin(member)) &&
      r.leaders.every(({ term }) => term < r.a.term),
  ],
  [/is now the leader/, (r) => r.a.role === 'leader'],
  [/hears of a newer election/, (r) => hasStoppedLeading(r) && r.a.log.every(({ term }) => term <= r.a.term)],
  [/cannot reach enough laptops/, hasStoppedLeading],
  [/no longer has a vote/, (r) => hasStoppedLeading(r) && !r.a.group.voters.includes(r.named[0]!)],
  [/the leader, adds/, (r) => r.a.role === 'leader' && r.has(r.texts[0])],
  [/as final/, (r) => r.has(r.texts[0], r.a.commitIndex) || r.a.applied!.includes(r.texts[0]!)],
  [/is still waiting for/, (r) => r.texts.every((text) => r.requests('waiting').includes(text))],
  [/answers that/, (r) => r.requests('answered').includes(r.texts[0] ?? '')],
  [/got no answer and gives up/, (r) => r.requests('unanswered').length > 0],
  [/drops .* its log/, (r) => r.a.role === 'follower' && !r.texts.some((text) => r.has(text))],
  [/The group is changing/, (r) => r.leaders.some(({ group }) => group.votersOutgoing.length > 0)],
  [
    /The group now has/,
    (r) =>
      r.leaders.some(
        ({ group }) => group.voters.length === r.numbers[0] && group.learners.length === (r.numbers[1] ?? 0),
      ),
  ],
  [/wants \w+ to lead/, (r) => r.a.role === 'leader' && r.b.role !== 'leader'],
  [/stops waiting for \w+ to take over/, (r) => r.a.role === 'leader'],
  [/missed too much/, (r) => r.b.role === 'leader' && r.b.snapshotIndex > 0],
  [/saves a full copy|installs the full copy/, (r) => r.a.snapshotIndex > 0],

  [/is switched off/, (r) => r.a.power === 'off'],
  [/is on again|is awake again/, (r) => isOn(r.a)],
  [/goes to sleep/, (r) => r.a.power === 'paused'],
  [/lost its disk/, (r) => r.a.log.length === 0],
  [/disk is slow now/, (r) => r.a.disk === 'slow'],
  [/disk is full/, (r) => r.a.disk === 'full'],
  [/disk works normally/, (r) => r.a.disk === 'normal'],
  [/A client writes/, (r) => r.view.requests!.some(({ member, text }) => member === r.named[0] && text === r.texts[0])],
  [/wants to join/, (r) => r.a.power !== 'off'],
  [/^The link .* is cut/, (r) => r.faults === 'cut cut'],
  [/can no longer hear/, (r) => r.faults.endsWith('cut')],
  [/^The link .* is slow/, (r) => r.faults === 'slow slow'],
  [/loses half/, (r) => r.faults === 'lossy lossy'],
  [/^The link .* works again/, (r) => r.faults === 'none none'],
  [/All links work again/, (r) => r.view.links.length === 0],
  [
    /The network splits/,
    (r) =>
      r.view.links.filter(({ from, to, fault }) => fault === 'cut' && r.named.includes(from) !== r.named.includes(to))
        .length ===
      2 * r.named.length * (r.members.length - r.named.length),
  ],
  [/at the same moment/, (r) => r.deadlinesMs.at(-1)! - r.deadlinesMs[0]! < 1],
  [/one after another/, (r) => new Set(r.deadlinesMs).size === r.deadlinesMs.length],
  [/A message is held up/, (r) => r.view.messages.some(({ fate }) => fate === 'held')],
];

/** These only repeat what the user has asked for. */
const echoes = /is asked (to|for)|times out\.|^A message is (dropped|sent twice|delivered)/;

/** Yields the screen at each millisecond of a run. The first seeds start from the lessons' tasks. */
function* screens(seed: number): Generator<LabView> {
  const random = new Random(seed);
  const members = random.pick([1, 3, 3, 4, 5, 5]);
  const extensions = seed % 2 === 0 ? allExtensions : noExtensions;
  const freePlay = { seed, members, extensions, takesSnapshots: true, actions: [], atMs: 0 } as const;
  const start = tasks[seed - 1];
  const lab = start ? labForTask(cores, start.lesson, start.position) : new Lab(correctCore, freePlay);
  for (const action of start?.task.solution?.(lab.view()) ?? []) lab.act(action);
  let written = 0;
  for (let turn = 0; turn < 14; turn += 1) {
    const untilMs = lab.nowMs + (turn === 0 ? 300 : random.pick([5, 30, 100, 300]));
    for (; lab.nowMs < untilMs && !lab.hasEnded; lab.advance(lab.nowMs + 1)) yield lab.view();
    const view = lab.view();
    const leader = view.members.findIndex(({ role }) => role === 'leader');
    const action = random.chance(0.75)
      ? drawAction(random, view)
      : random.pick([
          splitAction(view),
          { type: 'heal-all' },
          { type: 'remove', member: Math.max(0, leader) },
        ] as const);
    lab.act(action.type === 'write' ? { ...action, text: `word ${(written += 1)}` } : action);
  }
}

it('every headline is true of the screen for as long as it is shown', () => {
  const unseen = new Set(meanings.map(([pattern]) => pattern));
  const wrong = new Map<string, string>();
  for (let seed = 1; seed <= runs; seed += 1)
    for (const view of screens(seed)) {
      const sentence = sentenceFor(view, en.lab);
      const [pattern, isTrue] = meanings.find(([each]) => each.test(sentence)) ?? [];
      unseen.delete(pattern!);
      if (isTrue?.(new Reading(sentence, view)) ?? echoes.test(sentence)) continue;
      if (!wrong.has(String(pattern))) wrong.set(String(pattern), `seed ${seed} at ${view.atMs} ms: ${sentence}`);
    }
  expect([...wrong.values()]).toEqual([]);
  expect([...unseen]).toEqual([]);
});

it('a term that nobody can win any more is not announced during the next election', () => {
  const lab = new Lab(correctCore, { seed: 1, members: 5, extensions: noExtensions, actions: [], atMs: 20 });
  const timeOut = (member: number): void => {
    lab.act({ type: 'time-out', member });
    lab.advance(lab.nowMs + 5);
  };
  lab.act({ type: 'split', from: 0, to: 1 });
  [0, 1].forEach(timeOut);
  // The others never hear of these two, and Chen moves on before any request has reached them.
  timeOut(2);
  for (const { id } of lab.view().messages) lab.act({ type: 'drop', message: id });
  timeOut(2);
  lab.advance(lab.nowMs + 60);
  const elections = lab.events(0).flatMap((event) => ('term' in event ? `${event.type} ${event.term}` : []));
  expect(elections).toEqual(['campaign 2', 'campaign 2', 'campaign 2', 'campaign 3', 'elected 3']);
});

it('a leader no longer wants a successor once it has aborted the transfer', () => {
  const lab = new Lab(correctCore, { seed: 1, members: 5, extensions: allExtensions, actions: [], atMs: 600 });
  const leader = lab.view().members.findIndex(({ role }) => role === 'leader');
  const successor = (leader + 1) % 5;
  const headlineAfter = (ms: number): string => {
    lab.advance(lab.nowMs + ms);
    return sentenceFor(lab.view(), en.lab);
  };
  lab.act({ type: 'stop', member: successor });
  lab.act({ type: 'transfer', member: successor });
  expect(headlineAfter(10)).toBe(`${names[leader]} wants ${names[successor]} to lead.`);
  expect(headlineAfter(600)).toBe(`${names[leader]} stops waiting for ${names[successor]} to take over.`);
});

it.each([
  ['align-timers', 1],
  ['spread-timers', 4],
] as const)('after %s, the rings show the new timeouts and the headline explains them', (type, deadlines) => {
  const lab = labForTask(cores, lessons[1]!, 0);
  lab.act({ type: 'stop', member: 0 });
  lab.act({ type });
  const view = lab.view();
  const shownMs = view.members.flatMap(({ electionTimer }) => electionTimer?.dueMs.toFixed(3) ?? []);
  expect(new Set(shownMs).size).toBe(deadlines);
  expect(sentenceFor(view, en.lab)).toBe(en.lab.did[type]);
  lab.advance(view.atMs + 400);
  const first = lab.events(view.atMs).find((event) => event.type === 'campaign');
  expect(first?.atMs).toBeCloseTo(Math.min(...shownMs.map(Number)), 0);
});
