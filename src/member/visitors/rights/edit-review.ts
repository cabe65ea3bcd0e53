/** The rules for the edit of a visitor. Only the resulting text counts, so it does not matter how the edit gets there. */
import type { ChangeSet, Text } from '@codemirror/state';
import { attachmentsIn } from '../../../api/attachments/attachments.ts';
import type { NoteResults } from '../../../api/contract.ts';
import { sparingTags } from '../../../notes/markdown/tags/guarded-tags.ts';
import type { TagReader } from '../../../notes/markdown/tags/tag-reader.ts';
import { allowedPart, splicesOf } from '../../../notes/text/allowed-part.ts';
import { limits } from '../../../notes/types.ts';

export interface EditRules {
  /** The note neither gains nor loses one of these tags. */
  readonly tags: readonly string[];
  /** The note gains no attachment, except for those with these hashes. */
  readonly attachments: ReadonlySet<string>;
}

export interface EditReview {
  readonly refused: NoteResults['notes.push']['refused'];
  /** The allowed part of the edit. Null: all of it. */
  readonly kept: ChangeSet | null;
}

export function* reviewEdit(
  before: Text,
  changes: ChangeSet,
  rules: EditRules,
  reader: TagReader,
): Generator<void, EditReview> {
  const tags = (yield* reader.tagsAmong(before, rules.tags)).join();
  const attachments = new Set([...attachmentHashes(before), ...rules.attachments]);
  function* faultOf(text: Text): Generator<void, EditReview['refused']> {
    if (text.length > limits.noteLength) return 'too-large';
    if (attachmentHashes(text).some((hash) => !attachments.has(hash))) return 'not-for-visitors';
    return (yield* reader.tagsAmong(text, rules.tags)).join() === tags ? null : 'tags-protected';
  }
  function* isAllowed(text: Text): Generator<void, boolean> {
    return (yield* faultOf(text)) === null;
  }

  const refused = yield* faultOf(changes.apply(before));
  if (refused === null) return { refused, kept: null };
  const mended = yield* sparingTags(before, changes, rules.tags);
  return { refused, kept: yield* allowedPart(before, splicesOf(mended), isAllowed) };
}

/** Leaves out the types, which a person passes through while deleting an address letter by letter. */
export function attachmentHashes(text: Text): string[] {
  return attachmentsIn(text.toString()).map(hashInName);
}

export function hashInName(name: string): string {
  return name.slice(0, name.indexOf('.'));
}
