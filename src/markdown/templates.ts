/** Turns a template into the text of a new note, supporting Obsidian's template variables. */
import { Text } from '@codemirror/state';
import { filledText } from './filled-text.ts';
import { tagsAndLinksOf } from './note-contents.ts';
import { isTagLine } from './tags/lines-of-tags.ts';
import { tagChanges, type TagEdit } from './tags/tag-edits.ts';

export interface TemplateVariables {
  readonly title: string;
  /** Both take a format in Moment's notation. */
  date(format: string): string;
  time(format: string): string;
}

const variable = /\{\{\s*(?:title|(date|time)\s*(?::([^{}\n]*))?)\s*\}\}/gi;

const templateFolder = /(?:^|\P{L})(?:templates?|templater|vorlagen|plantillas|modèles)$|(?:模板|模版|テンプレート)$/iu;

/**
 * Returns the outermost tags whose notes are offered as templates. Besides `template`, these include the tags that
 * imported template folders become: `Meta/01-Templates/Daily` gives `Meta/01-Templates`.
 */
export function templateTagsAmong(tags: readonly string[]): string[] {
  const found = tags.flatMap((tag) => {
    const levels = tag.split('/');
    const depth = levels.findIndex((level) => templateFolder.test(level));
    return depth === -1 ? [] : levels.slice(0, depth + 1).join('/');
  });
  return [...new Set(found)];
}

/** Strips template tags, so that the new note is not itself a template, and adds the `tag` that it was created under. */
export function filledTemplate(template: string, variables: TemplateVariables, tag: string | null): string {
  let untagged = template;
  for (const own of templateTagsAmong(tagsAndLinksOf(template).tags))
    untagged = edited(untagged, { type: 'remove', tag: own });
  const text = withVariables(untagged, variables);
  const tagged = tag === null || templateTagsAmong([tag]).length > 0 ? text : edited(text, { type: 'add', tag });
  return isTagLine(tagged.slice(tagged.lastIndexOf('\n') + 1)) ? `${tagged}\n` : tagged;
}

/** Returns the first blank to fill in: the end of an empty item, or of a line such as `**Present:** `. */
export function firstBlankIn(text: string): number | undefined {
  const bodyFrom = /^---\n[^]*?\n---\n/.exec(text)?.[0].length ?? 0;
  const gap = /(?:^[ \t]*(?:[-+*]|\d+\.)(?: \[ \])?|[:：]\**) $/m.exec(text.slice(bodyFrom));
  return gap === null ? undefined : bodyFrom + gap.index + gap[0].length;
}

export function withVariables(text: string, variables: TemplateVariables): string {
  const valueOf = (name: string | undefined, format: string): string => {
    if (name === undefined) return variables.title;
    return name === 'date' ? variables.date(format || 'YYYY-MM-DD') : variables.time(format || 'HH:mm');
  };
  const fillings = Array.from(text.matchAll(variable), ({ 0: written, 1: name, 2: format = '', index: from }) => ({
    from,
    to: from + written.length,
    insert: valueOf(name?.toLowerCase(), format.trim()),
  }));
  return filledText(text, fillings);
}

function edited(source: string, edit: TagEdit): string {
  const text = Text.of(source.split('\n'));
  const steps = tagChanges(text, edit);
  for (let step = steps.next(); ; step = steps.next())
    if (step.done === true) return step.value?.apply(text).toString() ?? source;
}
