/** The tags of a note and its links to other notes. */
import { isScalar, isSeq } from 'yaml';
import { withoutCriticMarks } from '../text/critic-marks.ts';
import { isTagName, tagKey, type NoteLink } from '../text/tags-and-links.ts';
import { frontMatterOf } from './grammar/front-matter.ts';
import { parserSkipping } from './grammar/note-parser.ts';
import { isTag, ParsedNote } from './parsed-note.ts';

export interface TagsAndLinks {
  /** Each tag once, as `tagKey` returns it. Includes the `tags:` of front matter. */
  readonly tags: readonly string[];
  /** In the order of the text. Includes embedded links (`![[…]]`), without the exclamation mark. */
  readonly links: readonly NoteLink[];
}

/** The member reads all notes, and most paragraphs have neither a tag nor a link. */
const mayHaveAny = (text: string): boolean => text.includes('[[') || (text.includes('#') && /#[^\s#]/.test(text));
const parser = parserSkipping((text) => !mayHaveAny(text));

export function tagsAndLinksOf(text: string): TagsAndLinks {
  const steps = tagsAndLinksInSteps(text);
  for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value;
}

export function* tagsAndLinksInSteps(text: string): Generator<void, TagsAndLinks> {
  const tags = new Set(frontMatterTags(text));
  const links: NoteLink[] = [];
  if (!mayHaveAny(text)) return { tags: [...tags], links };
  const note = yield* ParsedNote.inSteps(text, parser);
  note.tree.iterate({
    enter(node) {
      const link = node.name === 'NoteLink' ? note.noteLinkOf(node) : null;
      if (link !== null) links.push(link);
      else if (node.name === 'NoteTag' && isTag(node.node))
        tags.add(tagKey(withoutCriticMarks(note.textOf(node)).slice(1)));
    },
  });
  return { tags: [...tags], links };
}

/** Reads `tags: a, b` and every kind of YAML list. Spaces within a tag become hyphens. */
function frontMatterTags(text: string): string[] {
  const { source = '', properties } = frontMatterOf(text) ?? {};
  const { key, value } = properties?.items.find(({ key }) => isScalar(key) && /^tags?$/i.test(String(key.value))) ?? {};
  if (!isScalar(key)) return [];
  return (isSeq(value) ? value.items : [value])
    .map((item) => {
      if (!isScalar(item)) return '';
      // YAML takes `#travel` for a comment.
      return String(item.value) || (/^.*/.exec(source.slice(item.range?.[0]))?.[0] ?? '');
    })
    .flatMap((names) => names.split(/[,，#]/))
    .map((name) => tagKey(name.trim()).replace(/\s+/g, '-'))
    .filter(isTagName);
}
