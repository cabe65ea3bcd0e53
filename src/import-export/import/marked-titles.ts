/** If an imported note's title is taken, a mark is appended to it, and links are updated to match. */
import { ChangeSet, Text } from '@codemirror/state';
import { retitlerOf } from '../../markdown/link-titles.ts';
import { mayHaveNoteLinks, tagsAndLinksOf } from '../../markdown/note-contents.ts';
import { withSuffix } from '../../notes/text/names.ts';
import { titleKey } from '../../notes/text/tags-and-links.ts';

/** Returns `Plan`, `Plan (imported)`, `Plan (imported) 2` and so on. */
export function markedTitle(title: string, mark: string, attempt: number): string {
  if (attempt === 0) return title;
  return withSuffix(title, attempt === 1 ? mark : `${mark} ${attempt}`);
}

/** Normalises a text for comparison: `[[Plan (imported) 2]]` and `[[Plan]]` both become `[[plan]]`. */
export function withUnmarkedLinks(text: string, mark: string): string {
  const markKey = titleKey(mark);
  if (markKey === '' || !mayHaveNoteLinks(text)) return text;
  return withLinkTitles(text, (title) => titleKey(title).split(markKey)[0]);
}

/** `titleFor` returns undefined to leave a link unchanged. */
export function withLinkTitles(text: string, titleFor: (title: string) => string | undefined): string {
  const retitle = retitlerOf(text);
  const splices = tagsAndLinksOf(text).links.flatMap((link) => {
    const title = titleFor(link.title);
    return title === undefined ? [] : retitle(link, title);
  });
  return ChangeSet.of(splices, text.length, '\n')
    .apply(Text.of(text.split('\n')))
    .toString();
}
