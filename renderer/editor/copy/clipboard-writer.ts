/** Replaces the Markdown that CodeMirror has put on the clipboard. Only import this module on demand. */
import type { EditorState } from '@codemirror/state';
import { i18n } from '../../i18n/i18n.svelte.ts';
import { setLastPassage } from '../paste/references/copied-passage.ts';
import { diagramHost } from '../preview/diagrams.ts';
import { selectedPicture } from '../preview/picture-size.ts';
import type { ClipboardClaim, MayCopyAgain } from './clipboard-claim.ts';
import { clipboardContentOf, type ClipboardContent, type ClipboardEntries } from './clipboard-content.ts';
import { maxEmbeddedBytes } from './clipboard-html.ts';
import { copyAttachedImage, embedPictures, type IsLatest } from './clipboard-images.ts';

export interface CopyHost {
  /** Returns the URL of an attached image, or null if it hasn't arrived yet. */
  addressOf(name: string): string | null;
  readonly mayCopyAgain?: MayCopyAgain;
  notify?(message: string): void;
}

export interface Copy {
  /** The state before a cut. */
  readonly state: EditorState;
  readonly markdown: string;
  readonly host: CopyHost;
}

/** Pictures take a moment to encode, so they follow in a second write, which a drag can't have. It has no `claim`. */
export function writeCopy(copy: Copy, data: DataTransfer, claim: ClipboardClaim | null): void {
  const content = contentOf(copy);
  // The browser starts a drag with the HTML of the editor itself, remarks included.
  data.clearData();
  setEntries(data, content.entries());
  if (claim !== null && content.pictures.length > 0)
    setTimeout(() => void writeAgain(copy, content, () => claim(content.text)));
}

/** For a copy that was made before this module had loaded. */
export function writeCopyLate(copy: Copy, claim: ClipboardClaim): Promise<void> {
  return writeAgain(copy, contentOf(copy), () => claim(copy.markdown));
}

function contentOf({ state, markdown }: Copy): ClipboardContent {
  const content = clipboardContentOf(state, markdown);
  setLastPassage(content.passage);
  return content;
}

async function writeAgain({ state, host }: Copy, content: ClipboardContent, isLatest: IsLatest): Promise<void> {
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
