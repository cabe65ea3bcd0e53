/** Writes elections, membership changes and snapshots to the diagnostic log. */
import type { ConfigurationEntry, TraceEvent } from '../../raft/types.ts';
import { logger } from '../../system/logger.ts';

export function logRaftEvent(event: TraceEvent): void {
  switch (event.type) {
    case 'role': {
      const leader = event.leader === null || event.role === 'leader' ? '' : `, leader is ${event.leader}`;
      // Log pre-candidacy at debug level, because a member without a majority repeats it after every election timeout.
      const level = event.role === 'pre-candidate' ? 'debug' : 'info';
      return logger[level](`${event.role} in term ${event.term}${leader}`);
    }
    case 'vote': {
      const ballot = `for ${event.candidate} in term ${event.term}`;
      const outcome = event.granted ? 'granted' : 'rejected';
      return event.preVote ? logger.debug(`${outcome} pre-vote ${ballot}`) : logger.info(`${outcome} vote ${ballot}`);
    }
    case 'step-down':
      return logger.info(`stepped down as leader: ${event.reason}`);
    case 'transfer':
      return logger.info(`leadership transfer to ${event.to}: ${event.phase}`);
    case 'snapshot':
      // Offers are repeated until the follower responds.
      if (event.phase === 'offered') return;
      return logger.info(`snapshot at index ${event.index}${'to' in event ? ` for ${event.to}` : ''}: ${event.phase}`);
    case 'truncate':
      return logger.info(`discarded uncommitted entries from index ${event.from}`);
    case 'compact':
      return logger.debug(`compacted the log through index ${event.through}`);
    case 'rejected-message':
      return logger.debug(`rejected a message from ${event.from}: ${event.reason}`);
    // A configuration is logged once it is committed.
    case 'configuration':
    case 'input':
    case 'message-received':
    case 'message-sent':
    case 'append':
    case 'commit':
    case 'apply':
    case 'other-epoch':
      return;
  }
}

export function logMembershipChange({ index, changes }: ConfigurationEntry): void {
  const summary = changes.map(({ type, member }) => `${type} ${member}`).join(', ');
  logger.info(`membership change committed at index ${index}: ${summary}`);
}
