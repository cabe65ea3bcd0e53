/** Decides which of the notes' words go into a Markdown export. */
import type { ExportPurpose } from '../../api/import-export/folders.ts';
import { noteForOthers } from '../../markdown/for-others.ts';
import { ApiError } from '../../rpc/errors.ts';
import { systemClock } from '../../system/clock.ts';
import { runInSlices } from '../../system/time-slices.ts';

interface SourceNote {
  readonly title: string;
  readonly text: () => string;
}

export interface ExportedText<Note> {
  readonly note: Note;
  /** The note's whole text. */
  readonly source: string;
  readonly title: string;
  readonly text: string;
  /** Whether `title` and `text` lack the note's remarks, and its comments. */
  readonly hadRemarks: boolean;
  readonly hadComments: boolean;
  readonly unclearLine: number | null;
}

const sliceMs = 5;
const maxNamedPlaces = 20;

/**
 * Reads each note once, so that a remark that is typed during the export cannot slip past the checks.
 *
 * @throws ApiError `purpose-needed` or `unclear-remarks`
 */
export async function exportedTexts<Note extends SourceNote>(
  notes: readonly Note[],
  purpose: ExportPurpose,
  allowUnclear: boolean,
): Promise<ExportedText<Note>[]> {
  const texts = (await runInSlices(systemClock, readTexts(notes, purpose), sliceMs, {})) ?? [];
  const unclear = texts.filter(({ unclearLine }) => unclearLine !== null);
  const hasChanges = unclear.length > 0 || texts.some(({ hadRemarks, hadComments }) => hadRemarks || hadComments);
  if (purpose === 'undecided' && hasChanges) throw purposeNeededError('The notes have remarks or comments.');
  if (unclear.length > 0 && !allowUnclear) throw unclearRemarksError(unclear);
  return texts;
}

export function purposeNeededError(finding: string): ApiError {
  return new ApiError('purpose-needed', `${finding} Nothing was exported. Set \`purpose\` to complete or for-others.`);
}

function* readTexts<Note extends SourceNote>(
  notes: readonly Note[],
  purpose: ExportPurpose,
): Generator<void, ExportedText<Note>[]> {
  const texts: ExportedText<Note>[] = [];
  for (const note of notes) {
    const whole = { title: note.title, text: note.text(), hadRemarks: false, hadComments: false, unclearLine: null };
    texts.push({ note, source: whole.text, ...(purpose === 'complete' ? whole : yield* noteForOthers(whole)) });
    yield;
  }
  return texts;
}

function unclearRemarksError(unclear: readonly ExportedText<SourceNote>[]): ApiError {
  const places = unclear.slice(0, maxNamedPlaces).map(({ title, unclearLine }) => `“${title}”, line ${unclearLine}`);
  if (unclear.length > maxNamedPlaces) places.push(`${unclear.length - maxNamedPlaces} more`);
  return new ApiError(
    'unclear-remarks',
    'A remark’s or comment’s mark, or a code fence, has no partner, so the export could include part of a remark or ' +
      `comment, or leave out ordinary text. Check ${places.join('; ')}.`,
  );
}
