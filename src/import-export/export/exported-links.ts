import { ParsedNote } from '../../markdown/parsed-note.ts';
import { systemClock } from '../../system/clock.ts';
import { runInSlices } from '../../replica/shared/time-slices.ts';
import { referencesIn, type FileReference } from '../shared/references.ts';

const sliceMs = 5;

/**
 * Points each `[[link]]` at its note's exported file, because other apps resolve links by file name. The link text is
 * unchanged. `stemOf` returns the file name without its extension, or undefined if the note is not exported.
 */
export async function withFileLinks(text: string, stemOf: (title: string) => string | undefined): Promise<string> {
  if (!text.includes('[[')) return text;
  const note = await parseInSlices(text);
  let result = '';
  let end = 0;
  for (const reference of referencesIn(text, note ?? undefined)) {
    const stem = reference.syntax === 'wiki' ? stemOf(reference.path) : undefined;
    if (stem === undefined || stem.toLowerCase() === reference.path.normalize('NFC').toLowerCase()) continue;
    result += text.slice(end, reference.from) + linkToFile(reference, stem);
    end = reference.to;
  }
  return result + text.slice(end);
}

export function parseInSlices(text: string): Promise<ParsedNote | null> {
  return runInSlices(systemClock, ParsedNote.inSteps(text), sliceMs, {});
}

function linkToFile({ path, heading, label, place, isEmbedded }: FileReference, stem: string): string {
  const mark = isEmbedded ? '!' : '';
  const section = heading === null ? '' : `#${heading}`;
  const shown = label === '' ? path : label;
  if (!/[[\]#^]/.test(stem)) return `${mark}[[${stem}${section}${place === 'table' ? '\\|' : '|'}${shown}]]`;
  // These characters would end the name in a `[[link]]`.
  const encoded = (part: string): string =>
    part.replace(/[ %#^()<>[\]|\\]/g, (each) => `%${each.charCodeAt(0).toString(16).toUpperCase()}`);
  return `${mark}[${shown}](${encoded(stem)}.md${heading === null ? '' : `#${encoded(heading)}`})`;
}
