/** A report must point to the mistake that caused the damage. */
import { describe, expect, it } from 'vitest';
import { basicStages, breachesOf } from '../../src/api/checked-run/checked-run.ts';
import type { InstallArgs, ProgramEvent, RaftProgram } from '../../src/check/protocol/protocol.ts';
import { ana, bo, chen, SceneDirector } from '../../src/check/scenes/director.ts';
import { Trial } from '../../src/check/runs/trial.ts';
import { checkProgram, type CheckVerdict } from '../../src/check/search/check-program.ts';
import { csvRow, reportLines, stageLine } from '../../src/cli/check/report.ts';
import { reportEn } from '../../src/cli/check/words/en.ts';
import { handlerHints } from '../../src/api/checked-run/handler-hints.ts';
import { playScenes } from '../../src/check/scenes/play-scenes.ts';
import { playRuns } from '../../src/check/search/play-runs.ts';
import { recordOf } from '../../src/check/search/record.ts';
import { checkMistake, modelProgram } from './support/model-program.ts';

const elections = { seed: 1, stages: ['elections'], runs: null } as const;
const reportOf = (verdict: CheckVerdict): string => reportLines(verdict, { link: null, file: null }).join('\n');

describe('a program with two mistakes', () => {
  it('is not told that accepting a stale heartbeat caused two leaders', async () => {
    const { failure } = await checkProgram(
      () => modelProgram(['accepts an old leader', 'counts old votes']),
      elections,
    );
    expect(failure?.run.damage?.kind).toBe('election-safety');
    expect(breachesOf(failure!.run).map(({ rule }) => rule)).toEqual(['candidates-2']);
  });

  it('gets a report that marks both, root cause first, if both contribute to the failure', async () => {
    const launch = () => modelProgram(['does not reset the timer to campaign', 'votes twice']);
    const verdict = await checkProgram(launch, elections);
    const report = reportOf(verdict);
    expect(report).toMatch(/: RequestVote 2\n[^]*: Candidates 1\n[^]*Election Safety[^]*breaks 2 rules/);
    const marked = [...report.matchAll(/^(\d+) !/gm)].map(([, step]) => Number(step));
    expect(new Set(marked)).toEqual(new Set(breachesOf(verdict.failure!.run).map(({ step }) => step)));
    expect(csvRow('ana', verdict, null)).toContain('Also broken: Candidates 1');
  });
});

describe('a report about a lack of progress', () => {
  const replication = { seed: 1, stages: ['replication'], runs: 0 } as const;

  it('names the handler for replies to AppendEntries if it is empty', async () => {
    const launch = (): RaftProgram => {
      const program = modelProgram([]);
      const states = new Map<number, unknown>();
      const ask: RaftProgram['ask'] = async (event) => {
        if (event.event === 'AppendEntriesReply') return { state: states.get(event.me) };
        const answer = (await program.ask(event)) as { state: unknown };
        states.set(event.me, answer.state);
        return answer;
      };
      return { ...program, ask };
    };
    const lines = reportLines(
      await checkProgram(launch, replication),
      { link: null, file: null },
      reportEn,
      'python3 raft.py',
    );
    expect(lines.filter((line) => line.startsWith('Hint'))).toEqual([
      expect.stringContaining('Write the on_append_entries_reply handler.'),
    ]);
  });

  it('tells a leader that never commits to raise commitIndex', async () => {
    const launch = () =>
      modelProgram([], (answer) => {
        const { state, send = [] } = answer as { state: object; send?: { args: object }[] };
        const sent = send.map((each) => ({ ...each, args: { ...each.args, leaderCommit: 0 } }));
        return { ...answer, state: { ...state, commitIndex: 0 }, send: sent, apply: [] };
      });
    const report = reportOf(await checkProgram(launch, replication));
    expect(report).toMatch(/does not commit it\.\n +The rule: Once a majority .* raise commitIndex/);
    expect(report).toContain('Raise commitIndex in AppendEntriesReply.');
  });

  it('has no hint to give about a correct program', async () => {
    for await (const { scene, trial } of playScenes(modelProgram([]), 'snapshots'))
      expect(handlerHints(recordOf(trial, 1)), scene).toEqual([]);
    for await (const { trial } of playRuns(modelProgram([]), { stage: 'persistence', seed: 1, runs: 20 }))
      expect(handlerHints(recordOf(trial, 1))).toEqual([]);
  });
});

