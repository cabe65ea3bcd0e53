import type { LabAction } from '../../src/simulation/lab/actions.ts';
import type { LabEvent, LabView, MemberView } from '../../src/simulation/lab/view.ts';
import type { Messages } from '../lib/messages/en.ts';
import type { ShownRole } from '../lib/messages/lab-en.ts';

/** The live view replaces `names` with those of the real laptops. */
export type Words = Messages['lab'];

/** Returns one sentence about the latest event. */
export function sentenceFor({ event, members, broken }: LabView, words: Words): string {
  if (broken !== null)
    return broken.property === null ? words.safety.broken : words.bugs.broke(words.safety[broken.property]);
  if (event?.type === 'pre-vote-failed') {
    // No event follows when a refused member hears the leader again.
    const leader = members[event.member]?.leader ?? event.leader;
    return eventSentence({ ...event, leader }, words);
  }
  return event === null ? words.begin(members.length) : eventSentence(event, words);
}

export function eventSentence(event: LabEvent, words: Words): string {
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
      return say.elected(name, event.votes, event.voters, event.term);
    case 'stepped-down':
      return say.steppedDown[event.reason](name, event.term);
    case 'appended':
      return say.appended(name, event.text, event.index);
    case 'committed':
      return say.committed(event.stored, event.voters, event.text, event.index);
    case 'answered':
      return say.answered(name, event.text);
    case 'rolled-back':
      return say.rolledBack(
        name,
        event.texts.filter((text) => text !== ''),
        event.fromIndex,
      );
    case 'group-changed': {
      const { voters, votersOutgoing } = event.group;
      return votersOutgoing.length > 0 ? say.groupChanges : say.groupChanged(voters.length);
    }
    case 'transfer':
      return say.transfer(name, nameOf(event.to, words));
    case 'snapshot-sent':
      return say.snapshotSent(name, nameOf(event.to, words), event.index);
    case 'snapshot-taken':
      return say.snapshotTaken(name, event.index);
    case 'snapshot-installed':
      return say.snapshotInstalled(name, event.index);
  }
}

function actionSentence(action: LabAction, words: Words): string {
  const { did } = words;
  if (action.type === 'write') return did.write(nameOf(action.member, words), action.text);
  if ('member' in action) return did[action.type](nameOf(action.member, words));
  if ('from' in action) return did[action.type](nameOf(action.from, words), nameOf(action.to, words));
  return did[action.type];
}

export function nameOf(member: number, { names }: Words): string {
  return names[member] ?? String(member + 1);
}

/** Returns the role that a person sees, which depends on the configuration of the newest leader. */
export function shownRole(member: number, { power, role }: MemberView, { group }: MemberView): ShownRole {
  if (power !== 'on') return power;
  if (group.learners.includes(member)) return 'learner';
  if (![...group.voters, ...group.votersOutgoing].includes(member)) return 'outside';
  return role;
}
