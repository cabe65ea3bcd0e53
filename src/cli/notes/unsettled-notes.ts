import { openQuestionKinds, type UnsettledNote } from '../../api/import-export/open-questions.ts';
import { oneLine, type Terminal } from '../shared/terminal.ts';

const words = { versions: 'conflict', doubts: 'merge to review', suggestions: 'suggestion' };

/** Lists the exported notes that still have unresolved conflicts or merge warnings. */
export function reportUnresolved(terminal: Terminal, notes: readonly UnsettledNote[], untitled: string): void {
  if (notes.length > 0)
    terminal.remark('Some notes still need review. Resolve these items in the app, then export again:');
  for (const note of notes) {
    const counts = openQuestionKinds.filter((kind) => note[kind] > 0).map((kind) => `${note[kind]} × ${words[kind]}`);
    terminal.remark(oneLine(`  ${note.title || untitled}: ${counts.join(', ')}`));
  }
}
