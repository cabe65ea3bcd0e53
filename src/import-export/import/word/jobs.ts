/** The messages that the member and its Word worker exchange. */
import type { ErrorCode } from '../../../api/errors.ts';
import type { WordSimplification } from '../../../api/import-export/word-import.ts';
import type { ClosedThreadLine } from '../../../api/notes/threads.ts';
import { ApiError } from '../../../rpc/errors.ts';
import type { PendingPicture, PictureCrop } from '../../../word/pending-pictures.ts';
import type { ReviewPlan } from '../../../word/review/plan-review.ts';
import type { ConvertedNote } from '../../../word/word-note.ts';

export type WordJob =
  | { readonly type: 'note'; readonly path: string; readonly title: string }
  | {
      readonly type: 'review';
      readonly path: string;
      readonly text: string;
      readonly closed: readonly ClosedThreadLine[];
    }
  | { readonly type: 'crop'; readonly bytes: Uint8Array; readonly crop: PictureCrop };

export interface WordResults {
  note: ConvertedNote & { readonly pictures: readonly PendingPicture[] };
  review: ReviewPlan & {
    readonly simplified: readonly WordSimplification[];
    readonly pictures: readonly PendingPicture[];
  };
  crop: Uint8Array;
}

export type WordJobResponse<Type extends WordJob['type'] = WordJob['type']> =
  | { readonly result: WordResults[Type] }
  | { readonly code: ErrorCode; readonly message: string };

const messages = {
  'word-protected':
    'This Word file is password-protected. Nothing was imported. Save a copy without the password, and import that.',
  'word-old-format': 'This file is in the old .doc format. Nothing was imported. Save it as .docx, and import that.',
  'word-damaged':
    'This file is incomplete, damaged, or not a Word document. Nothing was imported. Download or save it again.',
  'word-unreadable':
    'This Word file has only content that a note cannot show, such as a chart or an embedded web page. Nothing was imported. Save it again in Word, or attach it to a note.',
  'word-too-large': 'This Word file is too large for a note. Nothing was imported. Split it into smaller documents.',
  'no-place-for-review':
    'This note has no text that can take comments. Nothing was changed. Import the file as a new note instead.',
} satisfies Partial<Record<ErrorCode, string>>;

export const wordError = (code: keyof typeof messages): ApiError => new ApiError(code, messages[code]);
