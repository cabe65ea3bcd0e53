/**
 * Recognises notes that were imported by releases up to 0.4. Their IDs do not identify the source file, so we compare
 * titles and text. Most differences are references that those releases left unconverted, which disappear when the text
 * is converted again. This file handles the rest, and `test/compatibility/imports.test.ts` covers each.
 */
import { isUtf8 } from 'node:buffer';
import { posix } from 'node:path';
import { attachmentsIn } from '../../api/attachments/attachments.ts';
import { inWordPunctuation } from '../../markdown/grammar/tag-spelling.ts';
import { withSuffix } from '../../notes/text/names.ts';
import { titleKey } from '../../notes/text/tags-and-links.ts';
import { isNotionTable, withoutNotionIds } from './apps/notion.ts';
import type { FolderNote, FolderNotes } from './folder-notes.ts';
import { tagNameOf } from './folder-tags.ts';
import { toPlainLabel } from './imported-links.ts';
import { withUnmarkedLinks } from './marked-titles.ts';

const noteLink = /\[\[([^[\]|\\]{1,600})(?:\\?\|([^[\]]{1,600}))?\]\]/g;
const imageSize = /(?:(?:\\?\|| )\d{1,4}(?:x\d{1,4})?){1,2}(?=\]\(attachments\/)/g;
const signOrHyphen = new RegExp(`${inWordPunctuation}|-`, 'gu');

/** The notes that earlier releases may have created from one file. */
export class LegacyImports {
  readonly #folder: FolderNotes;
  readonly #note: FolderNote;
  readonly #mark: string;

  constructor(folder: FolderNotes, note: FolderNote, mark: string) {
    this.#folder = folder;
    this.#note = note;
    this.#mark = mark;
  }

  /**
   * Returns the titles that earlier releases may have given the note. For example, 0.2 supported neither Bear nor
   * Logseq, so `Plan.textbundle/text.md` became `text` or `text (Plan.textbundle)`.
   */
  titles(): string[] {
    return this.#note.earlierPaths.flatMap((path) => {
      const { dir, name } = posix.parse(withoutNotionIds(path.replace(/\.\w+$/, '')) + '.md');
      const title = withSuffix(name.normalize('NFC'), '');
      return [title, withSuffix(title, ` (${Array.from(posix.basename(dir)).slice(0, 40).join('')})`)];
    });
  }

  /** Whether an earlier release produced `known` from the file that now converts to `text`. */
  async made(known: string, text: string): Promise<boolean> {
    const wanted = await this.#comparable(known);
    const bytes = await this.#folder.bytesOf(this.#note.file);
    for (const reading of new Set([text, ...(typeof bytes === 'string' ? [] : earlierReadings(bytes))]))
      if ((await this.#comparable(reading)) === wanted) return true;
    return false;
  }

  /** False if an attached file has changed, or a missing one has turned up, since `known` was imported. */
  async hasSameAttachments(known: string, text: string): Promise<boolean> {
    const { file } = this.#note;
    const namesIn = (each: string): string => attachmentsIn(each).sort().join();
    if (namesIn(known) === namesIn(text)) return true;
    if (namesIn(await this.#folder.convertLinksAgain(file, known)) !== namesIn(known)) return false;
    // Releases up to 0.6 overlooked some attachments, such as `data:` URLs.
    return namesIn(await this.#folder.convertAgain(file, known)) === namesIn(text);
  }

  async #comparable(text: string): Promise<string> {
    const { file, tag, earlierPaths } = this.#note;
    const once = withUnmarkedLinks(await this.#folder.convertAgain(file, text), this.#mark);
    // `[x](../Plan.md)` is now `[[Plan|x]]`, which a second pass resolves to the nearest note of that name. 0.2 had no
    // formulas.
    const converted = withoutNumberMarks(await this.#folder.convertAgain(file, once.replaceAll('$', '＄')));
    const folderTags = [tag, ...earlierPaths.map((path) => tagNameOf(posix.dirname(path)))].map((name) => `#${name}`);
    // Ignore blank lines, which change around a folder tag or a removed definition.
    const lines = withoutSignsInTags(withoutLinkStyles(isNotionTable(file) ? asOneTable(converted) : converted));
    const ignored = ['', ...folderTags.map(withoutSignsInTags)];
    return lines
      .split('\n')
      .filter((line) => !ignored.includes(line))
      .join('\n');
  }
}

/**
 * Returns every way that 0.2 may have decoded a file. It guessed among three encodings, and read `\r\r\n` as two line
 * breaks.
 */
function earlierReadings(bytes: Uint8Array): string[] {
  const encodings = isUtf8(bytes) ? ['utf-8'] : ['windows-1252', 'gb18030', 'shift_jis'];
  return encodings.map((encoding) => new TextDecoder(encoding).decode(bytes).replace(/\r\n?/g, '\n'));
}

/**
 * Normalises link labels and image sizes. 0.3 wrote `[[Plan|**the** plan]]` where we now write `[[Plan|the plan]]`, and
 * 0.2 wrote `![map]` or `![map 300]` instead of `![map|300]`.
 */
function withoutLinkStyles(text: string): string {
  return text.replace(imageSize, '').replace(noteLink, (_link, target: string, label: string | undefined) => {
    const words = titleKey(toPlainLabel(label?.normalize('NFKC') ?? ''));
    const [title] = titleKey(target).split('#');
    return `[[${titleKey(target)}|${words === title ? '' : words}]]`;
  });
}

/** Strips the underscore from numeric Notion tags, because 0.2 wrote `#2024` where we now write `#_2024`. */
function withoutNumberMarks(text: string): string {
  return text.replace(/^(?:Tags|标签): .+/im, (tags) => tags.replace(/_(?=\d)/g, ''));
}

/** Strips punctuation from tags, because 0.4 turned the folder `col·legi` into `#col-legi`. */
function withoutSignsInTags(text: string): string {
  return text.replace(/#\S+/g, (tag) => tag.replace(signOrHyphen, ''));
}

/** Rejoins a database that was split into several tables, which 0.3 did not do. */
function asOneTable(text: string): string {
  const head = text.split('\n', 2).join('\n');
  return text.replaceAll(`\n\n${head}`, '');
}
