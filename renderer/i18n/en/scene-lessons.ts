import type { SceneName } from '../../../src/api/checked-run/scenes.ts';
import type { Answer } from '../../../src/simulation/lab/lessons/lesson.ts';

export interface SceneStrings {
  readonly situation: string;
  /** Must apply to any correct Raft, because implementations differ in their steps. */
  readonly question: string;
  readonly why: string;
}

/** Only loaded by the `raftpad check --play` page. The answers are shared by all languages. */
export const sceneLessonsEn: Readonly<Record<SceneName, SceneStrings & { readonly answer: Answer }>> = {
  'two candidates of one term': {
    situation:
      'Chen and Ana both campaigned in term 1, and Ana won with Bo’s vote. Chen’s request is about to reach Bo.',
    question: 'May Bo vote for Chen too?',
    answer: 'no',
    why: 'Any two majorities share a server. If each server votes once in a term, and remembers it, that term has at most one leader (§5.2).',
  },
  'late and repeated votes': {
    situation:
      'Ana needs three of five votes in term 2, and has her own and Chen’s. Bo’s vote from term 1 is about to arrive again.',
    question: 'Are these votes enough to lead?',
    answer: 'no',
    why: 'The network repeats and delays replies. Count voters rather than messages, and only in the current term (§5.2).',
  },
  'two halves': {
    situation: 'Among four servers, Ana has Bo’s vote, and Chen is about to get Dee’s in the same term.',
    question: 'Does this term get a leader?',
    answer: 'no',
    why: 'A majority is more than half. Two halves share no server, so each could elect its own leader (§5.2).',
  },
  'lost entries': {
    situation: 'Ana is the leader and receives two commands, but every message carrying them is lost.',
    question: 'Must she commit them even if no more commands arrive?',
    answer: 'yes',
    why: 'Nobody reports a lost message. The leader sends missing entries again until each follower has them (§5.3).',
  },
  'lost replies': {
    situation: 'Bo stores an entry, but his reply is lost, so Ana tries again.',
    question: 'Does the entry end up twice in Bo’s log?',
    answer: 'no',
    why: 'A leader cannot tell a lost request from a lost reply. So a repeated request must change nothing and succeed again (§5.5).',
  },
  'late requests and replies': {
    situation:
      'Bo has stored several commands from Ana. One of her older requests, which ends earlier, is about to arrive.',
    question: 'May Bo shorten his log to fit an old request?',
    answer: 'no',
    why: 'Ana has counted Bo’s copies. He deletes entries only on a conflict, and a reply confirms only the entries of its own request (§5.3).',
  },
  'an entry on half of the servers': {
    situation: 'Ana leads four servers, and her new entry reaches only Bo.',
    question: 'May she commit it?',
    answer: 'no',
    why: 'Raft commits with more than half of the servers. Every later majority of voters then includes a server with the entry (§5.3, §5.4).',
  },
  'a long log': {
    situation: 'Ana receives ever larger bursts of commands and can reach only Bo.',
    question: 'May she send them in several short requests?',
    answer: 'yes',
    why: 'Each request is checked against the entry before it, so any size is safe. A success confirms the end of that request, not of the leader’s log (§5.3).',
  },
  'a stale entry behind a long prefix': {
    situation:
      'Ana’s log ends with an entry that nobody else got, and the new leader Bo has committed another one at that index.',
    question: 'Must Ana delete her entry?',
    answer: 'yes',
    why: 'The leader has all committed entries, so a conflicting one was never committed. Applying it would make the state machines differ (§5.3).',
  },
  'a stale entry behind a long prefix, with refusals': {
    situation: 'Ana has a stale entry and rejects requests from the new leader, Chen, which carry a high leaderCommit.',
    question: 'May Ana raise her commitIndex while she refuses?',
    answer: 'no',
    why: 'leaderCommit is an index in the leader’s log. It says nothing about a log that has not passed the log check (§5.3).',
  },
  'a stale entry behind a long prefix, with a repeated refusal': {
    situation:
      'A single rejection from Ana reaches Chen many times, so his next request may end before her stale entry.',
    question: 'May Ana commit beyond the end of a request?',
    answer: 'no',
    why: 'A success shows only that the logs agree up to the last entry of the request. Anything after it may be stale (figure 2).',
  },
  'figure 8': {
    situation:
      'Ana leads again, and is about to copy entries from her old term to Bo. Chen has an entry from a term in between.',
    question: 'Are two of three copies, on their own, enough to commit the old entries?',
    answer: 'no',
    why: 'Chen could still win Bo’s vote and replace them. They commit only together with an entry of the current term, such as a no-op (§5.4.2).',
  },
  'figure 8, with a new command': {
    situation: 'Ana leads again, and copies her old entries and a new command to Bo, before Chen campaigns.',
    question: 'Are the old entries safe once Bo has the new one?',
    answer: 'yes',
    why: 'Bo’s log is then newer than Chen’s, so Chen cannot win. Committing the new entry commits everything before it (§5.4.2).',
  },
  'figure 7': {
    situation:
      'Several leaders have left five servers with different logs. Eli campaigns, and his log ends in the oldest term.',
    question: 'Can Eli win if his log is long enough?',
    answer: 'no',
    why: 'The last term is compared first, and length only breaks ties. So the winner has every committed entry and can repair the other logs (§5.4.1).',
  },
  'a leader returns with another log': {
    situation: 'Ana’s entries are replaced, she leads again, and Bo’s replies from her first term arrive once more.',
    question: 'May she count them towards committing her new entries?',
    answer: 'no',
    why: 'The same index now holds another entry. matchIndex begins at 0 after each election, and only replies from this term raise it (figure 2).',
  },
  'a follower behind the snapshot': {
    situation: 'Ana has discarded entries that Chen never got.',
    question: 'Can Chen still catch up?',
    answer: 'yes',
    why: 'The snapshot takes the place of the discarded entries. Chen must save it, and must not roll back if it arrives again later (§7).',
  },
  'entries overtake a snapshot': {
    situation: 'A snapshot is on its way to Chen when delayed requests bring him its entries and two more.',
    question: 'Must Chen keep the entries after the snapshot?',
    answer: 'yes',
    why: 'Chen has confirmed them, and the leader may count these copies. A matching snapshot replaces only the start of a log (figure 13).',
  },
  'commits overtake a snapshot': {
    situation: 'Chen has applied three commands when a snapshot with only the first arrives.',
    question: 'May Chen restore his state machine from it?',
    answer: 'no',
    why: 'That would be a rollback: applied commands would vanish, or run twice. A state machine only moves forward (§7).',
  },
  'a snapshot meets stale entries': {
    situation:
      'Ana has five uncommitted commands. The new leader Bo is about to send her a shorter snapshot of other entries.',
    question: 'Must Ana discard her whole log?',
    answer: 'yes',
    why: 'Her log differs at the end of the snapshot, so all later entries belong to a different history (figure 13).',
  },
  'elections with empty logs': {
    situation: 'All of Ana’s entries are in her snapshot, and Chen, who lacks some of them, asks for her vote.',
    question: 'May Ana vote for Chen?',
    answer: 'no',
    why: 'A snapshot keeps the index and term of its last entry for this comparison. Without them, a leader could lack committed entries (§7).',
  },
  'a request reaches into a snapshot': {
    situation: 'Chen’s replies are lost and he takes a snapshot, so Ana’s next request can begin inside it.',
    question: 'May Chen accept, although he has discarded that entry?',
    answer: 'yes',
    why: 'Entries in a snapshot are committed, so every later leader has the same ones. Chen skips them and stores the rest (§7).',
  },
  'a late reply to a snapshot': {
    situation: 'Ana has taken a second snapshot when Chen’s reply to the first arrives.',
    question: 'May she conclude that Chen has the second?',
    answer: 'no',
    why: 'A reply confirms only its own request, and only in its own term. A higher matchIndex would count copies that do not exist (§7).',
  },
  'a retry at the next leader': {
    situation: 'An append reaches Bo’s log, but Ana never responds, so the client retries at the new leader Bo.',
    question: 'May the call enter the log twice?',
    answer: 'yes',
    why: 'Raft orders entries but does not deduplicate them. The store remembers each client’s last call and executes it only once (§8).',
  },
  'a late copy of an old append': {
    situation: 'A client has finished two appends when a copy of its first request arrives.',
    question: 'May the store execute it?',
    answer: 'no',
    why: 'A client’s call numbers only increase, so every call up to the latest is done, not just the latest itself (§8).',
  },
  'a late copy of an old put': {
    situation: 'A client has finished a put and an append when a copy of the put arrives.',
    question: 'Would repeating the put do harm?',
    answer: 'yes',
    why: 'It would erase the later append. A put needs the client table like any other write (§8).',
  },
  'retries across snapshots': {
    situation: 'Chen learns of an append only from a snapshot, becomes leader, and gets its retry.',
    question: 'Must Chen recognise the retry?',
    answer: 'yes',
    why: 'The client table is part of the state machine. A snapshot must carry it, with the responses (§7, §8).',
  },
  'clients of a deposed leader': {
    situation: 'Ana does not know that Bo has replaced her, and gets a read and a write.',
    question: 'May she respond to them from her own store?',
    answer: 'no',
    why: 'Her store is stale, and Bo’s entries will replace hers. She may respond only after a majority confirms this particular call (§8).',
  },
  'a read at a new leader': {
    situation: 'Ana commits a write, and Bo is elected and gets a read before he hears of that commit.',
    question: 'Must Bo first commit an entry of his own term?',
    answer: 'yes',
    why: 'A new leader has all committed entries, but does not know which they are. It finds out by committing an entry of its own (§8).',
  },
  'a read at a leader that returns': {
    situation: 'Ana has served reads, Bo commits writes in his term, and Ana is elected again and gets a read.',
    question: 'Is the commit from her first term enough to respond?',
    answer: 'no',
    why: 'Other leaders may have committed more. Each term needs its own commit, and the store must apply it before the value is read (§8).',
  },
  'a read after all have crashed': {
    situation: 'All servers restart, and Ana, whose snapshot lacks two finished writes, is elected and gets a read.',
    question: 'Must the response contain both writes?',
    answer: 'yes',
    why: 'A crash loses commitIndex and the store, but not the log. The leader commits and applies the log again before it reads (§8).',
  },
  'a read with one follower of four': {
    situation:
      'Three of five servers have a new leader and a new write. Ana receives a read, and only Bo will reply to her, several times.',
    question: 'May Ana respond?',
    answer: 'no',
    why: 'Only a majority rules out a newer leader. One follower counts once, however often it replies (dissertation, §6.4).',
  },
  'a read that meets a newer term': {
    situation: 'Ana, now deposed, receives a read, and both other servers answer her heartbeats with a higher term.',
    question: 'Do these replies confirm the read?',
    answer: 'no',
    why: 'They prove the opposite. Compare the terms first, and drop all waiting reads when you step down (dissertation, §6.4).',
  },
  'a second read of one client': {
    situation:
      'A client’s read is pending at Ana. The client gets a response from the new leader, Bo, and then sends Ana its next read.',
    question: 'May the new read take the place of the waiting one?',
    answer: 'no',
    why: 'The client has seen a newer value already. A confirmation belongs to one call, not to its client (§8).',
  },
  'a read that waits in vain': {
    situation: 'Ana, now deposed, receives a read, and nobody answers her heartbeats.',
    question: 'May she leave the read without a response?',
    answer: 'yes',
    why: 'Silence proves nothing. Without a majority, Raft gives no response rather than a stale one, and the client tries another server (§8).',
  },
  'a read after half a round': {
    situation:
      'Among five servers, Chen confirms a first read at Ana and then replaces her, and Bo confirms a second read.',
    question: 'Are Ana, Bo and Chen a majority for the second read?',
    answer: 'no',
    why: 'Chen replied before that read arrived. Each read needs fresh replies from a full majority (dissertation, §6.4).',
  },
  'a read behind a write': {
    situation: 'Ana, now deposed, receives a read, and then a delayed reply lets her commit an earlier write.',
    question: 'Does this commit show that she still leads?',
    answer: 'no',
    why: 'The entry was sent before the read arrived, and Bo has written since. What matters is when a request is sent, not when its reply arrives (dissertation, §6.4).',
  },
  'a read before a write': {
    situation: 'While a read waits for its replies, Ana appends a write that reaches nobody.',
    question: 'May the read return that write?',
    answer: 'no',
    why: 'The next leader may lack the entry, and a later read would then go back in time. Read only what is committed and applied (§8).',
  },
  'a read and replies of an earlier term': {
    situation:
      'Ana is deposed in her second term. She then receives a read, followed by replies to her first term’s last heartbeats.',
    question: 'May these replies confirm the read?',
    answer: 'no',
    why: 'If round numbers restart in each term, an old number looks new. Compare the term of the request too (dissertation, §6.4).',
  },
  'a read and replies from before a crash': {
    situation:
      'Ana restarts, leads again and is deposed. She then receives a read, followed by replies to heartbeats from before her crash.',
    question: 'Must she ignore these replies?',
    answer: 'yes',
    why: 'A crash resets the round counter, but not the network. Only the term of the request tells the old rounds from the new (dissertation, §6.4).',
  },
  'a read and a late reply to a snapshot': {
    situation: 'Ana, now deposed, receives a read, and then Chen’s reply to a snapshot that she sent earlier.',
    question: 'May this reply confirm the read?',
    answer: 'no',
    why: 'The type of reply does not matter. Its request must have been sent after the read arrived (dissertation, §6.4).',
  },
};
