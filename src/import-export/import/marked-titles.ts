/** If an imported note's title is taken, a mark is appended to it, and links are updated to match. */
import { tagsAndLinksOf } from '../../markdown/note-contents.ts';
import { withSuffix } from '../../notes/text/names.ts';
import { titleInLink, titleKey } from '../../notes/text/tags-and-links.ts';

/** Returns `Plan`, `Plan (imported)`, `Plan (imported) 2` and so on. */
export function markedTitle(title: string, mark: string, attempt: number): string {
  if (attempt === 0) return title;
  return withSuffix(title, attempt === 1 ? mark : `${mark} ${attempt}`);
}

/** Normalises a text for comparison: `[[Plan (imported) 2]]` and `[[Plan]]` both become `[[plan]]`. */
export function withUnmarkedLinks(text: string, mark: string): string {
  const markKey = titleKey(mark);
  if (markKey === '' || !text.includes('[[')) return text;
  return withLinkTitles(text, (title) => titleKey(title).split(markKey)[0]);
}

/** `titleFor` returns undefined to leave a link unchanged. */
export function withLinkTitles(text: string, titleFor: (title: string) => string | undefined): string {
  let result = '';
  let end = 0;
  for (const { from, title } of tagsAndLinksOf(text).links) {
    const newTitle = titleFor(title);
    if (newTitle === undefined) continue;
    result += `${text.slice(end, from)}[[${titleInLink(newTitle)}`;
    end = from + '[['.length + title.length;
  }
  return result + text.slice(end);
}
