/** Labels for the lab's visualisations, in Raft terms. */
import type { Language } from '../../../src/api/shell/languages.ts';
import type { Messages } from '../en/index.ts';
import type { Terms } from '../vocabulary.ts';

const rpcs = { change: 'AppendEntries', request: 'RequestVote', 'pre-request': 'PreVote', snapshot: 'InstallSnapshot' };
const indexes = { commit: 'commitIndex', match: 'matchIndex', next: 'nextIndex' };

export const stageTerms: { readonly [L in Language]: Terms<Messages['stage']> } = {
  en: {
    diagram: 'Time-space',
    legend: { ...rpcs, stored: 'success', refusal: 'refusal', beat: 'heartbeat' },
    dial: {
      'pre-votes': (name) => `pre-votes for\n${name ?? ''}`,
      stored: (index) => `have entry ${index}`,
      committed: (index) => `have entry ${index}\ncommitted`,
    },
    logs: {
      ...indexes,
      hint: 'Colour and number show the term',
      index: 'index',
      value: 'state',
      open: 'uncommitted here',
      'no-op': 'no-op',
      configuration: 'configuration',
      snapshotName: 'snapshot',
      contradicted: 'committed, but different',
      joint: 'joint',
      summary: (names, last, committed) => `${names}: last index ${last}, commitIndex ${committed}.`,
    },
    facts: {
      preVotes: 'Pre-votes',
      stateMachine: 'State machine',
      configuration: 'Configuration',
      snapshotMembers: 'lastConfig',
      withLearners: (voters, learners) => `${voters}; learners: ${learners}`,
    },
  },
  'zh-CN': {
    legend: { ...rpcs, stored: '成功', refusal: '拒绝', beat: '心跳' },
    dial: {
      'pre-votes': (name) => `预投票给\n${name ?? ''}`,
      stored: (index) => `有条目 ${index}`,
      committed: (index) => `有条目 ${index}\n已提交`,
    },
    logs: {
      ...indexes,
      hint: '颜色和数字表示任期',
      index: '索引',
      value: '状态机',
      open: '本机未提交',
      'no-op': '空操作',
      configuration: '集群配置',
      snapshotName: '快照',
      contradicted: '已提交，却不一致',
      joint: '联合',
      summary: (names, last, committed) => `${names}：最后索引 ${last}，提交索引 ${committed}。`,
    },
    facts: {
      preVotes: '预投票',
      stateMachine: '状态机',
      configuration: '集群配置',
      snapshotMembers: 'lastConfig',
      withLearners: (voters, learners) => `${voters}；学习者：${learners}`,
    },
  },
};
