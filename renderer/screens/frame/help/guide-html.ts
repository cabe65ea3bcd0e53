import english from '../../../../docs/guide.md?raw';
import chinese from '../../../../docs/guide.zh-CN.md?raw';
import { noteHtml, type HtmlTarget } from '../../../../src/markdown/html.ts';
import { ParsedNote } from '../../../../src/markdown/parsed-note.ts';
import { standaloneHtml } from '../../files/export/note-markdown.ts';

const guides = { en: english, 'zh-CN': chinese };

/** The images are bundled with the app, because the content security policy blocks all others. */
const pictureUrls = import.meta.glob<string>('../../../../docs/pictures/guide/**/*.png', {
  eager: true,
  import: 'default',
});

const idPrefix = 'guide-';
const inHelp: HtmlTarget = {
  ...standaloneHtml,
  idPrefix,
  linkTo: () => null,
  linkToNote: ({ heading }) => `#${idPrefix}${heading}`,
  showsImage: () => true,
};

/** Returns the guide from `docs/`, without its title or the text below its last heading. */
export function guideHtml(language: keyof typeof guides): string {
  const text = guides[language];
  const afterLastHeading = text.indexOf('\n', text.lastIndexOf('\n## ') + 1);
  const html = noteHtml(ParsedNote.of(text.slice(text.indexOf('\n'), afterLastHeading)), inHelp);
  // Unlike a note, the guide is hard-wrapped.
  return html.replaceAll('<br>', '').replace(/(?<=<img src=")[^"]*/g, pictureUrl);
}

function pictureUrl(address: string): string {
  return pictureUrls[`../../../../docs/${address}`] ?? address;
}