describe('state kept in a global variable', () => {
  /** Reports the highest term of all servers under one key, as a global variable would. */
  function keepingTerms(
    keyOf: (event: ProgramEvent) => number,
    isReset: (event: ProgramEvent) => boolean,
  ): RaftProgram {
    const terms = new Map<number, number>();
    return modelProgram([], (answer, event) => {
      const { state } = answer as { state: { currentTerm: number } };
      if (isReset(event)) terms.delete(keyOf(event));
      terms.set(keyOf(event), Math.max(state.currentTerm, terms.get(keyOf(event)) ?? 0));
      return { ...answer, state: { ...state, currentTerm: terms.get(keyOf(event)) } };
    });
  }

  it('is reported if servers share it, even though each resets it on startup', async () => {
    const launch = () =>
      keepingTerms(
        () => 0,
        ({ event }) => event === 'start',
      );
    const { failure } = await checkProgram(launch, elections);
    expect(failure?.differsAtStep).toBeNull();
    expect(failure?.run.breach).toMatchObject({
      rule: 'own-state',
      text: expect.stringMatching(/has another currentTerm here\. So the servers share state/),
    });
  });

  it('is not reported if a program merely counts the servers in its process', async () => {
    const launch = () => {
      const hosted = new Set<number>();
      return modelProgram(['votes twice'], (answer, { me, event }) =>
        hosted.add(me).size < 3 && event !== 'start' ? { error: 'A server is missing.' } : answer,
      );
    };
    const { failure } = await checkProgram(launch, elections);
    expect(failure?.run.breach?.rule).toBe('request-vote-2');
  });

  it('is reported if it leaks from one run into the next', async () => {
    const { failure } = await checkProgram(
      () =>
        keepingTerms(
          ({ me }) => me,
          () => false,
        ),
      elections,
    );
    expect(failure?.run.breach).toMatchObject({ rule: 'own-state', text: expect.stringContaining('left over') });
  });
});

describe('an InstallSnapshot request with the chunking fields of figure 13', () => {
  const sending = (stage: 'snapshots' | 'clients', change: (data: string) => object) => {
    const spoil = (answer: object) => {
      const { send } = answer as { send: { args: Partial<InstallArgs> }[] };
      return {
        ...answer,
        send: send.map(({ args, ...rest }) => ({ ...rest, args: { ...args, ...(args.data && change(args.data)) } })),
      };
    };
    const launch = (): RaftProgram => {
      const program = modelProgram([], spoil);
      // A server replies to the first chunk, but installs nothing yet.
      const ask: RaftProgram['ask'] = (event) =>
        program.ask(
          event.event === 'InstallSnapshot' && event.args.data.length === 2
            ? { ...event, args: { ...event.args, lastIncludedIndex: 0 } }
            : event,
        );
      return { ...program, ask };
    };
    return checkProgram(launch, { seed: 1, stages: [stage], runs: 0 });
  };

  it.each(['snapshots', 'clients'] as const)(
    'is reported as a protocol limit, not a broken rule, if it is chunked in the %s stage',
    async (stage) => {
      const report = reportOf(await sending(stage, (data) => ({ data: data.slice(0, 2), offset: 0, done: false })));
      expect(report).toMatch(/A limit of the protocol.*\n.*wants the whole snapshot/);
      expect(report).not.toMatch(/Broken rule|Program error|Damage/);
    },
  );

  it('passes if it is sent in one piece', async () => {
    expect((await sending('snapshots', () => ({ offset: 0, done: false }))).failure).toBeNull();
  });
});

