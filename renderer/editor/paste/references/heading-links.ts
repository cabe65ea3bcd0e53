/** Links to a heading or block of the same note: `[[#Costs]]` and `[the costs](#costs)`. */
import type { ChangeSpec } from '@codemirror/state';
import { noteAtAddress } from '../../../../src/markdown/addresses.ts';
import { linkTextOf, type ParsedNote } from '../../../../src/markdown/parsed-note.ts';
import { findLinkAnchor, linkAnchorsOf } from '../../../../src/markdown/places.ts';
import { VisibleText } from '../../../../src/markdown/visible-text.ts';
import { mayHaveCriticMarks } from '../../../../src/notes/text/critic-marks.ts';
import { titleInLink } from '../../../../src/notes/text/tags-and-links.ts';
import type { TextRange } from '../../../../src/notes/text/text-range.ts';

export const mayHaveHeadingLinks = (text: string): boolean => /(?:\[\[|\][(:]) ?<?#/.test(text);

/** Points pasted links at the note called `title`, unless their heading was pasted with them. */
export function retargetHeadingLinks(
  note: ParsedNote,
  isPasted: (range: TextRange) => boolean,
  title: string,
): ChangeSpec {
  const places = linkAnchorsOf(note).filter(({ from }) => isPasted({ from, to: from + 1 }));
  const isLeftBehind = (place: string | null): place is string =>
    place !== null && findLinkAnchor(places, place) === undefined;
  const changes: ChangeSpec[] = [];
  note.tree.iterate({
    enter({ name, from, to, node }) {
      if (name === 'NoteLink' && isPasted(node)) {
        const link = note.noteLinkOf(node);
        if (link?.title === '' && isLeftBehind(link.heading))
          changes.push({ from: link.from + '[['.length, insert: titleInLink(title) });
      } else if ((name === 'Link' || name === 'Reference') && isPasted(node)) {
        const link = noteAtAddress(note.destinationOf(node)?.address ?? '');
        const place = link?.title === '' ? link.heading : null;
        const text = note.textOf(linkTextOf(node));
        // The label of a link to a note cannot hold an image or a comment.
        if (!isLeftBehind(place) || /[[\]\n]/.test(text) || mayHaveCriticMarks(text)) return;
        const label = new VisibleText(note, node).text;
        changes.push({ from, to, insert: `[[${titleInLink(title)}#${titleInLink(place)}|${label}]]` });
      }
    },
  });
  return changes;
}
