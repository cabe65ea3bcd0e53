import { Text } from '@codemirror/state';
import { threadsOf } from '../text/comment-threads.ts';
import { mayHaveCriticMarks } from '../notes/text/critic-marks.ts';
import { suggestionsAmong } from '../text/suggestions.ts';
import { criticMarksOf } from './note-comments.ts';
import { openConflictsIn } from './open-versions.ts';
import { ParsedNote } from './parsed-note.ts';

/** Counts the open questions stored in the text itself, which excludes merge warnings. Pass `parsed` to avoid reparsing. */
export function openQuestionsIn(text: string, parsed?: ParsedNote | null): { versions: number; suggestions: number } {
  const marks = mayHaveCriticMarks(text) ? criticMarksOf(parsed ?? ParsedNote.of(text)) : [];
  return {
    versions: openConflictsIn(Text.of(text.split('\n'))).length,
    suggestions: suggestionsAmong(threadsOf(marks).threads, text).length,
  };
}
