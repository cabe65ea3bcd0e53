import type { ParsedNote } from '../../markdown/parsed-note.ts';
import type { WordLossKind } from '../types.ts';
import type { DocumentAnnotations } from './annotations.ts';
import type { CommentAnchors } from './comments.ts';
import type { NoteFootnotes } from './footnotes.ts';
import type { NoteHyperlinks } from './links.ts';
import type { DocumentLists } from './lists.ts';
import type { DocumentPictures } from './pictures.ts';
import type { DocumentSize } from './size.ts';
import type { SuggestedNote } from './suggested-note.ts';

/** One note, and the parts of the file that its writers add to. */
export interface NoteScope {
  readonly note: ParsedNote;
  readonly links: NoteHyperlinks;
  readonly comments: CommentAnchors;
  /** Null if the note has no suggestions, or comments are not exported. */
  readonly suggested: SuggestedNote | null;
  readonly annotations: DocumentAnnotations;
  readonly footnotes: NoteFootnotes;
  readonly lists: DocumentLists;
  readonly pictures: DocumentPictures;
  readonly size: DocumentSize;
  /** Records one item as lost in the export. */
  readonly lose: (kind: WordLossKind) => void;
}
