/** The rules for visitors' edits. Only the resulting text is checked, so it does not matter how the edit produces it. */
import { ChangeSet, type Text } from '@codemirror/state';
import { attachmentsIn, hashOfAttachment } from '../../api/attachments/attachments.ts';
import type { NoteResults } from '../../api/contract.ts';
import { differsOnlyInComments } from '../../markdown/only-comments.ts';
import { hasRemarks } from '../../markdown/remarks.ts';
import { preserveGuardedTags } from '../../markdown/tags/guarded-tags.ts';
import type { TagReader } from '../../markdown/tags/tag-reader.ts';
import { allowedPart, splicesOf } from '../../text/allowed-part.ts';
import { mayHaveCriticMarks, type NoteComment } from '../../notes/text/critic-marks.ts';
import { limits } from '../../notes/types.ts';
import { suggestedOutcomes } from './suggested-outcomes.ts';

export interface EditRules {
  /** The note must neither gain nor lose any of these tags. */
  readonly tags: readonly string[];
  /** The hashes of the only attachments that may be added. */
  readonly attachments: ReadonlySet<string>;
  /** Which comments a reviewer may add or remove. Null if the visitor has write access. */
  readonly reviewer: ((comment: NoteComment) => boolean) | null;
}

export interface EditReview {
  readonly refused: NoteResults['notes.push']['refused'];
  /** The allowed part of the edit, or null if all of it is allowed. */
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
    if (yield* hasRemarks(text.toString())) return 'remarks-protected';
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
  const corrected = splicesOf(yield* preserveGuardedTags(before, changes, rules.tags));
  // Keeping part of a suggestion would leave broken markup, or text that nobody suggested.
  const splices = corrected.filter(({ insert }) => inSuggestion === null || !mayHaveCriticMarks(insert));
  return { refused, kept: yield* allowedPart(before, splices, isAllowed) };
}

/**
 * Returns the hashes of a text's attachments. File extensions are ignored, because they change as someone backspaces
 * over an address.
 */
export function attachmentHashes(text: Text): string[] {
  return attachmentsIn(text.toString()).map(hashOfAttachment);
}
