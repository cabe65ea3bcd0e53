import english from '../../../../docs/guide.md?raw';
import chinese from '../../../../docs/guide.zh-CN.md?raw';
import { noteHtml, type HtmlTarget } from '../../../../src/notes/markdown/html.ts';
import { ParsedNote } from '../../../../src/notes/markdown/parsed-note.ts';
import { standAlone } from '../../files/export/note-markdown.ts';

const guides = { en: english, 'zh-CN': chinese };

/** The build makes each picture a file of the app, because the content security policy allows no others. */
const pictureUrls = import.meta.glob<string>('../../../../docs/pictures/guide/**/*.png', {
  eager: true,
  import: 'default',
});

const idPrefix = 'guide-';
const inHelp: HtmlTarget = {
  ...standAlone,
  idPrefix,
  linkTo: () => null,
  linkToNote: ({ heading }) => `#${idPrefix}${heading}`,
  showsImage: () => true,
};

/** Returns the guide of `docs/` without its title, and without the text below its last heading. */
export function guideHtml(language: keyof typeof guides): string {
  const text = guides[language];
  const afterLastHeading = text.indexOf('\n', text.lastIndexOf('\n## ') + 1);
  const html = noteHtml(ParsedNote.of(text.slice(text.indexOf('\n'), afterLastHeading)), inHelp);
  // Unlike a note, the guide has line breaks within its sentences.
  return html.replaceAll('<br>', '').replace(/(?<=<img src=")[^"]*/g, pictureUrl);
}

function pictureUrl(address: string): string {
  return pictureUrls[`../../../../docs/${address}`] ?? address;
}
