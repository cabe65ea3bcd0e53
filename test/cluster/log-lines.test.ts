import { describe, expect, it } from 'vitest';
import { en as plainEn } from '../../renderer/i18n/en/index.ts';
import { raftTerms } from '../../renderer/i18n/terms/index.ts';
import { zhCN as plainZhCN } from '../../renderer/i18n/zh-CN/index.ts';
import { withTerms } from '../../renderer/i18n/vocabulary.ts';
import { logSentence } from '../../renderer/screens/raft/log-sentence.ts';
import { logLines } from '../../src/cluster/log-lines.ts';
import { NotesState } from '../../src/notes/state/state-machine.ts';
import {
  applyConfigurationChanges,
  changesOnLeavingJoint,
  emptyConfiguration,
  withoutOldVoters,
} from '../../src/raft/configuration.ts';
import {
  asLogIndex,
  asMemberId,
  asTerm,
  type Configuration,
  type ConfigurationChange,
  type ConfigurationEntry,
  type LogEntry,
} from '../../src/raft/types.ts';

const en = withTerms(plainEn, raftTerms.en);
const zhCN = withTerms(plainZhCN, raftTerms['zh-CN']);

const [ana, bo, chen, dana] = (['Ana', 'Bo', 'Chen', 'Dana'] as const).map(asMemberId) as [
  ReturnType<typeof asMemberId>,
  ReturnType<typeof asMemberId>,
  ReturnType<typeof asMemberId>,
  ReturnType<typeof asMemberId>,
];

const entry = (
  index: number,
  configuration: Configuration,
  changes: readonly ConfigurationChange[],
): ConfigurationEntry => ({
  kind: 'configuration',
  index: asLogIndex(index),
  term: asTerm(1),
  configuration,
  changes,
  requestedBy: ana,
});

/** Returns the entries that a leader appends: one per step, or two with a joint configuration. */
function history(...steps: readonly (readonly ConfigurationChange[])[]): LogEntry[] {
  const entries: LogEntry[] = [];
  let configuration = emptyConfiguration;
  for (const changes of steps) {
    configuration = applyConfigurationChanges(configuration, changes);
    entries.push(entry(entries.length + 1, configuration, changes));
    if (configuration.votersOutgoing.length === 0) continue;
    const leaving = changesOnLeavingJoint(configuration, changes);
    configuration = withoutOldVoters(configuration);
    entries.push(entry(entries.length + 1, configuration, leaving));
  }
  return entries;
}

const changesOf = (
  type: Exclude<ConfigurationChange['type'], 'set-votes'>,
  ...members: (typeof ana)[]
): ConfigurationChange[] => members.map((member) => ({ type, member }));

function sentences(entries: readonly LogEntry[], catalogue: typeof en, limit = 50): string[] {
  return logLines(entries, limit, asLogIndex(entries.length), new NotesState(), (member) => member)
    .map((line) => logSentence(catalogue, line))
    .reverse();
}

describe('membership changes in the log view', () => {
  const entries = history(
    changesOf('create', ana),
    changesOf('add-learner', bo, chen, dana),
    changesOf('promote', bo, chen, dana),
    [...changesOf('demote', dana), ...changesOf('remove', chen)],
    changesOf('remove', dana),
  );

  it('each row lists every change in its entry, and says when a joint configuration starts or ends', () => {
    expect(sentences(entries, en)).toEqual([
      'Ana starts the group',
      'Bo, Chen, and Dana join, initially without votes',
      'Joint configuration: Bo, Chen, and Dana have caught up and can vote',
      'Joint configuration ends: Bo, Chen, and Dana have caught up and can vote',
      'Joint configuration: Dana will lose its vote; Chen will leave',
      'Joint configuration ends: Chen is no longer a member; Dana becomes a non-voting member',
      'Dana is no longer a member',
    ]);
  });

  it('the lines are also available in Chinese', () => {
    expect(sentences(entries, zhCN)).toEqual([
      'Ana新建了小组',
      'Bo、Chen和Dana加入，暂无投票权',
      '联合配置：Bo、Chen和Dana已追上进度，成为投票者',
      '联合配置结束：Bo、Chen和Dana已追上进度，成为投票者',
      '联合配置：Dana将不再投票；Chen将离开',
      '联合配置结束：Chen不再是成员；Dana留在小组里，但不再投票',
      'Dana不再是成员',
    ]);
  });

  it('a line explains why the leader demoted a voter', () => {
    const rests = { type: 'demote', member: bo, because: 'resting' } as const;
    const isSilent = { type: 'demote', member: chen, because: 'silent' } as const;
    const started = [changesOf('create', ana), changesOf('add-learner', bo, chen), changesOf('promote', bo, chen)];
    expect(sentences(history(...started, [rests], [isSilent]), en, 2)).toEqual([
      'Bo closes and gives up its vote until it is back',
      'Chen isn’t responding and loses its vote until it is back',
    ]);
    expect(sentences(history(...started, [rests, isSilent]), zhCN, 2)).toEqual([
      '联合配置：Bo关闭，将交出投票权；Chen无响应，将失去投票权',
      '联合配置结束：Bo已关闭，暂时交出投票权；Chen无响应，暂停投票权',
    ]);
  });

  it('a recovery is described differently from the creation of a cluster', () => {
    expect(sentences([entry(1, { ...emptyConfiguration, voters: [bo] }, changesOf('recover', bo))], en)).toEqual([
      'Bo continues without the lost majority',
    ]);
  });

  it('the end of a joint configuration is recognised without its start', () => {
    expect(sentences(entries.slice(0, 4), en, 1)).toEqual([
      'Joint configuration ends: Bo, Chen, and Dana have caught up and can vote',
    ]);
  });

  it('the removal of two learners is not the end of a joint configuration', () => {
    expect(
      sentences(
        history(changesOf('create', ana), changesOf('add-learner', bo, chen), changesOf('remove', bo, chen)),
        en,
      )[2],
    ).toBe('Bo and Chen are no longer members');
  });
});
