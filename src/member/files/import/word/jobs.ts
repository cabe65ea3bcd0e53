/** The messages that the member and its Word worker exchange. */
import type { ErrorCode } from '../../../../api/errors.ts';
import type { WordSimplification } from '../../../../api/import-export/word-import.ts';
import type { ReviewPlan } from '../../../../word/review/plan-review.ts';
import type { ConvertedNote } from '../../../../word/word-note.ts';
import { ApiError } from '../../../errors.ts';

export type WordJob =
  | { readonly type: 'note'; readonly path: string; readonly title: string }
  | { readonly type: 'review'; readonly path: string; readonly text: string };

export interface WordResults {
  note: ConvertedNote;
  review: ReviewPlan & { readonly simplified: readonly WordSimplification[] };
}

export type WordAnswer<Type extends WordJob['type'] = WordJob['type']> =
  { readonly result: WordResults[Type] } | { readonly code: ErrorCode; readonly message: string };

const messages = {
  'word-protected':
    'This Word file is password-protected. Nothing was imported. Save a copy without the password, and import that.',
  'word-old-format': 'This file is in the old .doc format. Nothing was imported. Save it as .docx, and import that.',
  'word-damaged':
    'This file is incomplete, damaged, or not a Word document. Nothing was imported. Download or save it again.',
  'word-too-large': 'This Word file is too large for a note. Nothing was imported. Split it into smaller documents.',
  'no-place-for-review':
    'This note has no text that can take comments. Nothing was changed. Import the file as a new note instead.',
} satisfies Partial<Record<ErrorCode, string>>;

export const wordError = (code: keyof typeof messages): ApiError => new ApiError(code, messages[code]);
