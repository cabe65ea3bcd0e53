/** Joplin's "Markdown + Front Matter" export keeps a note's full title and its to-do state in the front matter. */
import { frontMatterOf } from '../../../markdown/grammar/front-matter.ts';
import { propertyOf } from '../note-dates.ts';
import { lettersOf } from './app-page.ts';

/** Joplin truncates file names to this length. */
const maxNameLength = 50;

/** Returns the title in the front matter if the file name was derived from it. Otherwise the name is the title, as in Obsidian. */
export function joplinTitle(name: string, text: string): string | null {
  const title = propertyOf(text, /^title$/i);
  if (title === undefined) return null;
  return [title, title.slice(0, maxNameLength)].some((each) => lettersOf(each) === lettersOf(name)) ? title : null;
}

/** In Joplin, a whole note can be a to-do. It gets a task as its first line, unless an earlier import has added one. */
export function withJoplinTask(title: string, text: string): string {
  const completed = propertyOf(text, /^completed\?$/);
  const label = title.replace(/\s+/g, ' ').replace(/[\\`*_[\]<$#]/g, '\\$&');
  if (completed === undefined || text.includes(`] ${label}`)) return text;
  const head = frontMatterOf(text)?.source ?? '';
  const day = /^\d{4}-\d\d-\d\d/.exec(propertyOf(text, /^due$/) ?? '')?.[0];
  const task = `- [${completed === 'yes' ? 'x' : ' '}] ${label}${day === undefined ? '' : ` 📅 ${day}`}`;
  return `${head.trimEnd()}\n\n${task}\n\n${text.slice(head.length).replace(/^\n+/, '')}`;
}
