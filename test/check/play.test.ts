/** Interactive play, tested without a browser or child processes. */
import { describe, expect, it } from 'vitest';
import { parseCheckedRun, runLimits, type CheckedRun } from '../../src/api/checked-run/checked-run.ts';
import type { PlayAction, PlayRemark, PlayRequest } from '../../src/api/checked-run/play.ts';
import { RunNetwork } from '../../src/api/checked-run/run-network.ts';
import { PlaySession } from '../../src/check/play/play-session.ts';
import { ProgramEndedError, type RaftProgram } from '../../src/check/protocol/protocol.ts';
import { figure8 } from './support/figure-8.ts';
import { checkMistake, modelProgram } from './support/model-program.ts';
import { stageOf, type Mistake, type Style } from './support/variations.ts';

const names = ['Ana', 'Bo', 'Chen'];

/** Acts as the web page. */
class Student {
  /** The code that runs the next time the program is launched. */
  code: () => RaftProgram;
  run!: CheckedRun;
  remark: PlayRemark | null = null;
  launches = 0;
  savedVersion = 'first';
  readonly #session: PlaySession;

  private constructor(code: () => RaftProgram) {
    this.code = code;
    const launch = (): RaftProgram => {
      this.launches += 1;
      return this.code();
    };
    this.#session = new PlaySession(launch, { command: 'raft', stage: null, seed: 1 }, async () => this.savedVersion);
  }

  static async with(code: (() => RaftProgram) | readonly (Style | Mistake)[] = []): Promise<Student> {
    const student = new Student(typeof code === 'function' ? code : () => modelProgram(code));
    await student.ask({ type: 'resume' });
    return student;
  }

  get waiting(): string[] {
    return [...new RunNetwork(this.run).waiting].map(({ from, message }) => `${names[from]}>${names[message.to]}`);
  }

  /** Returns a server's role and term, such as `leader 1`. */
  stateOf(name: string): string {
    const { state } = [...this.run.starts, ...this.run.steps].filter(({ me }) => names[me] === name).at(-1)!;
    return `${state?.role} ${state?.currentTerm}`;
  }

  async ask(request: PlayRequest): Promise<PlayRemark | null> {
    const { run, remark } = await this.#session.answer(request);
    this.run = parseCheckedRun(JSON.parse(JSON.stringify(run)))!;
    expect(this.run).not.toBeNull();
    return (this.remark = remark);
  }

  act(actions: PlayAction[], step = this.run.steps.length): Promise<PlayRemark | null> {
    return this.ask({ type: 'act', run: this.run, step, actions });
  }

