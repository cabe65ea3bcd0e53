/** Raftpad has no folders, so an import can turn them into nested tags. */
import { frontMatterOf } from '../../../notes/markdown/grammar/front-matter.ts';
import { tagsAndLinksOf } from '../../../notes/markdown/note-contents.ts';
import { tagAt, tagKey } from '../../../notes/text/tags-and-links.ts';

const maxTagLength = 99;

/** Converts a name or a path into a tag without `#`: `Work/Q1 plans` becomes `Work/Q1-plans`. Empty if nothing is left. */
export function tagNameOf(path: string): string {
  const names = path
    .normalize('NFC')
    .split('/')
    .map((name) =>
      name
        .match(/[\p{L}\p{N}_\p{Extended_Pictographic}][\p{L}\p{M}\p{N}_\u200d\p{Extended_Pictographic}]*/gu)
        ?.join('-'),
    )
    .filter((name) => name !== undefined);
  const tag = Array.from(names.join('/'))
    .slice(0, maxTagLength)
    .join('')
    .replace(/[/-]+$/, '');
  // `#2024` is a number.
  return tag === '' || tagAt(`#${tag}`, 0) !== null ? tag : `_${tag}`;
}

/** Adds the tag in a last paragraph. If the text ends within code or a formula, the tag comes first. */
export function withFolderTag(text: string, tag: string): string {
  if (tag === '') return text;
  const gap = text === '' || text.endsWith('\n\n') ? '' : text.endsWith('\n') ? '\n' : '\n\n';
  const tagged = `${text}${gap}#${tag}\n`;
  if (!/```|~~~|\$\$|%%|<[!a-z]/i.test(text) || tagsAndLinksOf(tagged).tags.includes(tagKey(tag))) return tagged;
  const head = frontMatterOf(text)?.source ?? '';
  return head === '' ? `#${tag}\n\n${text}` : `${head}\n#${tag}\n${text.slice(head.length)}`;
}
