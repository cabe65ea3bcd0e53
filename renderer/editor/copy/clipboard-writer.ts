/** Replaces the Markdown that CodeMirror has put on the clipboard. Only import this module on demand. */
import type { EditorState } from '@codemirror/state';
import { i18n } from '../../i18n/i18n.svelte.ts';
import { setLastPassage } from '../paste/references/copied-passage.ts';
import { diagramHost } from '../preview/diagrams.ts';
import { selectedPicture } from '../preview/picture-size.ts';
import { clipboardContentOf, type ClipboardContent, type ClipboardEntries } from './clipboard-content.ts';
import { maxEmbeddedBytes } from './clipboard-html.ts';
import { copyAttachedImage, embedPictures } from './clipboard-images.ts';
import type { CopyHost } from './copying.ts';

export interface Copy {
  /** The state before a cut. */
  readonly state: EditorState;
  readonly markdown: string;
  readonly host: CopyHost;
}

/** Work on an earlier copy must not overwrite a later one. */
let latest: Copy | null = null;

/** Pictures take a moment to encode, so they follow in a second write, which a drag can't have. */
export function writeCopy(copy: Copy, data: DataTransfer, isDrag: boolean): void {
  const content = contentOf(copy);
  // The browser starts a drag with the HTML of the editor itself, remarks included.
  data.clearData();
  setEntries(data, content.entries());
  if (isDrag) return;
  latest = copy;
  if (content.pictures.length > 0) setTimeout(() => void writeAgain(copy, content, content.text));
}

/** For a copy that was made before this module had loaded. */
export function writeCopyLate(copy: Copy): Promise<void> {
  latest = copy;
  return writeAgain(copy, contentOf(copy), copy.markdown);
}

function contentOf({ state, markdown }: Copy): ClipboardContent {
  const content = clipboardContentOf(state, markdown);
  setLastPassage(content.passage);
  return content;
}

/** `written` is the plain text that the clipboard must still have. */
async function writeAgain(copy: Copy, content: ClipboardContent, written: string): Promise<void> {
  const { state, host } = copy;
  const isLatest = async (): Promise<boolean> => ((await host.mayCopyAgain?.(written)) ?? true) && latest === copy;
  const picture = selectedPicture(state);
  const address = picture && host.addressOf(picture.name);
  // Chat apps take only an image, not HTML.
  if (address !== null && content.passage !== null && (await copyAttachedImage(address, content.passage, isLatest)))
    return;
  const { images, isOverLimit } = await embedPictures(content.pictures, {
    ofAttachment: (name) => host.addressOf(name),
    ofDiagram: (encodedSvg) => state.facet(diagramHost)[0]?.addressOf(encodedSvg) ?? '',
  });
  if (!(await isLatest())) return;
  copyEntries(content.entries(images));
  if (isOverLimit) host.notify?.(i18n.messages.images.tooManyToCopy(maxEmbeddedBytes / 2 ** 20));
}

function copyEntries(entries: ClipboardEntries): void {
  const write = (event: ClipboardEvent): void => {
    event.preventDefault();
    event.stopImmediatePropagation();
    if (event.clipboardData !== null) setEntries(event.clipboardData, entries);
  };
  addEventListener('copy', write, { capture: true });
  // eslint-disable-next-line @typescript-eslint/no-deprecated -- `navigator.clipboard` can't write a type that a paste event reads
  document.execCommand('copy');
  removeEventListener('copy', write, { capture: true });
}

function setEntries(data: DataTransfer, entries: ClipboardEntries): void {
  for (const [type, value] of Object.entries(entries)) data.setData(type, value);
}
