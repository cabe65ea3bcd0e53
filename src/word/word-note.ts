/**
 * Converts a Word document into a new note, in two steps. First, `reader/` produces Markdown with all tracked changes
 * rejected. Then the document is imported as a review of that text, which adds its suggestions and comments.
 */
import { safeFileName } from '../api/files/file-names.ts';
import type { WordSimplification } from '../api/import-export/word-import.ts';
import { limits } from '../notes/types.ts';
import { isOriginal, type WordBlock, type WordDocument } from './reader/document.ts';
import { originalMarkdown } from './reader/original-markdown.ts';
import { OversizedWordFileError } from './reader/parts.ts';
import { toPlainText } from './plain-text.ts';
import { planReview } from './review/plan-review.ts';
import { applySplices } from './review/review-edit.ts';

export interface ConvertedNote {
  /** See `pending-pictures.ts` for the addresses of its pictures. */
  readonly text: string;
  readonly simplified: readonly WordSimplification[];
}

/** Threads need text to attach to. A document has none if it consists entirely of tracked insertions or code. */
const placeholder = '…\n\n';

/** Throws OversizedWordFileError. */
export function documentToNote(document: WordDocument, title: string, savedAt: Date): ConvertedNote {
  const blocks = document.blocks.filter((block, index) => index > 0 || !repeatsTitle(block, title));
  const original = originalMarkdown({ ...document, blocks });
  if (original.length > limits.noteLength) throw new OversizedWordFileError();
  for (const source of [original, placeholder + original]) {
    const plan = planReview({ ...document, exported: new Set() }, source, savedAt);
    if (plan === null) continue;
    const simplified = [...document.simplified, ...(plan.unplaced > 0 ? (['unplaced-changes'] as const) : [])];
    return { text: applySplices(source, plan.splices), simplified };
  }
  throw new Error('The comments of the document fit nowhere in its text.');
}

function repeatsTitle(block: WordBlock, title: string): boolean {
  if (block.type !== 'paragraph' || block.role.type !== 'title') return false;
  const unchanged = block.spans.filter(isOriginal).filter(({ deleted }) => deleted === undefined);
  return (
    unchanged.length === block.spans.length &&
    safeFileName(unchanged.map(({ run }) => toPlainText(run)).join('')) === title
  );
}
