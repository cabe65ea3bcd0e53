import type { MessageView, RpcField } from '../../../../src/simulation/lab/view/view.ts';

type Described = Pick<MessageView, 'kind' | 'from' | 'term' | 'index'>;

/** Returns the RPC fields that can be derived from a traced message, named as in the Raft paper. */
export function tracedRpc({ kind, from, term, index }: Described): MessageView['rpc'] {
  const rpc = (name: string, isResponse: boolean, ...fields: RpcField[]) => ({
    name,
    isResponse,
    fields: [{ name: 'term', value: term }, ...fields],
  });
  const leaderId = { name: 'leaderId', member: from };
  const success = { name: 'success', value: kind === 'stored' };
  switch (kind) {
    case 'heartbeat':
      return rpc('AppendEntries', false, leaderId, { name: 'entries', entries: [] });
    case 'entries':
      return rpc('AppendEntries', false, leaderId, { name: 'entries', value: `… ${index}` });
    case 'stored':
      return rpc('AppendEntries', true, success, { name: 'matchIndex', value: index });
    case 'conflict':
      return rpc('AppendEntries', true, success);
    case 'vote-request':
    case 'pre-vote-request':
      return rpc(kind === 'vote-request' ? 'RequestVote' : 'PreVote', false, { name: 'candidateId', member: from });
    case 'vote':
    case 'no-vote':
      return rpc('RequestVote', true, { name: 'voteGranted', value: kind === 'vote' });
    case 'pre-vote':
    case 'no-pre-vote':
      return rpc('PreVote', true, { name: 'voteGranted', value: kind === 'pre-vote' });
    case 'snapshot':
      return rpc('InstallSnapshot', false, leaderId, { name: 'lastIncludedIndex', value: index });
    case 'campaign-now':
      return rpc('TimeoutNow', false);
    case 'command':
    case 'present':
    case 'old-term':
    case 'snapshot-reply':
    case 'other':
      return undefined;
  }
}
