import { leaderIn, votersIn } from '../../src/simulation/lab/view/view.ts';
import type { LabAction } from '../../src/simulation/lab/actions.ts';
import type {
  ClientRequest,
  SafetyViolation,
  LabEvent,
  LabView,
  MemberView,
} from '../../src/simulation/lab/view/view.ts';
import { currentEvent } from './current-event.ts';
import type { Messages } from '../i18n/en/index.ts';

/** The live view replaces `names` with those of the real laptops. */
export type NarrationStrings = Messages['lab'];
export type DisplayRole = keyof NarrationStrings['role'];

/** Returns one sentence about the latest event or, once the cluster has moved on without another, about the situation. */
export function sentenceFor(view: LabView, words: NarrationStrings): string {
  const { event, members, broken } = view;
  if (broken !== null) return broken.harm === null ? words.safety.stopped : violationSentence(broken.harm, words);
  if (event === null && leaderIn(view) === null) return words.begin(members.length, members[0]?.term ?? 0);
  const current = event && currentEvent(event, view);
  return current === null ? situationSentence(view, words) : eventSentence(current, words);
}

/** Describes the situation at the start of a task, where the preceding event would be confusing. */
export function openingSentence(view: LabView, words: NarrationStrings): string {
  const isBeginning = view.event === null && leaderIn(view) === null;
  return isBeginning ? sentenceFor(view, words) : words.yourTurn(situationSentence(view, words));
}

function situationSentence(view: LabView, words: NarrationStrings): string {
  const leader = leaderIn(view);
  if (leader === null) return words.nobodyLeads;
  const deposed = view.members.findIndex(({ role }, member) => role === 'leader' && member !== leader);
  const name = nameOf(leader, words);
  return deposed === -1 ? words.leads(name) : words.twoLead(name, nameOf(deposed, words));
}

export function violationSentence(harm: SafetyViolation, words: NarrationStrings): string {
  const names = [...harm.members].sort((a, b) => a - b).map((member) => nameOf(member, words));
  return words.harm[harm.kind](names, harm);
}

export function requestSentence({ kind, state, text }: ClientRequest, words: NarrationStrings): string {
  return words.request[kind][state](text);
}

export function eventSentence(event: LabEvent, words: NarrationStrings): string {
  const say = words.event;
  if (event.type === 'action') return actionSentence(event.action, words);
  const name = nameOf(event.member, words);
  switch (event.type) {
    case 'pre-vote':
      return say.preVote(name, event.term);
    case 'campaign':
      return say.campaign(name, event.term);
    case 'pre-vote-failed':
      return event.leader === null ? say.preVoteRefused(name) : say.hearsLeader(name, nameOf(event.leader, words));
    case 'not-elected': {
      const candidates = event.candidates.map((member) => nameOf(member, words));
      return candidates.length > 1 ? say.splitVote(candidates, event.term) : say.notElected(name, event.term);
    }
    case 'elected':
      return say.elected(name, event.term, event.votes, event.voters);
    case 'stepped-down':
      return say.steppedDown[event.reason](name, event.term);
    case 'appended':
      return withResender(say.appended(name, event.text, event.index), event, words);
    case 'committed':
      return withResender(say.committed(name, event.text, event.index, event.stored, event.voters), event, words);
    case 'resent':
      return say.resent(name, event.texts, nameOf(event.to, words));
    case 'answered':
      return say.answered(name, event.text);
    case 'unanswered':
      return say.unanswered(name);
    case 'rolled-back':
      return say.rolledBack(name, event.texts, event.fromIndex);
    case 'group-changed': {
      const { voters, votersOutgoing, learners } = event.group;
      return votersOutgoing.length > 0 ? say.groupChanges : say.groupChanged(voters.length, learners.length);
    }
    case 'transfer':
      return say.transfer(name, nameOf(event.to, words));
    case 'transfer-aborted':
      return say.transferAborted(name, nameOf(event.to, words));
    case 'snapshot-sent':
      return say.snapshotSent(name, nameOf(event.to, words), event.index);
    case 'snapshot-taken':
      return say.snapshotTaken(name, event.index);
    case 'snapshot-installed':
      return say.snapshotInstalled(name, event.index);
  }
}

function withResender(sentence: string, { resentBy }: { resentBy?: number }, words: NarrationStrings): string {
  return resentBy === undefined ? sentence : words.event.wasResent(sentence, nameOf(resentBy, words));
}

function actionSentence(action: LabAction, words: NarrationStrings): string {
  const { did } = words;
  if (action.type === 'write') return did.write(nameOf(action.member, words), action.text);
  if (action.type === 'split') return did.split(words.names.slice(action.from, action.to + 1));
  if ('member' in action) return did[action.type](nameOf(action.member, words));
  if ('from' in action) return did[action.type](nameOf(action.from, words), nameOf(action.to, words));
  return did[action.type];
}

export function nameOf(member: number, { names }: NarrationStrings): string {
  return names[member] ?? String(member + 1);
}

/** Returns the role that the user sees. A member acts on its own configuration, even if the leader has a newer one. */
export function displayRole(member: number, { power, role, group, absence }: MemberView): DisplayRole {
  if (power !== 'on') return absence ?? power;
  if (role !== 'follower' || votersIn(group).includes(member)) return role;
  return group.learners.includes(member) ? 'learner' : 'outside';
}
