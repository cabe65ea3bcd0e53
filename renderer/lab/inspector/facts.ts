/** The inspector's contents. In every language, the names are those in figure 2 of the Raft paper. */
import type { EntryView, GroupView, MemberView, MessageView, RpcField } from '../../../src/simulation/lab/view/view.ts';
import { isolate } from '../../../src/api/shared/isolation.ts';
import type { Messages } from '../../i18n/en/index.ts';
import { nameOf, type NarrationStrings } from '../sentence.ts';

export interface Fact {
  readonly name: string;
  readonly value: string | readonly EntryView[];
}

type FactWords = Messages['stage']['facts'];

/** Omits facts that are missing from a trace. */
export function memberFacts(member: MemberView, t: NarrationStrings, words: FactWords): Fact[] {
  const { term, votedFor, votes, commitIndex, appliedIndex, applied, lastIndex, snapshot, snapshotIndex } = member;
  const { reported } = member;
  const isLogKnown = lastIndex > 0 || applied !== undefined;
  if (term === 0 && !isLogKnown) return [];
  const facts: Record<string, string | number | false | undefined> = {
    currentTerm: term,
    votedFor: votedFor === null ? isLogKnown && 'null' : nameOf(votedFor, t),
    [member.role === 'pre-candidate' ? words.preVotes : words.votes]: votes.length > 0 && namesOf(votes, t, words),
    commitIndex: isLogKnown && commitIndex,
    lastApplied: appliedIndex,
    [reported ? words.appliedCommands : words.stateMachine]:
      applied && (applied.length > 4 ? '… ' : '') + (applied.slice(-4).map(isolate).join(' · ') || words.empty),
    [words.store]: reported?.values && (reported.values.join('\n') || words.empty),
    [words.clients]: reported?.clients && (reported.clients.join('\n') || words.empty),
    [words.configuration]: !reported && describeGroup(member.group, t, words),
    lastIncludedIndex: snapshotIndex > 0 && snapshotIndex,
    lastIncludedTerm: snapshot?.lastTerm,
    [words.snapshotMembers]: snapshot && !reported ? describeGroup(snapshot.group, t, words) : undefined,
  };
  return Object.entries(facts).flatMap(([name, value]) =>
    value === false || value === undefined ? [] : { name, value: String(value) },
  );
}

export function messageFacts({ rpc, term }: MessageView, t: NarrationStrings, words: FactWords): Fact[] {
  return (rpc?.fields ?? [{ name: 'term', value: term }]).map((field) => ({
    name: field.name,
    value: valueOf(field, t, words),
  }));
}

function valueOf(field: RpcField, t: NarrationStrings, words: FactWords): Fact['value'] {
  if ('value' in field) return String(field.value);
  if ('member' in field) return nameOf(field.member, t);
  if ('group' in field) return describeGroup(field.group, t, words);
  return field.entries.length === 0 ? words.empty : field.entries;
}

export function describeGroup(
  { voters, votersOutgoing, learners }: GroupView,
  t: NarrationStrings,
  words: FactWords,
): string {
  const present = namesOf(voters, t, words);
  const all = votersOutgoing.length === 0 ? present : words.joint(namesOf(votersOutgoing, t, words), present);
  return learners.length === 0 ? all : words.withLearners(all, namesOf(learners, t, words));
}

function namesOf(members: readonly number[], t: NarrationStrings, words: FactWords): string {
  const names = [...members].sort((a, b) => a - b).map((member) => nameOf(member, t));
  return words.names(names);
}