it('an old append that runs again after a put is reported as a retry bug', async () => {
  const trial = await Trial.begin(modelProgram(['knows only the retry of the last call']), {
    stage: 'clients',
    servers: 3,
  });
  const director = new SceneDirector(trial);
  await director.lead(ana, [bo]);
  const old = director.call(1, 'append');
  await director.serve(ana, [bo], old);
  await director.serve(ana, [bo], director.call(1, 'put'));
  await director.serve(ana, [bo], old);
  await director.serve(ana, [bo], director.call(2, 'get'));
  expect(trial.breach).toMatchObject({ rule: 'client-once', text: expect.stringContaining('"MilkBread"') });
});

it('a snapshot that undoes an applied entry is reported as a rollback, not as a deleted entry', async () => {
  const program = modelProgram([
    'takes every newer snapshot',
    'discards matching entries',
    'restores a snapshot that it has passed',
  ]);
  const trial = await Trial.begin(program, { stage: 'snapshots', servers: 3 });
  const director = new SceneDirector(trial);
  await director.lead(ana, [bo]);
  await director.replicate(ana, [bo], 2);
  await director.compact(ana, 1);
  await director.heartbeat(ana);
  await director.deliver(trial.letters.filter(({ to }) => to === chen));
  expect(trial.breach).toMatchObject({ rule: 'install-snapshot-8', text: expect.stringContaining('rollback') });
});

it('a stale read is shown with the two calls that contradict each other', async () => {
  const verdict = await checkMistake('reads at once as a leader', { stages: ['clients'], runs: 0 });
  expect(stageLine(verdict.stages[0]!)).toMatch(/FAILED in the scene "clients of a deposed leader"/);
  expect(verdict.failure?.run.damage?.text.split('\n')).toEqual([
    'No order of these calls explains their responses.',
    expect.stringMatching(/^Client \d, steps \d+ to \d+: (put|append) x Bread /),
    expect.stringMatching(/^Client \d, steps \d+ to \d+: get x returns ""\.$/),
  ]);
});

it("a follower that commits past the last entry in the request fails a scene, and the report's table stays narrow", async () => {
  const verdict = await checkMistake('commits to the end of its log, in small requests', {
    stages: ['replication'],
    runs: 0,
  });
  expect(verdict.failure?.run.damage?.kind).toBe('state-machine-safety');
  expect(reportOf(verdict)).toMatch(/! +\w+ +AppendEntries \[1\*10\] after 0 .* applies 1 to 11 .*\[1\*11\]/);
});

it('a stage that the program announces support for runs only if the plan allows it', async () => {
  const launch = () => modelProgram([], (answer) => ({ ...answer, stages: ['snapshots', 'members'] }));
  const stagesWith = async (addsAnnouncedStages: boolean) =>
    (await checkProgram(launch, { ...elections, runs: 1, addsAnnouncedStages })).stages.map(({ stage }) => stage);
  expect([await stagesWith(false), await stagesWith(true)]).toEqual([['elections'], ['elections', 'snapshots']]);
});

it('the basic stages neither read nor send the fields of later stages', async () => {
  const fields = new Set<string>();
  const launch = () =>
    modelProgram([], (answer, event) => {
      Object.keys(event).forEach((field) => fields.add(field));
      const { state, save } = answer as { state: object; save: object };
      return {
        ...answer,
        stages: 3,
        respond: 'no',
        state: { ...state, snapshot: 7 },
        save: { ...save, snapshot: 'x' },
      };
    });
  const { failure } = await checkProgram(launch, { seed: 1, stages: basicStages.slice(-1), runs: 1 });
  expect(failure).toBeNull();
  expect([...fields].sort().join()).toBe('args,command,event,from,me,reply,saved,servers,stage');
});
