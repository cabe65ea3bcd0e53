/** The rules for the edit of a visitor. Only the resulting text counts, so it does not matter how the edit gets there. */
import { ChangeSet, type Text } from '@codemirror/state';
import { attachmentsIn } from '../../../api/attachments/attachments.ts';
import type { NoteResults } from '../../../api/contract.ts';
import { differsOnlyInComments } from '../../../notes/markdown/only-comments.ts';
import { sparingTags } from '../../../notes/markdown/tags/guarded-tags.ts';
import type { TagReader } from '../../../notes/markdown/tags/tag-reader.ts';
import { allowedPart, splicesOf } from '../../../notes/text/allowed-part.ts';
import { mayHaveCriticMarks, type NoteComment } from '../../../notes/text/critic-marks.ts';
import { limits } from '../../../notes/types.ts';
import { suggestedOutcomes } from './suggested-outcomes.ts';

export interface EditRules {
  /** The note neither gains nor loses one of these tags. */
  readonly tags: readonly string[];
  /** The note gains no attachment, except for those with these hashes. */
  readonly attachments: ReadonlySet<string>;
  /** Tells which comments a reviewer may add or remove. Null: the visitor may write. */
  readonly reviewer: ((comment: NoteComment) => boolean) | null;
}

export interface EditReview {
  readonly refused: NoteResults['notes.push']['refused'];
  /** The allowed part of the edit. Null: all of it. */
  readonly kept: ChangeSet | null;
}

type FaultSearch = Generator<void, EditReview['refused']>;

export function* reviewEdit(
  before: Text,
  changes: ChangeSet,
  rules: EditRules,
  reader: TagReader,
): Generator<void, EditReview> {
  const attachments = new Set([...attachmentHashes(before), ...rules.attachments]);
  function* tagsIn(text: Text): Generator<void, string> {
    return (yield* reader.tagsAmong(text, rules.tags)).join();
  }
  function* faultOfText(text: Text, tags: string): FaultSearch {
    if (text.length > limits.noteLength) return 'too-large';
    if (attachmentHashes(text).some((hash) => !attachments.has(hash))) return 'not-for-visitors';
    return (yield* tagsIn(text)) === tags ? null : 'tags-protected';
  }
  function* faultOfSuggestions(text: Text): FaultSearch {
    const outcomes = yield* suggestedOutcomes(before, text);
    if (outcomes === null) return 'too-large';
    for (const { rejected, accepted } of outcomes) {
      const fault = yield* faultOfText(accepted, yield* tagsIn(rejected));
      if (fault !== null) return fault;
      yield;
    }
    return null;
  }
  const tags = yield* tagsIn(before);
  function* isAllowed(text: Text): Generator<void, boolean> {
    return ((yield* faultOfText(text, tags)) ?? (yield* faultOfSuggestions(text))) === null;
  }

  const after = changes.apply(before);
  const nothing = ChangeSet.empty(before.length);
  if (rules.reviewer !== null && !(yield* differsOnlyInComments(before.toString(), after.toString(), rules.reviewer)))
    return { refused: 'comments-only', kept: nothing };
  const inSuggestion = yield* faultOfSuggestions(after);
  const refused = inSuggestion ?? (yield* faultOfText(after, tags));
  if (refused === null) return { refused, kept: null };
  if (rules.reviewer !== null) return { refused, kept: nothing };
  const mended = splicesOf(yield* sparingTags(before, changes, rules.tags));
  // A part of a suggestion would be a broken mark, or words that nobody has suggested.
  const splices = mended.filter(({ insert }) => inSuggestion === null || !mayHaveCriticMarks(insert));
  return { refused, kept: yield* allowedPart(before, splices, isAllowed) };
}

/** Leaves out the types, which a person passes through while deleting an address letter by letter. */
export function attachmentHashes(text: Text): string[] {
  return attachmentsIn(text.toString()).map(hashInName);
}

export function hashInName(name: string): string {
  return name.slice(0, name.indexOf('.'));
}