  async play(...moves: string[]): Promise<void> {
    for (const move of moves) expect(await this.act(this.#actionsOf(move)), move).toBeNull();
  }

  async wait(steps: number): Promise<void> {
    await this.act(Array.from({ length: steps }, () => ({ type: 'wait' })));
  }

  replay(switches: readonly (Style | Mistake)[], run = this.run): Promise<PlayRemark | null> {
    this.code = () => modelProgram(switches);
    return this.ask({ type: 'replay', run });
  }

  #actionsOf(move: string): PlayAction[] {
    const ids = [...new RunNetwork(this.run).waiting].map(({ message }) => message.id);
    if (move === 'drop-all') return ids.map((id) => ({ type: 'drop', id }));
    if (move.includes('>')) return [{ type: 'deliver', id: ids[this.waiting.indexOf(move)]! }];
    const [verb, me, other] = move.split(' ').map((word, at) => (at === 0 ? word : names.indexOf(word)));
    if (other !== undefined) return [{ type: verb, a: me, b: other } as PlayAction];
    return [{ type: verb === 'time-out' ? 'electionTimeout' : verb, me } as PlayAction];
  }
}

const refused = (reason: string) => ({ type: 'refused', reason });
const election = ['time-out Ana', 'Ana>Bo', 'Bo>Ana'];

it('playing figure 8 by hand breaks a rule and loses an entry, and a replay confirms the fix', async () => {
  const student = await Student.with(['commits old entries']);
  await student.play(...figure8);
  const failed = student.run;
  expect(failed).toMatchObject({ breach: { rule: 'leaders-4-term' }, damage: { kind: 'leader-completeness' } });
  expect(await student.act([{ type: 'wait' }])).toEqual(refused('impossible'));

  expect(await student.replay(['commits old entries'])).toEqual({ type: 'replayed', verdict: 'same', changedSteps: 0 });
  expect(student.run).toEqual(failed);
  expect(await student.replay(['does not save its vote'], failed)).toMatchObject({ verdict: 'other' });
  expect(await student.replay([], failed)).toEqual({ type: 'replayed', verdict: 'gone', changedSteps: 0 });
  expect([student.run.faults, student.stateOf('Chen'), student.launches]).toEqual([failed.faults, 'leader 4', 4]);
});

it('a step runs the code that was saved last, even without a replay', async () => {
  const student = await Student.with(['stays follower when it campaigns']);
  student.code = () => modelProgram([]);
  student.savedVersion = 'second';
  await student.play(...election);
  expect([student.stateOf('Ana'), student.launches]).toEqual(['leader 1', 2]);
});

describe('the network', () => {
  it('drops messages across a partition or to a crashed server', async () => {
    const student = await Student.with();
    await student.play('time-out Ana', 'cut Bo Ana');
    expect(student.waiting).toEqual(['Ana>Chen']);
    expect(await student.act([{ type: 'deliver', id: 0 }])).toEqual(refused('impossible'));
    await student.play('crash Chen', 'time-out Ana');
    expect(student.waiting).toEqual([]);
    expect(await student.act([{ type: 'electionTimeout', me: 2 }])).toEqual(refused('impossible'));
    await student.play('heal Ana Bo', 'start Chen', 'time-out Ana');
    expect(student.waiting).toEqual(['Ana>Bo', 'Ana>Chen']);
  });

  it('can deliver a message again', async () => {
    const student = await Student.with(['counts a vote twice']);
    await student.ask({ type: 'begin', stage: 'elections', servers: 5 });
    await student.play(...election);
    await student.act([{ type: 'deliver', id: 4 }]);
    expect(student.run.breach).toMatchObject({ rule: 'candidates-2', step: 4 });
  });

  it.each<PlayAction>([
    { type: 'electionTimeout', me: 3 },
    { type: 'command', me: 0 },
    { type: 'cut', a: 0, b: 4 },
    { type: 'deliver', id: 99 },
  ])('refuses %j', async (action) => {
    const student = await Student.with();
    expect([await student.act([action]), student.run.steps, student.run.faults]).toEqual([
      refused('impossible'),
      [],
      [],
    ]);
  });
});

describe('letting time pass', () => {
  it('elects a leader, keeps it, and replaces it when it is cut off', async () => {
    const student = await Student.with();
    await student.play(...election);
    await student.wait(60);
    expect(names.map((name) => student.stateOf(name))).toEqual(['leader 1', 'follower 1', 'follower 1']);
    await student.play('cut Ana Bo', 'cut Ana Chen');
    await student.wait(20);
    expect(names.map((name) => student.stateOf(name)).sort()).toEqual(['follower 2', 'leader 1', 'leader 2']);
  });

  it("is refused when no server is running, and stops at the run's limit", async () => {
    const student = await Student.with();
    await student.play('crash Ana', 'crash Bo', 'crash Chen');
    expect(await student.act([{ type: 'wait' }])).toEqual(refused('still'));
    await student.play('start Ana');
    const steps = Array.from({ length: runLimits.steps }, () => student.run.steps[0]!);
    await student.ask({ type: 'replay', run: { ...student.run, steps } });
    expect(await student.act([{ type: 'wait' }])).toEqual(refused('full'));
  });
});

describe('rewinding', () => {
  it('discards later steps and faults, and continues in the same process', async () => {
    const student = await Student.with();
    await student.play('cut Ana Chen', 'time-out Ana', 'crash Chen', 'Ana>Bo', 'crash Bo');
    await student.act([{ type: 'electionTimeout', me: 1 }], 1);
    expect(student.run.faults).toEqual([{ afterStep: 0, fault: { type: 'cut', a: 0, b: 2 } }]);
    expect([student.stateOf('Ana'), student.waiting, student.launches]).toEqual([
      'candidate 1',
      ['Ana>Bo', 'Bo>Ana', 'Bo>Chen'],
      1,
    ]);
  });

  it('reports the step at which the program now answers differently, and skips the action', async () => {
    const student = await Student.with();
    await student.play(...election);
    const { run } = student;
    await student.replay(['no-op']);
    const remark = await student.ask({ type: 'act', run, step: 3, actions: [{ type: 'command', me: 0 }] });
    expect([remark, student.run.steps.length]).toEqual([{ type: 'differs', step: 3 }, 3]);
  });

  it('restarts a program that has exited', async () => {
    const student = await Student.with(() => {
      const program = modelProgram([]);
      let hasEnded = false;
      const ask: RaftProgram['ask'] = (event) => {
        hasEnded ||= event.event === 'command';
        return hasEnded ? Promise.reject(new ProgramEndedError('Ended.')) : program.ask(event);
      };
      return { ...program, ask };
    });
    await student.play(...election, 'command Ana');
    expect(student.run.damage).toEqual({ kind: 'program', step: 4, text: 'Ended.' });
    expect([await student.act([{ type: 'wait' }], 3), student.run.damage]).toEqual([null, null]);
  });
});

describe('replaying a failed checker run', () => {
  it.each<Mistake>(['votes twice', 'sends no heartbeats', 'does not restore after a crash', 'carries out each retry'])(
    'with the mistake “%s” fails again, can be resumed from any step, and passes once fixed',
    async (mistake) => {
      const { run } = (await checkMistake(mistake, { stages: [stageOf(mistake)] })).failure!;
      const student = await Student.with([mistake]);
      expect(await student.replay([mistake], run)).toMatchObject({ verdict: 'same', changedSteps: 0 });
      for (let step = 0; step < run.steps.length; step += 1) {
        const remark = await student.ask({ type: 'act', run, step, actions: [{ type: 'wait' }] });
        expect([remark, student.run.steps.slice(0, -1)]).toEqual([null, run.steps.slice(0, step)]);
      }
      expect(await student.replay([], run)).toMatchObject({ verdict: 'gone' });
    },
  );

  it('is not reported as fixed if its recording cannot reproduce the failure', async () => {
    const { run } = (await checkMistake('sends no heartbeats')).failure!;
    const ofEarlierRelease = { ...run, calm: { ...run.calm!, seed: undefined } };
    const student = await Student.with();
    expect(await student.replay(['sends no heartbeats'], ofEarlierRelease)).toMatchObject({ verdict: 'unknown' });
  });
});

describe('a program that announces a later stage', () => {
  const announcing = (stages: string[], ...mistakes: Mistake[]) =>
    Student.with(() => modelProgram(mistakes, (answer) => ({ ...answer, stages })));

  it('takes a snapshot, and sends it to a server that was down', async () => {
    const student = await announcing(['snapshots']);
    await student.play('crash Chen', ...election, 'command Ana');
    await student.wait(4);
    await student.play('compact Ana', 'start Chen');
    await student.wait(5);
    const installed = student.run.steps.filter(({ me }) => me === 2).at(-1);
    expect([installed?.state?.snapshot?.lastIncludedIndex, student.run.breach]).toEqual([1, null]);
  });

  it('receives calls and retries, and is caught applying a call twice', async () => {
    const student = await announcing(['snapshots', 'clients'], 'carries out each retry');
    await student.play('crash Chen', ...election);
    await student.act([{ type: 'call', me: 0, client: 1, op: 'append', key: 'x' }]);
    expect(await student.act([{ type: 'call', me: 0, client: 1, op: 'get', key: 'x' }])).toEqual(refused('impossible'));
    await student.act([{ type: 'retry', me: 0, client: 1 }]);
    await student.wait(6);
    expect(student.run).toMatchObject({ breach: { rule: 'client-once' }, damage: { kind: 'linearizability' } });
  });
});

it('a program that saves nothing does not break the persistence rule until it first crashes', async () => {
  const student = await Student.with(() => modelProgram([], (answer) => ({ ...answer, save: null, stages: [] })));
  await student.play(...election);
  expect(student.run).toMatchObject({ stage: 'replication', breach: null });
  await student.play('crash Bo');
  expect(student.run).toMatchObject({ stage: 'persistence', breach: { rule: 'persistent-state' } });
});
